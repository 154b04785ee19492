package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The stored position of the runs of a name. Immutable.
 *
 * <pre>
 * evenkeel-position 1
 * run RUN                                        the last one that was written; - if there is none
 * at OFFSET PARTITION TOPIC-ID TOPIC             where the next one begins, for each partition that is known
 * pending RUN PLACE                              one whose output decides; - if only the output itself can be asked
 * range START END PARTITION TOPIC-ID TOPIC       the offsets that it has read
 * end
 * </pre>
 *
 * <p>A text of more than 512 KB is compressed with gzip, because a record is limited to 1 MB by default.
 *
 * @param offsets the first ones that were not read
 */
record KeptPosition(String run, Map<TopicPart, Long> offsets, Optional<Pending> pending) {

    private static final String BEGIN = "evenkeel-position 1";
    private static final String END = "end";
    private static final String NONE = "-";
    private static final int MAX_UNCOMPRESSED_BYTES = 512 << 10;

    /** A run that ended, perhaps, before it could be noted that its output is committed. */
    record Pending(String run, Optional<String> place, List<OffsetRange> ranges) {

        Pending {
            ranges = List.copyOf(ranges);
        }
    }

    KeptPosition {
        offsets = Map.copyOf(offsets);
    }

    /** Returns the position of a name that has read nothing. */
    static KeptPosition none() {
        return new KeptPosition(NONE, Map.of(), Optional.empty());
    }

    /** Returns whether nothing was read. A name that has only written here from another cluster has a run, but no offsets. */
    boolean isNone() {
        return offsets.isEmpty() && pending.isEmpty();
    }

    /** Returns the marker of a run that has read another cluster. A reader of this cluster may have the same name. */
    KeptPosition withRun(String written) {
        return new KeptPosition(written, offsets, pending);
    }

    KeptPosition withPending(String next, Optional<String> place, List<OffsetRange> ranges) {
        return new KeptPosition(run, offsets, Optional.of(new Pending(next, place, ranges)));
    }

    KeptPosition withoutPending() {
        return new KeptPosition(run, offsets, Optional.empty());
    }

    /** Returns the position after a run that read these ranges is written. A recreated topic replaces the old one. */
    KeptPosition behind(String written, List<OffsetRange> ranges) {
        Map<String, TopicPart> read = new HashMap<>();
        ranges.forEach(range -> read.put(range.part().topic(), range.part()));
        Map<TopicPart, Long> next = new TreeMap<>(offsets);
        next.keySet().removeIf(part -> !part.isOfSameTopic(read.getOrDefault(part.topic(), part)));
        for (OffsetRange range : ranges) {
            next.remove(range.part()); // put() alone would keep the old key, whose id may be unknown
            next.put(range.part(), range.end());
        }
        return new KeptPosition(written, next, Optional.empty());
    }

    Set<String> topics() {
        return offsets.keySet().stream().map(TopicPart::topic).collect(Collectors.toSet());
    }

    KeptPosition withoutTopics(Set<String> deleted) {
        Map<TopicPart, Long> remaining = new HashMap<>(offsets);
        remaining.keySet().removeIf(part -> deleted.contains(part.topic()));
        return new KeptPosition(run, remaining, pending);
    }

    byte[] bytes() {
        byte[] text = text().getBytes(StandardCharsets.UTF_8);
        if (text.length <= MAX_UNCOMPRESSED_BYTES) {
            return text;
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }

    private static byte[] decompressed(byte[] bytes, String place) {
        if (bytes.length == 0 || bytes[0] != (byte) GZIPInputStream.GZIP_MAGIC) {
            return bytes;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return in.readAllBytes();
        } catch (IOException e) {
            EngineException failure = unknown(place);
            failure.addSuppressed(e);
            throw failure;
        }
    }

    private String text() {
        StringBuilder text =
                new StringBuilder(BEGIN).append("\nrun ").append(run).append('\n');
        SortedMap<TopicPart, Long> sorted = new TreeMap<>(offsets);
        sorted.forEach((part, offset) -> text.append("at ")
                .append(offset)
                .append(' ')
                .append(words(part))
                .append('\n'));
        pending.ifPresent(waiting -> {
            text.append("pending ").append(waiting.run()).append(' ');
            text.append(waiting.place().orElse(NONE)).append('\n');
            for (OffsetRange range : waiting.ranges()) {
                text.append("range ").append(range.start()).append(' ').append(range.end());
                text.append(' ').append(words(range.part())).append('\n');
            }
        });
        return text.append(END).append('\n').toString();
    }

    private static String words(TopicPart part) {
        return part.partition() + " " + part.id() + " " + part.topic();
    }

    /**
     * Parses a stored position.
     *
     * @param place its location, for messages
     */
    static KeptPosition parse(byte[] bytes, String place) {
        List<String> lines = new String(decompressed(bytes, place), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (lines.size() < 3
                || !lines.get(0).equals(BEGIN)
                || !lines.get(lines.size() - 1).equals(END)) {
            throw unknown(place);
        }
        String run = NONE;
        Map<TopicPart, Long> offsets = new TreeMap<>();
        Optional<Pending> pending = Optional.empty();
        List<OffsetRange> ranges = new ArrayList<>();
        for (String line : lines.subList(1, lines.size() - 1)) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "run" -> run = words[1];
                case "at" -> offsets.put(part(words, 2), Long.parseLong(words[1]));
                case "pending" ->
                    pending = Optional.of(new Pending(
                            words[1], words[2].equals(NONE) ? Optional.empty() : Optional.of(words[2]), List.of()));
                case "range" ->
                    ranges.add(new OffsetRange(part(words, 3), Long.parseLong(words[1]), Long.parseLong(words[2])));
                default -> throw unknown(place);
            }
        }
        return new KeptPosition(
                run, offsets, pending.map(waiting -> new Pending(waiting.run(), waiting.place(), ranges)));
    }

    private static TopicPart part(String[] words, int first) {
        return new TopicPart(words[first + 2], words[first + 1], Integer.parseInt(words[first]));
    }

    private static EngineException unknown(String place) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "the last record of " + place + " is not a position that this version can read");
    }
}
