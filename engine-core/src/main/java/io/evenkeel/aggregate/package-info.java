/** Aggregate functions, built-in and user-defined, for whole datasets and for the values of each key. */
@NullMarked
package io.evenkeel.aggregate;

import org.jspecify.annotations.NullMarked;
