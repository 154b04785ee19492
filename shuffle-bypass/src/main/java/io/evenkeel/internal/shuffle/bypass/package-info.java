/**
 * The bypass writer, for few reducers: it writes each reducer's rows separately, without sorting, and concatenates them
 * at the end.
 */
@NullMarked
package io.evenkeel.internal.shuffle.bypass;

import org.jspecify.annotations.NullMarked;
