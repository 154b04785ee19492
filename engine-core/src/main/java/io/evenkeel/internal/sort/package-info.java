/** The external sort of batches. */
@NullMarked
package io.evenkeel.internal.sort;

import org.jspecify.annotations.NullMarked;
