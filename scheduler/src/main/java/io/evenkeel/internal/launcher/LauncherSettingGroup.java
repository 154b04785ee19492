package io.evenkeel.internal.launcher;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import java.util.List;

/** Lists {@link LauncherSettings}. Immutable. */
public final class LauncherSettingGroup implements SettingGroup {

    @Override
    public String name() {
        return "Launcher";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                LauncherSettings.DRIVER_MEMORY,
                LauncherSettings.DRIVER_JAVA_OPTIONS,
                LauncherSettings.JARS,
                LauncherSettings.PACKAGES,
                LauncherSettings.EXCLUDED_PACKAGES,
                LauncherSettings.REPOSITORIES,
                LauncherSettings.FILES,
                LauncherSettings.CLASS_PATH,
                LauncherSettings.LIBRARY_PATH,
                LauncherSettings.DEPLOY_MODE,
                LauncherSettings.LIBRARY_URI,
                LauncherSettings.EXECUTOR_INSTANCES,
                LauncherSettings.EXECUTOR_MEMORY,
                LauncherSettings.EXECUTOR_CORES,
                LauncherSettings.EXECUTOR_JAVA_OPTIONS,
                LauncherSettings.CORES_MAX);
    }
}
