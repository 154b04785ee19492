package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.Chromium;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Draws the page with a browser, light and dark, at the width of a phone, a tablet and a screen, into {@code
 * target/screenshots}, for people to look at. Needs Chromium; {@code -Devenkeel.test.chromium=PATH} says where it is.
 */
@Tag("screenshots")
class ScreenshotTest {

    @TempDir
    private Path directory;

    private Chromium browser() throws IOException {
        return Chromium.inTarget();
    }

    /** A join of SQL with a hot key, and a program of this engine that names its hot keys. */
    private static String logs() {
        PlanText orders = PlanText.of(
                        "Scan parquet shop.orders",
                        "FileScan parquet [customer#1,price#2] Location: InMemoryFileIndex(1 paths)[file:/shop/orders]")
                .with("number of output rows=1");
        PlanText customers = PlanText.of(
                        "Scan parquet shop.customers",
                        "FileScan parquet [id#4] Location: InMemoryFileIndex(1 paths)[file:/shop/customers]")
                .with("number of output rows=4");
        PlanText join = PlanText.of(
                        "SortMergeJoin",
                        "SortMergeJoin [customer#1], [id#4], Inner",
                        PlanText.of(
                                        "Exchange",
                                        "Exchange hashpartitioning(customer#1, 32), ENSURE_REQUIREMENTS",
                                        orders)
                                .with("shuffle records written=2", "shuffle bytes written=3", "records read=7"),
                        PlanText.of("Exchange", "Exchange hashpartitioning(id#4, 32), ENSURE_REQUIREMENTS", customers)
                                .with("shuffle records written=5", "shuffle bytes written=6", "records read=8"))
                .with("number of output rows=9");
        LogBuilder log = new LogBuilder("Orders by customer")
                .executor("1", "host1", 8)
                .executor("2", "host2", 8)
                .executor("3", 8, 9_000)
                .query(0, join, 0, 1, 2);
        for (int i = 0; i < 16; i++) {
            log.task(0, i)
                    .on(i % 2 == 0 ? "1" : "2")
                    .took(900 + 20 * i)
                    .read(60_000, 1 << 20)
                    .add();
            log.task(1, i)
                    .on(i % 2 == 0 ? "2" : "1")
                    .at(1_200)
                    .took(300 + 9 * i)
                    .read(4_000, 1 << 16)
                    .add();
        }
        log.countedStage(0, 16, 0, 1_300, "[]", "1=960000", "2=960000", "3=28311552");
        log.countedStage(1, 16, 1_200, 2_400, "[]", "4=64000", "5=64000", "6=1048576");
        for (int i = 0; i < 32; i++) {
            log.task(2, i)
                    .on(i % 2 == 0 ? "1" : "2")
                    .at(2_400 + (i < 16 ? 0 : 1_400))
                    .took(i == 5 ? 19_000 : 800 + 17 * i)
                    .read(i == 5 ? 600_000 : 14_000 + 100 * i, i == 5 ? 20 << 20 : 1 << 18)
                    .add();
        }
        log.countedStage(2, 32, 2_400, 21_500, "[0,1]", "7=960000", "8=64000", "9=960000")
                .end(23_000);
        LogBuilder own = new LogBuilder("Visits by user")
                .line("{\"Event\":\"io.evenkeel.event.LogStart\",\"Evenkeel Version\":\"0.1.0\"}")
                .line("{\"Event\":\"io.evenkeel.event.HotKeys\",\"Stage ID\":0,\"Shuffle ID\":0,\"Records\":1000,"
                        + "\"Keys\":[{\"Key\":\"user-17\",\"At Least\":520,\"At Most\":560},"
                        + "{\"Key\":\"user-4\",\"At Least\":60,\"At Most\":100}]}")
                .executor("1", "host", 8);
        for (int i = 0; i < 32; i++) {
            own.task(1, i)
                    .at(2_400)
                    .took(i == 5 ? 19_000 : 800 + 37 * i)
                    .read(i == 5 ? 900_000 : 20_000 + 100 * i, i == 5 ? 90 << 20 : 2 << 20)
                    .add();
        }
        own.stage(1, "reduceByKey", 32, 21_500).end(23_000);
        return log.text()
                + own.text().replace("\"Parent IDs\":[],\"Submission Time\"", "\"Parent IDs\":[0],\"Submission Time\"");
    }

    private static String page(Path directory) throws IOException {
        Path log = Files.writeString(directory.resolve("log"), logs());
        Path page = directory.resolve("page.html");
        assertThat(Run.of("--format", "html", "-o", page.toString(), log.toString())
                        .exitCode())
                .isZero();
        return Files.readString(page);
    }

    private static double brightness(BufferedImage image) {
        int pixel = image.getRGB(2, 2);
        return ((pixel >> 16 & 0xFF) + (pixel >> 8 & 0xFF) + (pixel & 0xFF)) / (3 * 255.0);
    }

    private static int colours(BufferedImage image) {
        Set<Integer> colours = new HashSet<>();
        for (int y = 0; y < image.getHeight(); y += 3) {
            for (int x = 0; x < image.getWidth(); x += 3) {
                colours.add(image.getRGB(x, y));
            }
        }
        return colours.size();
    }

    @ParameterizedTest
    @CsvSource({"380, light, 1", "380, dark, 0", "800, light, 1", "800, dark, 0", "1600, light, 1", "1600, dark, 0"})
    void thePageIsDrawnLightAndDark(int width, String name, int scheme) throws Exception {
        BufferedImage image = browser().shot(page(directory), width, name, scheme);
        assertThat(brightness(image)).isBetween(scheme == 1 ? 0.9 : 0, scheme == 1 ? 1 : 0.2);
        assertThat(colours(image)).isGreaterThan(20);
    }

    @ParameterizedTest
    @CsvSource({"380", "800", "1600"})
    void noLabelLiesOnAnotherAndNothingIsWiderThanThePage(int width) throws Exception {
        assertThat(browser().troubles(page(directory), width)).endsWith("[]");
    }
}
