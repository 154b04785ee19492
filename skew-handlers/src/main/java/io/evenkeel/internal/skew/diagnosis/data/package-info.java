/** Predicts the skew of a join or an aggregation on a column of data files. */
@NullMarked
package io.evenkeel.internal.skew.diagnosis.data;

import org.jspecify.annotations.NullMarked;
