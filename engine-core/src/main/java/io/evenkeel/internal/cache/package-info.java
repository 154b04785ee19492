/** The executors' cache of dataset partitions in memory and on disk, with their owners and readers. */
@NullMarked
package io.evenkeel.internal.cache;

import org.jspecify.annotations.NullMarked;
