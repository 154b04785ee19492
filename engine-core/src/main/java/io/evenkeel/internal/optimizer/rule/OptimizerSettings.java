package io.evenkeel.internal.optimizer.rule;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** The settings that enable optimizer rules. Immutable. */
public record OptimizerSettings(boolean enabled, Set<RuleName> excludedRules) implements Serializable {

    public static final Setting<Boolean> ENABLED =
            Setting.flag("evenkeel.optimizer.enabled", true, "Whether optimizer rules are applied.");

    public static final Setting<Set<RuleName>> EXCLUDED_RULES = Setting.of(
            "evenkeel.optimizer.excludedRules",
            "",
            "comma-separated names out of "
                    + Arrays.stream(RuleName.values())
                            .map(RuleName::displayName)
                            .collect(Collectors.joining(", ")),
            "The optimizer rules that are turned off.",
            OptimizerSettings::parseRules);

    /** The limit for a whole shuffle. With more, its batches are too short. */
    public static final int MAX_SUBPARTITIONS = 128;

    public static final Setting<Integer> SUBPARTITIONS = Setting.integer(
            "evenkeel.optimizer.subpartitions",
            0,
            0,
            MAX_SUBPARTITIONS,
            "Number of subpartitions into which WriteSubpartitions divides each partition of a hash shuffle."
                    + " 0 derives it from the size of the input files. A shuffle has at most " + MAX_SUBPARTITIONS
                    + " in all.");

    public static final Setting<Boolean> POISON_PRUNED_COLUMNS = Setting.flag(
            "evenkeel.optimizer.poisonPrunedColumns",
            false,
            "For tests: fills pruned number and string columns with conspicuous values instead of 0 and null.");

    public OptimizerSettings {
        excludedRules = Set.copyOf(excludedRules);
    }

    public static OptimizerSettings from(Configuration configuration) {
        return new OptimizerSettings(configuration.get(ENABLED), configuration.get(EXCLUDED_RULES));
    }

    public boolean isEnabled(RuleName rule) {
        return enabled && !excludedRules.contains(rule);
    }

    private static Set<RuleName> parseRules(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(OptimizerSettings::parseRule)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static RuleName parseRule(String name) {
        return Arrays.stream(RuleName.values())
                .filter(rule -> rule.displayName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown rule " + name));
    }
}
