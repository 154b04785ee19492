/** Reads and writes JSON Lines: one value per line. */
@NullMarked
package io.evenkeel.internal.format.json;

import org.jspecify.annotations.NullMarked;
