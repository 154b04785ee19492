@NullMarked
package io.evenkeel.internal.exec.group;

import org.jspecify.annotations.NullMarked;
