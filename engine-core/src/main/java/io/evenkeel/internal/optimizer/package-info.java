@NullMarked
package io.evenkeel.internal.optimizer;

import org.jspecify.annotations.NullMarked;
