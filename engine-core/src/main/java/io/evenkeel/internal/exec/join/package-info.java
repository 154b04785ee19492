/** The hash join: shuffled, in place and broadcast. */
@NullMarked
package io.evenkeel.internal.exec.join;

import org.jspecify.annotations.NullMarked;
