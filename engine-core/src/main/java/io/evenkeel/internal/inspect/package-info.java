/** The commands that inspect data without a program: {@code show} and {@code shell}. */
@NullMarked
package io.evenkeel.internal.inspect;

import org.jspecify.annotations.NullMarked;
