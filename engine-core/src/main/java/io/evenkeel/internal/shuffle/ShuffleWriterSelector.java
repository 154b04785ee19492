package io.evenkeel.internal.shuffle;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Chooses the writer of an exchange: the suitable one with the highest priority among those that the settings allow.
 * Immutable.
 */
public final class ShuffleWriterSelector {

    private final List<ShuffleWriterFactory> factories;
    private final ShuffleSettings settings;

    public ShuffleWriterSelector(List<ShuffleWriterFactory> factories, ShuffleSettings settings) {
        this.factories = factories.stream()
                .filter(factory -> factory.isFor(settings.manager()))
                .sorted(Comparator.comparingInt(ShuffleWriterFactory::priority).reversed())
                .toList();
        this.settings = settings;
    }

    /**
     * A writer and why it was selected, for {@code explain()} and events. Immutable.
     *
     * @param factory opens the writers
     * @param reason why it is suitable, and why those with a higher priority were not
     */
    public record Choice(ShuffleWriterFactory factory, String reason) {}

    /**
     * Returns the choice for one exchange.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION} if no writer is available or suitable
     */
    public Choice choose(ShuffleSpec spec) {
        List<String> refused = new ArrayList<>();
        for (ShuffleWriterFactory factory : factories) {
            Suitability suitability = factory.suitability(spec, settings);
            String reason = factory.name() + ": " + suitability.reason();
            if (suitability.suitable()) {
                String before = refused.isEmpty() ? "" : " (" + String.join("; ", refused) + ")";
                return new Choice(factory, reason + before);
            }
            refused.add(reason);
        }
        throw new EngineException(
                ErrorCode.INVALID_CONFIGURATION,
                "no shuffle writer for " + spec.shuffle() + " with " + spec.reducers() + " reducers: "
                        + ShuffleSettings.MANAGER.key() + " is "
                        + settings.manager().name().toLowerCase(Locale.ROOT).replace('_', '-') + "; "
                        + (refused.isEmpty() ? "no such writer is on the class path" : String.join("; ", refused))
                        + ". Set it to auto, or lower the number of partitions.");
    }
}
