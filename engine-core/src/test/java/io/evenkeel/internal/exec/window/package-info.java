@NullMarked
package io.evenkeel.internal.exec.window;

import org.jspecify.annotations.NullMarked;
