package io.evenkeel.internal.spill;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import java.util.List;

/** Lists {@link SortSettings}. Immutable. */
public final class SortSettingGroup implements SettingGroup {

    @Override
    public String name() {
        return "Sorting and spilling";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                SortSettings.MERGE_FACTOR,
                SortSettings.PAGE_SIZE,
                SortSettings.BLOCK_SIZE,
                SortSettings.COMPRESS,
                SortSettings.BATCH_SIZE);
    }
}
