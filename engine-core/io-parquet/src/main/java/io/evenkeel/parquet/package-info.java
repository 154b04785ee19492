/** Reading and writing Parquet files. */
@NullMarked
package io.evenkeel.parquet;

import org.jspecify.annotations.NullMarked;
