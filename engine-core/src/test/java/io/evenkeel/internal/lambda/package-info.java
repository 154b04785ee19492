@NullMarked
package io.evenkeel.internal.lambda;

import org.jspecify.annotations.NullMarked;
