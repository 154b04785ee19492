package io.evenkeel.internal.intrinsic;

import io.evenkeel.internal.exec.project.TimeObjectParser;
import io.evenkeel.internal.exec.project.Tokenizer;
import io.evenkeel.internal.lambda.Separators;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The methods that have a {@link FastPath}. Each repeats its work on a pattern or format in every call. */
enum Intrinsic {
    SPLIT,
    SPLIT_BY_PATTERN,
    SPLIT_AS_STREAM,
    MATCHES,
    REPLACE_ALL,
    REPLACE_FIRST,
    FORMAT,
    FORMAT_IN_LOCALE,
    PARSE_INSTANT,
    PARSE_LOCAL_DATE,
    PARSE_LOCAL_DATE_TIME,
    PARSE_OFFSET_DATE_TIME,
    PARSE_ZONED_DATE_TIME,
    PRINT,
    /** Has the same arguments in the opposite order. */
    PRINT_RECEIVER,
    ZONE,
    /** Returns one formatter for all calls, so the program must not see it. */
    FORMATTER;

    /** Returns null if a method has none. The owner is an internal name. */
    static @Nullable Intrinsic of(String owner, String name, String descriptor) {
        return switch (owner + '.' + name) {
            case "java/lang/String.split" -> SPLIT;
            case "java/util/regex/Pattern.split" -> SPLIT_BY_PATTERN;
            case "java/util/regex/Pattern.splitAsStream" -> SPLIT_AS_STREAM;
            case "java/lang/String.matches" -> MATCHES;
            case "java/lang/String.replaceAll" -> REPLACE_ALL;
            case "java/lang/String.replaceFirst" -> REPLACE_FIRST;
            case "java/lang/String.formatted" -> FORMAT;
            case "java/lang/String.format" -> descriptor.startsWith("(Ljava/util/Locale;") ? FORMAT_IN_LOCALE : FORMAT;
            case "java/time/Instant.parse" -> PARSE_INSTANT;
            case "java/time/LocalDate.parse" -> PARSE_LOCAL_DATE;
            case "java/time/LocalDateTime.parse" -> PARSE_LOCAL_DATE_TIME;
            case "java/time/OffsetDateTime.parse" -> PARSE_OFFSET_DATE_TIME;
            case "java/time/ZonedDateTime.parse" -> PARSE_ZONED_DATE_TIME;
            case "java/time/format/DateTimeFormatter.format" -> PRINT;
            case "java/time/LocalDate.format",
                    "java/time/LocalDateTime.format",
                    "java/time/OffsetDateTime.format",
                    "java/time/ZonedDateTime.format" -> PRINT_RECEIVER;
            case "java/time/ZoneId.of" -> descriptor.startsWith("(Ljava/lang/String;)") ? ZONE : null;
            case "java/time/format/DateTimeFormatter.ofPattern" -> FORMATTER;
            default -> null;
        };
    }

    /**
     * Returns the result of a call, or null. The arguments begin with the receiver, and end with {@link
     * IntrinsicCallSite#ABSENT} for those that an overload lacks.
     */
    @Nullable
    Object call(IntrinsicCallSite site, Object first, Object second, Object third) {
        return switch (this) {
            case FORMAT -> site.pathFor(first, defaultLocale()).apply(second);
            case FORMAT_IN_LOCALE -> site.pathFor(second, first).apply(third);
            case PRINT, SPLIT_BY_PATTERN, SPLIT_AS_STREAM ->
                site.pathFor(first, third).apply(second);
            case ZONE -> site.pathFor(first, second).apply(first);
            case FORMATTER ->
                site.pathFor(first, IntrinsicCallSite.isAbsent(second) ? defaultLocale() : second)
                        .apply(first);
            case SPLIT,
                    PRINT_RECEIVER,
                    MATCHES,
                    REPLACE_ALL,
                    REPLACE_FIRST,
                    PARSE_INSTANT,
                    PARSE_LOCAL_DATE,
                    PARSE_LOCAL_DATE_TIME,
                    PARSE_OFFSET_DATE_TIME,
                    PARSE_ZONED_DATE_TIME -> site.pathFor(second, third).apply(first);
        };
    }

    private static Locale defaultLocale() {
        return Locale.getDefault(Locale.Category.FORMAT);
    }

    /** Returns the fast path for the two values that {@link #call} looks up. Throws if they are invalid. */
    FastPath specialize(Object pattern, Object option) {
        return switch (this) {
            case SPLIT -> split((String) pattern, limit(option));
            case SPLIT_BY_PATTERN -> tokenize((Pattern) pattern, limit(option), parts -> parts);
            case SPLIT_AS_STREAM -> tokenize((Pattern) pattern, 0, Intrinsic::streamOf);
            case MATCHES -> matches(Pattern.compile((String) pattern));
            case REPLACE_ALL, REPLACE_FIRST -> replace(Pattern.compile((String) pattern), (String) option);
            case FORMAT, FORMAT_IN_LOCALE -> FormatTemplate.of((String) pattern, (Locale) option);
            case PARSE_INSTANT -> parse(Instant.class, pattern);
            case PARSE_LOCAL_DATE -> parse(LocalDate.class, pattern);
            case PARSE_LOCAL_DATE_TIME -> parse(LocalDateTime.class, pattern);
            case PARSE_OFFSET_DATE_TIME -> parse(OffsetDateTime.class, pattern);
            case PARSE_ZONED_DATE_TIME -> parse(ZonedDateTime.class, pattern);
            case PRINT, PRINT_RECEIVER -> PrintedDates.of((DateTimeFormatter) pattern);
            case ZONE -> constant(ZoneId.of((String) pattern));
            case FORMATTER -> constant(DateTimeFormatter.ofPattern((String) pattern, (Locale) option));
        };
    }

    private static FastPath split(String regex, int limit) {
        if (regex.length() == 1 || Separators.isOneCharacter(regex)) {
            return FastPath.NONE; // the JDK has a fast path of its own
        }
        Pattern pattern = Pattern.compile(regex);
        return Separators.isSimple(regex)
                ? tokenize(pattern, limit, parts -> parts)
                : string -> pattern.split((String) string, limit);
    }

    private static int limit(Object option) {
        return IntrinsicCallSite.isAbsent(option) ? 0 : (Integer) option;
    }

    private static FastPath tokenize(Pattern pattern, int limit, Function<String[], Object> result) {
        if (pattern.flags() != 0 || !Separators.isSimple(pattern.pattern())) {
            return FastPath.NONE;
        }
        Tokenizer tokenizer = new Tokenizer(pattern, limit);
        return text -> text instanceof String string ? result.apply(tokenizer.split(string)) : null;
    }

    /** Like the JDK's stream, it does not know its size, so {@code count} skips none of its operations. */
    private static Stream<String> streamOf(String[] parts) {
        int characteristics = Spliterator.ORDERED | Spliterator.NONNULL;
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(Arrays.asList(parts).iterator(), characteristics), false);
    }

    private static FastPath matches(Pattern pattern) {
        return string -> pattern.matcher((String) string).matches();
    }

    private FastPath replace(Pattern pattern, String replacement) {
        return this == REPLACE_ALL
                ? string -> pattern.matcher((String) string).replaceAll(replacement)
                : string -> pattern.matcher((String) string).replaceFirst(replacement);
    }

    private static FastPath parse(Class<?> type, Object formatter) {
        return TimeObjectParser.of(type, IntrinsicCallSite.isAbsent(formatter) ? null : (DateTimeFormatter) formatter)
                .<FastPath>map(parser -> text -> text instanceof String string ? parser.parse(string) : null)
                .orElse(FastPath.NONE);
    }

    private static FastPath constant(Object result) {
        return argument -> result;
    }
}
