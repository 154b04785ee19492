/** Isolates the engine from exceptions and interrupts in user code. */
@NullMarked
package io.evenkeel.internal.error;

import org.jspecify.annotations.NullMarked;
