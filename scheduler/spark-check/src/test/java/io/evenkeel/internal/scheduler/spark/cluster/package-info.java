/** Runs programs on a standalone Spark cluster whose machines are Linux namespaces. Needs root, {@code ip} and {@code unshare}. */
@NullMarked
package io.evenkeel.internal.scheduler.spark.cluster;

import org.jspecify.annotations.NullMarked;
