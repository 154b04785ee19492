/** Batches of rows in columns, as operators hold, shuffle and spill them. */
@NullMarked
package io.evenkeel.internal.vector;

import org.jspecify.annotations.NullMarked;
