/** Detects hot keys in the shuffles of Apache Spark jobs, and reports the cost of the skew and its remedies. */
@NullMarked
package io.evenkeel.internal.skew.spark;

import org.jspecify.annotations.NullMarked;
