/** Fills vectors from the buffers of file and database readers. */
@NullMarked
package io.evenkeel.internal.format.scan;

import org.jspecify.annotations.NullMarked;
