/** Filters and projections over batches, and the conversion between batches and row objects. */
@NullMarked
package io.evenkeel.internal.exec.project;

import org.jspecify.annotations.NullMarked;
