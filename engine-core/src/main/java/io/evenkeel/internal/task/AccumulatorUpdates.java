package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.id.AccumulatorId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes an attempt's accumulator updates for transfer from another process to the driver. Stateless. */
public final class AccumulatorUpdates {

    private AccumulatorUpdates() {}

    /** Returns the updates as bytes, since they may be user objects. */
    @SuppressWarnings("NonApiType") // it is sent
    public static HashMap<AccumulatorId, EncodedRows> encode(Map<AccumulatorId, Object> added, CodecRegistry codecs) {
        HashMap<AccumulatorId, EncodedRows> encoded = new HashMap<>();
        added.forEach((id, amount) -> encoded.put(id, EncodedRows.encode(List.of(amount), codecs)));
        return encoded;
    }

    public static Map<AccumulatorId, Object> decode(Map<AccumulatorId, EncodedRows> added, CodecRegistry codecs) {
        Map<AccumulatorId, Object> decoded = new HashMap<>();
        added.forEach((id, amount) -> decoded.put(id, amount.decode(codecs).get(0)));
        return decoded;
    }
}
