/** Bytecode analysis of user functions: the columns they read, what they return, and whether they are pure. */
@NullMarked
package io.evenkeel.internal.lambda;

import org.jspecify.annotations.NullMarked;
