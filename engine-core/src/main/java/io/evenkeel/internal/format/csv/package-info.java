/**
 * Reads CSV with arbitrary splits, and writes it. One state machine determines both the state at a split boundary and
 * where fields end, so that the two agree on any bytes; tests compare it with other libraries.
 */
@NullMarked
package io.evenkeel.internal.format.csv;

import org.jspecify.annotations.NullMarked;
