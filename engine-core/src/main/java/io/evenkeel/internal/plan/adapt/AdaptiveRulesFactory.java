package io.evenkeel.internal.plan.adapt;

import io.evenkeel.config.Configuration;

/** Creates the rules of a session; found by {@code ServiceLoader}. Stateless. */
public interface AdaptiveRulesFactory {

    /**
     * Returns the rules that the session's settings ask for.
     *
     * @param processors the CPU cores that all slots share; {@link Integer#MAX_VALUE} if each slot has its own
     */
    AdaptiveRules create(Configuration configuration, int processors);
}
