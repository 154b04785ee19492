/**
 * The skew extension for Spark SQL. When adaptive execution creates a stage, {@code StageRewriter} finds its {@code
 * Region}s, the operators that rely on one partitioning. {@code Suspects} picks partitions by their sizes, {@code
 * KeyCensus} counts their keys, {@code SplitPlanner} decides, and {@code KeyedRewrite} or {@code SortRewrite} builds
 * the replacement from Spark's own operators.
 */
@NullMarked
package io.evenkeel.internal.skew.spark.sql;

import org.jspecify.annotations.NullMarked;
