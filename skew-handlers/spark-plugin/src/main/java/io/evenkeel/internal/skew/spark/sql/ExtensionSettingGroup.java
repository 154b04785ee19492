package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import java.util.Arrays;
import java.util.List;

/** Lists the settings of the skew extension. Immutable. */
public final class ExtensionSettingGroup implements SettingGroup {

    @Override
    public String name() {
        return "The skew extension for Spark SQL";
    }

    @Override
    public List<Setting<?>> settings() {
        return Expressions.concat(
                List.of(ExtensionSettings.ENABLED, ExtensionSettings.DRY_RUN, ExtensionSettings.CORES),
                Arrays.stream(SkewRule.values()).map(SkewRule::setting).toList());
    }
}
