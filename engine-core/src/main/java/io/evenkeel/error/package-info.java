/** Exceptions, error codes and error kinds. The kind determines whether a task is retried. */
@NullMarked
package io.evenkeel.error;

import org.jspecify.annotations.NullMarked;
