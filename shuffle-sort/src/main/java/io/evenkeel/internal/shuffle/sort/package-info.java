/** The sort writer: records stay serialised in pages, and only pointers to them are sorted. */
@NullMarked
package io.evenkeel.internal.shuffle.sort;

import org.jspecify.annotations.NullMarked;
