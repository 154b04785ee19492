/** The operator of {@code sortBy} and {@code sortByKey}. */
@NullMarked
package io.evenkeel.internal.exec.sort;

import org.jspecify.annotations.NullMarked;
