@NullMarked
package io.evenkeel.internal.hash;

import org.jspecify.annotations.NullMarked;
