/**
 * The Parquet reader and writer, and what the table formats share: a schema with field ids, and the scans and writes of
 * a table's files. The library of a table format plans and commits; no class here depends on one.
 */
@NullMarked
package io.evenkeel.internal.parquet;

import org.jspecify.annotations.NullMarked;
