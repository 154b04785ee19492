@NullMarked
package io.evenkeel.internal.vector;

import org.jspecify.annotations.NullMarked;
