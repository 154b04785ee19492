/** The operator of {@code groupByKey}, {@code cogroup} and sorted groups. */
@NullMarked
package io.evenkeel.internal.exec.group;

import org.jspecify.annotations.NullMarked;
