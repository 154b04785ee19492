package io.evenkeel.internal.scheduler.job;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.plan.adapt.AdaptiveRulesFactory;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The services that modules on the class path provide for drivers and executors. Stateless. */
public final class Providers {

    private Providers() {}

    /** Returns a selector over the shuffle writers of all modules. */
    public static ShuffleWriterSelector writers(Configuration configuration) {
        List<ShuffleWriterFactory> found = new ArrayList<>();
        ServiceLoader.load(ShuffleWriterFactory.class, Providers.class.getClassLoader())
                .forEach(found::add);
        return new ShuffleWriterSelector(found, ShuffleSettings.from(configuration));
    }

    /** Returns the rules for a cluster, whose slots each have a core. Without a module that has rules they change no plan. */
    public static AdaptiveRules rules(Configuration configuration) {
        return rules(configuration, Integer.MAX_VALUE);
    }

    /** Returns the rules for slots that share the processors of this machine. */
    public static AdaptiveRules localRules(Configuration configuration) {
        return rules(configuration, Runtime.getRuntime().availableProcessors());
    }

    private static AdaptiveRules rules(Configuration configuration, int processors) {
        return ServiceLoader.load(AdaptiveRulesFactory.class, Providers.class.getClassLoader())
                .findFirst()
                .map(factory -> factory.create(configuration, processors))
                .orElse(AdaptiveRules.NONE);
    }
}
