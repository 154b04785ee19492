package io.evenkeel.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.PageProgram;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of {@code docs/windows.md}. */
@Tag("integration")
final class WindowsGuideTest {
    @Test
    void theExamplePrintsRanksAndTrends(@TempDir Path directory) throws Exception {
        List<PageProgram> programs = PageProgram.of("docs/windows.md");
        assertThat(programs).hasSize(1);
        assertThat(programs.get(0).run(directory, "", "", "").lines())
                .containsExactly(
                        "Ranked[sale=Sale[shop=a, day=1, amount=10], rank=1, total=10]",
                        "Ranked[sale=Sale[shop=a, day=2, amount=30], rank=2, total=40]",
                        "Ranked[sale=Sale[shop=a, day=9, amount=5], rank=3, total=45]",
                        "Trend[sale=Sale[shop=a, day=1, amount=10], previous=null, weekly=10.0, all=3]",
                        "Trend[sale=Sale[shop=a, day=2, amount=30], previous=10, weekly=20.0, all=3]",
                        "Trend[sale=Sale[shop=a, day=9, amount=5], previous=30, weekly=5.0, all=3]");
    }
}
