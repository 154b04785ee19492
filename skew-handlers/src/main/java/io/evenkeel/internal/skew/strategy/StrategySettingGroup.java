package io.evenkeel.internal.skew.strategy;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import java.util.List;

/** Lists {@link StrategySettings}. Immutable. */
public final class StrategySettingGroup implements SettingGroup {

    @Override
    public String name() {
        return "Skew";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                StrategySettings.BROADCAST_THRESHOLD,
                StrategySettings.SMALL_FILES,
                StrategySettings.LARGE_FILES,
                StrategySettings.FILTERED_KEYS,
                StrategySettings.FILTERED_FILES);
    }
}
