/**
 * Runs plans on an Apache Spark cluster: each of its tasks runs one task of a stage, and Spark moves what these
 * exchange.
 *
 * <p>Compiled against the oldest supported Spark; the APIs that it calls are unchanged in all later versions, for both
 * Scala versions.
 */
@NullMarked
package io.evenkeel.internal.scheduler.spark;

import org.jspecify.annotations.NullMarked;
