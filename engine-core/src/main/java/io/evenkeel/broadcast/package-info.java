/** Broadcast variables: read-only values for all tasks, serialized once and fetched once per executor. */
@NullMarked
package io.evenkeel.broadcast;

import org.jspecify.annotations.NullMarked;
