package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.Suitability;
import java.io.IOException;

/**
 * Opens sort writers, which serve every exchange: rows stay serialised, and only pointers to them are sorted. The
 * pointer width depends on the number of reducers.
 *
 * <p>Thread-safe: holds no state.
 */
public final class SortShuffleWriterFactory implements ShuffleWriterFactory {

    @Override
    public String name() {
        return "sort";
    }

    @Override
    public int priority() {
        return 10;
    }

    @Override
    public Suitability suitability(ShuffleSpec spec, ShuffleSettings settings) {
        return Suitability.yes("sorts pointers to encoded rows by reducer");
    }

    @Override
    public ShuffleWriter open(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context) throws IOException {
        return SortShuffleWriter.open(spec, map, context, RecordPointers.forReducers(spec.reducers()));
    }
}
