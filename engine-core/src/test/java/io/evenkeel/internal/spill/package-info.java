@NullMarked
package io.evenkeel.internal.spill;

import org.jspecify.annotations.NullMarked;
