package io.evenkeel.internal.optimizer.rule;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import java.util.List;

/** Lists {@link OptimizerSettings}. Immutable. */
public final class OptimizerSettingGroup implements SettingGroup {

    @Override
    public String name() {
        return "Optimizer";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                OptimizerSettings.ENABLED,
                OptimizerSettings.EXCLUDED_RULES,
                OptimizerSettings.SUBPARTITIONS,
                OptimizerSettings.POISON_PRUNED_COLUMNS);
    }
}
