package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines of text, and the words that a {@code flatMap} splits them into, stay in columns. Plain Java is the oracle. */
@SuppressWarnings("StringSplitter") // as programs split
final class TextInColumnsTest {
    private static final int LINES = 10_000;

    record Word(int length, String text) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<String> ALL = generate();
    private static EngineSession session;
    private static Dataset<String> lines;

    /** One line has more words than a batch has rows. */
    private static List<String> generate() {
        List<String> pieces = List.of(" ", ", ", "Characteristically ", "incomprehensibilities,", "a ");
        SplittableRandom random = new SplittableRandom(1);
        return IntStream.range(0, LINES)
                .mapToObj(line -> random.ints(line == 8_000 ? 9_000 : random.nextInt(9), 0, pieces.size())
                        .mapToObj(pieces::get)
                        .collect(Collectors.joining("", line % 20 == 0 ? "É" : "", line == LINES - 1 ? "end" : "")))
                .toList();
    }

    @BeforeAll
    static void start() throws IOException {
        session = CountingSession.start(ROW_WISE);
        lines = session.textFile(Files.writeString(directory.resolve("lines.txt"), String.join("\r\n", ALL))
                .toString());
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static void check(boolean inColumns, SerializableFunction<String, List<Word>> function) throws Exception {
        List<Word> expected = new ArrayList<>();
        for (String line : ALL) {
            expected.addAll(function.apply(line));
        }
        String output = directory.resolve("output").toString();
        ROW_WISE.reset();

        ParquetFiles.write(lines.flatMap(function), output).overwrite(true).saveRecords(Word.class);

        assertThat(ROW_WISE.sum() < LINES / 2)
                .as("%s rows one at a time", ROW_WISE)
                .isEqualTo(inColumns);
        assertThat(ParquetFiles.read(session, output).records(Word.class).collect())
                .isEqualTo(expected);
    }

    @Test
    void wordsAreCounted() {
        ROW_WISE.reset();

        assertThat(lines.flatMap(line -> Arrays.asList(line.split(" ")))
                        .keyBy(word -> word)
                        .mapValues(word -> 1L)
                        .reduceByKey(Long::sum)
                        .collectAsMap())
                .isEqualTo(ALL.stream()
                        .flatMap(line -> Stream.of(line.split(" ")))
                        .collect(Collectors.groupingBy(word -> word, Collectors.counting())));
        assertThat(ROW_WISE.sum()).isLessThan(LINES / 2);
    }

    @Test
    void streamsAndLoopsStayInColumns() throws Exception {
        check(
                true,
                line -> line.startsWith("a")
                        ? List.of()
                        : Arrays.stream(line.split(",", -1))
                                .map(word -> new Word(word.length(), word))
                                .toList());
        check(true, line -> {
            List<Word> words = new ArrayList<>();
            for (String word : line.toLowerCase(Locale.ROOT).split("\\W+")) {
                if (!word.isEmpty()) {
                    words.add(new Word(1, word));
                }
            }
            return words;
        });
    }

    @Test
    void numberedAndAdjacentWordsStayInColumns() throws Exception {
        check(true, line -> {
            List<Word> words = new ArrayList<>();
            int position = 0;
            for (String word : line.split(" ")) {
                words.add(new Word(position++, word));
            }
            return words;
        });
        check(true, line -> {
            String[] all = line.split("\\s+");
            List<Word> pairs = new ArrayList<>(all.length);
            for (int i = 1; i < all.length; i++) {
                pairs.add(new Word(i, all[i - 1].concat(all[i])));
            }
            return pairs;
        });
        check(true, line -> {
            String[] all = line.split(" ", -1);
            List<Word> triples = new ArrayList<>();
            for (int i = 0; i + 3 <= all.length; i++) {
                if (!all[i + 1].isEmpty()) {
                    triples.add(new Word(all[i].length() + all.length, all[i + 2]));
                }
            }
            return triples;
        });
        check(true, line -> {
            String[] all = line.split(",");
            if (all.length < 2) {
                return List.of();
            }
            List<Word> rest = new ArrayList<>();
            for (int i = 2; i < all.length - 1; i++) {
                rest.add(new Word(all[0].length(), all[i + 1]));
            }
            return rest;
        });
    }

    @Test
    void otherFunctionsAreCalled() throws Exception {
        check(
                false,
                line -> Stream.of(line.split(" ", 2))
                        .map(word -> new Word(0, word))
                        .toList());
        check(
                false,
                line -> Stream.of(line.split(line.startsWith("a") ? " " : ","))
                        .map(word -> new Word(0, word))
                        .toList());
        check(false, line -> {
            List<Word> words = new ArrayList<>();
            String[] all = line.split(" ");
            for (int i = 0; i < all.length; i++) {
                words.add(new Word(i, i + 1 < all.length ? all[i + 1] : all[all.length - 1 - i]));
            }
            return words;
        });
        check(false, line -> {
            List<Word> words = new ArrayList<>();
            String[] all = line.split(" ");
            for (int i = 0; i <= all.length; i++) {
                words.add(new Word(i, ""));
            }
            return words;
        });
        check(false, line -> {
            List<Word> words = new ArrayList<>();
            String[] all = line.split(" ");
            for (int count = all.length, i = 0; i < count; i += 2) {
                String word = all[i];
                words.add(new Word(0, word));
            }
            return words;
        });
    }

    @Test
    void aLimitEndsWithinABatchAndInvalidBytesAreReplaced() throws IOException {
        assertThat(lines.map(String::trim).take(7_000))
                .isEqualTo(ALL.stream().limit(7_000).map(String::trim).toList());

        Path damaged = Files.write(directory.resolve("damaged.txt"), ALL);
        Files.write(damaged, new byte[] {'a', (byte) 0xFF, '\n'}, StandardOpenOption.APPEND);
        assertThat(session.textFile(damaged.toString())
                        .filter(line -> line.contains("\uFFFD"))
                        .collect())
                .containsExactly("a\uFFFD");
    }
}
