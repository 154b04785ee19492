package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.plan.adapt.AdaptiveRulesFactory;

/** Creates {@link SkewRules}. Stateless. */
public final class SkewRulesFactory implements AdaptiveRulesFactory {

    @Override
    public AdaptiveRules create(Configuration configuration, int processors) {
        AdaptiveSettings settings = AdaptiveSettings.from(configuration, processors);
        return settings.enabled() ? new SkewRules(settings) : AdaptiveRules.NONE;
    }
}
