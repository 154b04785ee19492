package io.evenkeel.internal.skew.diagnosis.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.plan.Language;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemedyCatalogTest {

    private final RemedyCatalog catalog = new RemedyCatalog();

    @Test
    void everyEntryIsCompleteInEveryLanguage() throws IOException {
        List<String> names;
        try (InputStream in = RemedyCatalog.class.getResourceAsStream("remedies.txt")) {
            names = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("["))
                    .map(line -> line.substring(1, line.length() - 1))
                    .toList();
        }
        assertThat(names).hasSizeGreaterThan(30).doesNotHaveDuplicates();
        for (String name : names) {
            for (Language language : Language.values()) {
                for (boolean sql : new boolean[] {false, true}) {
                    Remedy remedy = catalog.remedy(name, language, sql, "", Map.of(), 0);
                    assertThat(remedy.title()).as(name).isNotEmpty();
                    assertThat(remedy.reason()).as(name).isNotEmpty();
                    if (language == Language.PYTHON) {
                        assertThat(remedy.code()).as(name).doesNotContain("val ", " => ", "//", "SET ", "SELECT ");
                    }
                }
            }
        }
    }

    @Test
    void codeIsTranslatedIntoTheLanguageOfTheJob() {
        Map<String, String> values = Map.of("n", "8", "old", "2");

        assertThat(catalog.remedy("more-shuffle-partitions", Language.JAVA, true, "Job.java:3", values, 0)
                        .code())
                .isEqualTo("// at Job.java:3\nspark.conf().set(\"spark.sql.shuffle.partitions\", \"8\");");
        assertThat(catalog.remedy("no-coalesce", Language.PYTHON, true, "", values, 0)
                        .code())
                .isEqualTo("df.repartition(2)      # instead of coalesce(2)");
    }

    @Test
    void optionsOfSparkSubmitAreACommentInCode() {
        Map<String, String> values = Map.of("call", "distinct(8)", "memory", "--conf a=b");

        assertThat(catalog.remedy("spill", Language.JAVA, false, "", values, 0).code())
                .isEqualTo("rdd.distinct(8);\n// or: spark-submit --conf a=b");
    }

    @Test
    void warningsTellOtherRowsFromAnotherOrder() {
        Remedy aggregate = catalog.remedy("work-before-merging", Language.SQL, true, "", Map.of(), 0);
        Remedy broadcast = catalog.remedy("broadcast", Language.SQL, true, "", Map.of(), 0);

        assertThat(aggregate.warning()).startsWith("The result is the same only if");
        assertThat(aggregate.keepsRows()).isFalse();
        assertThat(aggregate.code()).contains("yourAggregate(").doesNotContain("sum(");
        assertThat(broadcast.warning()).contains("order of rows");
        assertThat(broadcast.keepsRows()).isTrue();
        assertThat(catalog.remedy("recomputed", Language.SQL, true, "", Map.of(), 0)
                        .warning())
                .isEmpty();
    }

    @Test
    void noTieBreakerOfAnRddAssumesADirection() {
        for (Language language : List.of(Language.SCALA, Language.PYTHON, Language.JAVA, Language.EVENKEEL)) {
            assertThat(catalog.remedy("sort-by-more", language, false, "", Map.of(), 0)
                            .code())
                    .containsAnyOf("yourAscending", "yourPairComparator", "yourSort");
        }
    }
}
