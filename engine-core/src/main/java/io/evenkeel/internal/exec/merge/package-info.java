/** Operators that combine partitions without a shuffle: concatenation, zip and Cartesian product. */
@NullMarked
package io.evenkeel.internal.exec.merge;

import org.jspecify.annotations.NullMarked;
