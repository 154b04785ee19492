/** Reads and writes Kafka topics. */
@NullMarked
package io.evenkeel.kafka;

import org.jspecify.annotations.NullMarked;
