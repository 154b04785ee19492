package io.evenkeel.kafka;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A header of a message. Immutable by convention: the array is never modified.
 *
 * @param name which several headers of a message may have
 */
@SuppressWarnings("ArrayRecordComponent") // as Kafka returns it
public record KafkaHeader(String name, byte @Nullable [] value) {

    /** Returns the headers of a message, in order. */
    static List<KafkaHeader> of(Headers headers) {
        Header[] given = headers.toArray();
        if (given.length == 0) {
            return List.of();
        }
        List<KafkaHeader> all = new ArrayList<>(given.length);
        for (Header header : given) {
            all.add(new KafkaHeader(header.key(), header.value()));
        }
        return List.copyOf(all);
    }
}
