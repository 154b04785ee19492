@NullMarked
package io.evenkeel.internal.exec.exchange;

import org.jspecify.annotations.NullMarked;
