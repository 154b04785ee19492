package io.evenkeel.perf.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The tasks of the cookbook and the queries of TPC-H need neither casts nor nested pairs. {@code CookbookLengthTest} and
 * {@code TpchTest} in {@code perf/peers} compare their length with Spark's.
 */
final class JobSourcesTest {

    private static final Path ROOT = Path.of(System.getProperty("evenkeel.root", ""));
    private static final String WORKLOADS = "perf/src/main/java/io/evenkeel/perf/workload/";

    private static final String TYPE = "(byte|short|int|long|float|double|char|[A-Z][\\w.]*(<[^()]*>)?)(\\[])*";
    private static final Pattern CAST_OR_NESTED_PAIR = Pattern.compile("(?<!\\w)\\(" + TYPE + "\\)\\s*[\\w(\"]"
            + "|(\\.|::)(cast|left|right)\\b"
            + "|\\.(key|value)\\(\\)\\s*\\.(key|value)\\(\\)");

    @ParameterizedTest
    @ValueSource(strings = {"docs/cookbook.md", WORKLOADS + "TpchJobs.java", WORKLOADS + "TpchRecords.java"})
    void theJobsHaveNone(String file) throws IOException {
        String source = Files.readString(ROOT.resolve(file));
        assertThat(CAST_OR_NESTED_PAIR.matcher(source).results().map(MatchResult::group))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(long) row.get(0)",
                "f((List<Pair<A, B>>) rows)",
                "(Object[]) (state)",
                "Long.class::cast",
                "p.left().right()",
                "p.value()\n.key()"
            })
    void thePatternFindsThem(String source) {
        assertThat(source).containsPattern(CAST_OR_NESTED_PAIR);
    }
}
