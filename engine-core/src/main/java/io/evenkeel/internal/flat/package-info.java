/** Rows without objects: columns of 64-bit words, as they are shuffled, spilled, and found by their keys. */
@NullMarked
package io.evenkeel.internal.flat;

import org.jspecify.annotations.NullMarked;
