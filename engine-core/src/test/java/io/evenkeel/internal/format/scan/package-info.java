@NullMarked
package io.evenkeel.internal.format.scan;

import org.jspecify.annotations.NullMarked;
