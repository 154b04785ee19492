@NullMarked
package io.evenkeel.internal.exec.aggregate;

import org.jspecify.annotations.NullMarked;
