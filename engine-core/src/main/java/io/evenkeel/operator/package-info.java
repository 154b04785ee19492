/** The task context and the options of operators that process the rows of a partition. */
@NullMarked
package io.evenkeel.operator;

import org.jspecify.annotations.NullMarked;
