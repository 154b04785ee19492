@NullMarked
package io.evenkeel.internal.shuffle.read;

import org.jspecify.annotations.NullMarked;
