/** Both ends of an exchange: partitioning batches into a shuffle writer, and reading a reducer's share as batches. */
@NullMarked
package io.evenkeel.internal.exec.exchange;

import org.jspecify.annotations.NullMarked;
