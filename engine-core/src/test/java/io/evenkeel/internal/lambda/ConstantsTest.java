package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.time.temporal.WeekFields;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** Enums, the JDK's standard constants and read-only tables keep a function pure; what only looks like them does not. */
class ConstantsTest {
    private interface OfString extends SerializableFunction<String, Object> {}

    enum Level {
        LOW,
        HIGH;

        static Level valueOf(int bound) {
            return Math.random() < bound ? LOW : HIGH;
        }
    }

    private static final Set<String> COPIED = Set.copyOf(List.of("a"));
    private static final Set<String> READ = new HashSet<>(List.of("a"));
    private static final Map<String, Integer> FILLED = new HashMap<>();
    private static final Set<String> CHANGED = new HashSet<>();
    private static final Map<String, Integer> VIEWED = new HashMap<>();
    private static final Set<String> RETURNED = new HashSet<>();
    static final Set<String> VISIBLE = new HashSet<>();
    private static final Set<Level> LEVELS = EnumSet.of(Level.LOW);
    public static final Set<Level> VIEW = Collections.unmodifiableSet(EnumSet.of(Level.HIGH));
    static final Set<String> VIEW_OF_VISIBLE = Collections.unmodifiableSet(VISIBLE);

    @SuppressWarnings("UnnecessaryLambda") // the field is what is analysed
    private static final TemporalAdjuster OWN = day -> CHANGED.add("x") ? day : LocalDate.MIN;

    static {
        FILLED.put("a", 1);
    }

    @Test
    void pureFunctions() {
        assertThat(List.<OfString>of(
                        Level::valueOf,
                        text -> Level.values().length,
                        text -> LocalDate.parse(text)
                                .with(TemporalAdjusters.lastDayOfMonth())
                                .get(IsoFields.QUARTER_OF_YEAR),
                        text -> LocalDate.parse(text).get(WeekFields.ISO.weekOfYear()),
                        text -> new StringJoiner(",")
                                .add(URLDecoder.decode(text, StandardCharsets.UTF_8))
                                .toString(),
                        text -> COPIED.contains(text) || READ.contains(text),
                        text -> LEVELS.contains(Level.valueOf(text)) || VIEW.contains(Level.valueOf(text)),
                        text -> FILLED.getOrDefault(text, 0)))
                .allMatch(LambdaAnalyzer::isPure);
    }

    @Test
    void impureFunctions() {
        assertThat(List.<OfString>of(
                        text -> Level.valueOf(text.length()),
                        text -> Objects.hash((Object[]) Level.values()),
                        text -> Objects.hashCode(IsoFields.QUARTER_OF_YEAR),
                        text -> LocalDate.parse(text).with(OWN),
                        text -> LocalDate.parse(text).with(TemporalAdjusters.ofDateAdjuster(day -> day.with(OWN))),
                        text -> CHANGED.contains(text),
                        text -> VIEWED.values().remove(1),
                        text -> VIEWED.containsKey(text),
                        text -> RETURNED.contains(text) ? RETURNED : text,
                        text -> VIEW_OF_VISIBLE.contains(text),
                        text -> VISIBLE.contains(text)))
                .noneMatch(LambdaAnalyzer::isPure);
    }
}
