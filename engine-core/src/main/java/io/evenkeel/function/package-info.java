/** Functional interfaces for user functions, which are serializable and may throw checked exceptions. */
@NullMarked
package io.evenkeel.function;

import org.jspecify.annotations.NullMarked;
