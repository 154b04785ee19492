/** The event log, in Apache Spark's JSON format. */
@NullMarked
package io.evenkeel.internal.event.log;

import org.jspecify.annotations.NullMarked;
