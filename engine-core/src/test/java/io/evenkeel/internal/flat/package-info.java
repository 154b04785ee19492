@NullMarked
package io.evenkeel.internal.flat;

import org.jspecify.annotations.NullMarked;
