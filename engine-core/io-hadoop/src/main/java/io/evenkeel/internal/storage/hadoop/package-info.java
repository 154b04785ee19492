/** Access to S3, HDFS, Azure and Google Cloud through Hadoop's file systems. */
@NullMarked
package io.evenkeel.internal.storage.hadoop;

import org.jspecify.annotations.NullMarked;
