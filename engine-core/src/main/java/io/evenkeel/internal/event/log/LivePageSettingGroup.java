package io.evenkeel.internal.event.log;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import java.util.List;

/** Lists {@link LivePageSettings}. Immutable. */
public final class LivePageSettingGroup implements SettingGroup {

    @Override
    public String name() {
        return "Web UI";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(LivePageSettings.ENABLED, LivePageSettings.PORT, LivePageSettings.TOKEN);
    }
}
