/** Generated code that creates rows from vectors and runs user functions on them in loops. */
@NullMarked
package io.evenkeel.internal.codegen;

import org.jspecify.annotations.NullMarked;
