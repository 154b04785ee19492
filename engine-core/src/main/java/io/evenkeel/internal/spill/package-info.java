/** Writes batches to local disk and reads them back. */
@NullMarked
package io.evenkeel.internal.spill;

import org.jspecify.annotations.NullMarked;
