package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingGroup;
import io.evenkeel.internal.skew.spark.sql.ExtensionSettingGroup;
import io.evenkeel.testing.promise.PromiseList;
import io.evenkeel.testing.promise.PublicApi;
import io.evenkeel.testing.promise.SettingPromises;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Flags of earlier releases work, and the manual has all of them. */
class PluginPromisesTest {

    private static final String MODULE = "skew-handlers/spark-plugin";

    @Test
    void settingsOfEarlierReleasesAreUnderstood() throws Exception {
        SettingPromises.check(MODULE);
    }

    @Test
    void sparkFindsTheClassOfEarlierReleases() {
        Set<String> core = PromiseList.of("engine-core", "api").subjects();
        new PublicApi(PromiseList.of(MODULE, "api"), core, Set.of()).check();
    }

    @Test
    void theManualHasEachSetting() throws Exception {
        Path root = Path.of(System.getProperty("evenkeel.root"));
        assertDocumented(new PluginSettingGroup(), root.resolve("docs/spark-plugin.md"));
        assertDocumented(new ExtensionSettingGroup(), root.resolve("docs/spark-extension.md"));
    }

    private static void assertDocumented(SettingGroup group, Path page) throws Exception {
        String manual = Files.readString(page).replaceAll("\\s+", " ");
        for (Setting<?> setting : group.settings()) {
            assertThat(manual).contains("`" + setting.key() + "`").contains(setting.description());
        }
    }
}
