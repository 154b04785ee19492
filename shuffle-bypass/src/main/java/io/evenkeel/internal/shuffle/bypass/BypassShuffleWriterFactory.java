package io.evenkeel.internal.shuffle.bypass;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.Suitability;
import io.evenkeel.internal.shuffle.segment.BufferForecast;
import java.io.IOException;

/**
 * Opens bypass writers. They support any number of reducers, but only pay off up to a threshold.
 *
 * <p>Thread-safe.
 */
public final class BypassShuffleWriterFactory implements ShuffleWriterFactory {

    private final BufferForecast forecast = new BufferForecast();

    @Override
    public String name() {
        return "bypass";
    }

    @Override
    public int priority() {
        return 20;
    }

    @Override
    public Suitability suitability(ShuffleSpec spec, ShuffleSettings settings) {
        if (spec.reducers() > settings.bypassMergeThreshold()) {
            return Suitability.no(spec.reducers() + " reducers are more than "
                    + ShuffleSettings.BYPASS_MERGE_THRESHOLD.key() + " (" + settings.bypassMergeThreshold() + ")");
        }
        return Suitability.yes("few reducers, so each has a buffer and no sort is needed");
    }

    @Override
    public ShuffleWriter open(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context) throws IOException {
        return BypassShuffleWriter.open(spec, map, context, forecast);
    }
}
