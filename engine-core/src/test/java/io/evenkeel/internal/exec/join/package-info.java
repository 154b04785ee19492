@NullMarked
package io.evenkeel.internal.exec.join;

import org.jspecify.annotations.NullMarked;
