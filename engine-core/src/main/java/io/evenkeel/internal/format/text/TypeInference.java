package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.scan.PlainNumbers;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Infers the type of a column from the strings of its values: the first candidate that {@linkplain #admits admits} and parses
 * them all, else {@code String}. Confined to one thread.
 */
public final class TypeInference {

    /** The number of rows that readers sample by default. */
    public static final long SAMPLED_ROWS = 20_000;

    public static final List<Class<?>> NUMBERS = List.of(Long.class, BigInteger.class, Double.class, BigDecimal.class);
    public static final List<Class<?>> TIMES =
            List.of(LocalDate.class, LocalTime.class, LocalDateTime.class, Instant.class);

    private static final int MIN_ROWS_PER_FILE = 100;
    private static final int EXACT_DOUBLE_DIGITS = 15;
    private static final int DECIMAL_DIGITS = DecimalType.MAX_PRECISION;
    private static final int MAX_LENGTH = 100;
    private static final int NANO_DIGITS = 9;
    private static final String TIMESTAMP_SHAPE = "0000-00-00T00:00:00";
    private static final String[] OFFSET_SHAPES = {"Z", "+00", "-00", "+00:00", "-00:00"};

    private static final Set<String> NOT_FINITE = Set.of("NaN", "nan", "Infinity", "-Infinity", "inf", "-inf");
    private static final Pattern NUMBER = Pattern.compile("-?((0|[1-9]\\d*)([.,]\\d+)?|\\.\\d+)([eE][+-]?\\d{1,3})?");
    private static final Pattern DATE = Pattern.compile("\\d{4}[-/]\\d\\d?[-/]\\d\\d?|\\d\\d?[./-]\\d\\d?[./-]\\d{4}");
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?");
    private static final Pattern TIMESTAMP = Pattern.compile("(" + DATE + ")([T ]\\d\\d?:\\d\\d.*)?");
    private static final Pattern OFFSET = Pattern.compile(":\\d\\d(\\.\\d+)? ?(Z|UTC|GMT|[+-]\\d\\d(:?\\d\\d)?)$");

    private final List<Class<?>> candidates;

    /** Whether a value other than a word for NaN or infinity was added. */
    private boolean hasEvidence;

    /** The digits that the values need as decimals. */
    private DecimalType decimalDigits = new DecimalType(0, 0);

    /** An integer of up to this many digits changes nothing: only numeric types are left, and they have read such a one. */
    private int provenDigits;

    /** Starts with the candidates in order of preference. */
    public TypeInference(List<Class<?>> candidates) {
        this.candidates = new ArrayList<>(candidates);
    }

    /** Returns an inference for values of which nothing but the string is known. */
    public static TypeInference ofText() {
        List<Class<?>> all = new ArrayList<>(List.of(Boolean.class));
        all.addAll(NUMBERS);
        all.addAll(TIMES);
        return new TypeInference(all);
    }

    /** Returns how many rows of the next file are sampled, so that every file contributes. */
    public static long share(long remainingRows, int remainingFiles) {
        return Math.max(MIN_ROWS_PER_FILE, remainingRows / remainingFiles);
    }

    /**
     * Adds a value that is not null.
     *
     * @param spellings how the column is written if it is read as a class
     */
    public void add(String text, Function<Class<?>, ValueSpelling> spellings) {
        int digits = integerDigits(text);
        if (digits > 0 && digits <= provenDigits) {
            return;
        }
        hasEvidence |= !isNotFinite(text);
        candidates.removeIf(type -> !reads(type, text, spellings.apply(type)));
        if (digits > 0 && digits <= EXACT_DOUBLE_DIGITS && NUMBERS.containsAll(candidates)) {
            provenDigits = digits;
        }
    }

    /** Adds a JSON string, which is a date or time only in its {@linkplain CanonicalTimes canonical form}. */
    public void addQuoted(String text, ValueSpelling spelling) {
        candidates.removeIf(type -> !CanonicalTimes.isWritten(type, text, spelling.times()));
        add(text, type -> spelling);
    }

    /** Adds the values of another inference. */
    public void addAll(TypeInference other) {
        candidates.retainAll(other.candidates);
        hasEvidence |= other.hasEvidence;
        decimalDigits = decimalDigits.widen(other.decimalDigits);
    }

    /** Rules out that the values are numbers. */
    public void excludeNumbers() {
        candidates.removeAll(NUMBERS);
    }

    private boolean reads(Class<?> type, String text, ValueSpelling spelling) {
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            boolean isAdmitted = admitsPlainly(type, bytes, 0, bytes.length) || admits(type, text, spelling);
            Optional<Object> value = isAdmitted ? spelling.read(type, text) : Optional.empty();
            if (value.orElse(null) instanceof BigDecimal decimal) {
                decimalDigits = decimalDigits.widen(new DecimalType(decimal.precision(), decimal.scale()));
            }
            return value.isPresent();
        } catch (UnclearValueException e) {
            return false;
        }
    }

    /** Returns the type of the values so far. */
    public ColumnType type() {
        if (!hasEvidence || candidates.isEmpty()) {
            return ColumnType.STRING;
        }
        // Decimals get a scale only if the column type of those without one would not hold them.
        boolean needsScale = candidates.get(0) == BigDecimal.class
                && decimalDigits.precision() <= DECIMAL_DIGITS
                && !decimalDigits.widen(DecimalType.DEFAULT).isValid();
        return needsScale
                ? ColumnType.decimal(DECIMAL_DIGITS, decimalDigits.scale())
                : ColumnType.of(candidates.get(0));
    }

    /** Returns whether a string is NaN or an infinity as JSON writers quote them. */
    public static boolean isQuotedNotFinite(String text) {
        return text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity");
    }

    /** Returns whether a string is a word for NaN or an infinity. */
    private static boolean isNotFinite(String text) {
        return NOT_FINITE.contains(text);
    }

    /**
     * Returns whether a string may be read as an inferred type. This is stricter than the readers are for a declared
     * type, because no information may be lost: {@code 007} is no integer, {@code 1} is no boolean, and a double has
     * all digits.
     */
    public static boolean admits(Class<?> type, String padded, ValueSpelling spelling) {
        if (type == String.class) {
            return true;
        }
        String text = padded.strip();
        if (text.length() > MAX_LENGTH) {
            return false;
        } else if (type == Boolean.class) {
            return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
        } else if (type == Long.class || type == BigInteger.class) {
            int digits = integerDigits(text);
            return digits > 0 && digits <= DECIMAL_DIGITS;
        } else if (type == Double.class) {
            return isNotFinite(text) || (NUMBER.matcher(text).matches() && fitsDouble(text.replace(',', '.')));
        } else if (type == BigDecimal.class) {
            return NUMBER.matcher(text).matches() && text.indexOf('e') < 0 && text.indexOf('E') < 0;
        } else if (type == LocalTime.class) {
            return TIME.matcher(text).matches();
        } else if (type == LocalDateTime.class && OFFSET.matcher(text).find()) {
            return false;
        }
        return !spelling.isUsual(type)
                || (type == LocalDate.class ? DATE : TIMESTAMP).matcher(text).matches();
    }

    /** Returns true for the most common spellings that a type {@link #admits}, without creating a string. */
    public static boolean admitsPlainly(Class<?> type, byte[] bytes, int start, int end) {
        if (type == Long.class || type == Double.class) {
            int first = start < end && bytes[start] == '-' ? start + 1 : start;
            int point = afterDigits(bytes, first, end);
            boolean hasInteger = point == first + 1 || (point > first && bytes[first] != '0');
            return hasInteger
                    && (type == Long.class
                            ? point == end && end - first <= DECIMAL_DIGITS
                            : isPlainDouble(bytes, first, point, end));
        } else if (type == Boolean.class) {
            return hasShape("true", bytes, start, end) || hasShape("false", bytes, start, end);
        } else if (type == LocalDate.class) {
            return hasShape("0000-00-00", bytes, start, end);
        } else if (type == LocalDateTime.class) {
            return isPlainTimestamp(bytes, start, end);
        } else if (type == Instant.class) {
            return isPlainTimestamp(bytes, start, end - offsetLength(bytes, start, end));
        }
        return type == String.class;
    }

    private static boolean isPlainDouble(byte[] bytes, int first, int point, int end) {
        if (end - first > DECIMAL_DIGITS
                || (point < end
                        && ((bytes[point] != '.' && bytes[point] != ',')
                                || point + 1 == end
                                || afterDigits(bytes, point + 1, end) < end))) {
            return false;
        } else if (end - first < EXACT_DOUBLE_DIGITS) {
            return true;
        }
        long unscaled = 0;
        for (int at = first; at < end; at++) {
            if (unscaled >= Long.MAX_VALUE / 10) {
                return false;
            }
            unscaled = at == point ? unscaled : 10 * unscaled + bytes[at] - '0';
        }
        return PlainNumbers.survivesAsDouble(unscaled, Math.max(0, end - point - 1));
    }

    private static boolean isPlainTimestamp(byte[] bytes, int start, int end) {
        int point = start + TIMESTAMP_SHAPE.length();
        return point <= end
                && hasShape(TIMESTAMP_SHAPE, bytes, start, point)
                && (point == end || (end - point <= 1 + NANO_DIGITS && isFraction(bytes, point, end)));
    }

    /** Returns the length of the offset from UTC that ends a value, or 0. */
    private static int offsetLength(byte[] bytes, int start, int end) {
        for (String shape : OFFSET_SHAPES) {
            if (end - start >= shape.length() && hasShape(shape, bytes, end - shape.length(), end)) {
                return shape.length();
            }
        }
        return 0;
    }

    private static int afterDigits(byte[] bytes, int start, int end) {
        int at = start;
        while (at < end && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at;
    }

    private static boolean isFraction(byte[] bytes, int point, int end) {
        return bytes[point] == '.' && point + 1 < end && afterDigits(bytes, point + 1, end) == end;
    }

    /** In a shape, 0 stands for any digit, and T also for a space. */
    private static boolean hasShape(String shape, byte[] bytes, int start, int end) {
        boolean fits = end - start == shape.length();
        for (int i = 0; fits && i < shape.length(); i++) {
            char wanted = shape.charAt(i);
            byte found = bytes[start + i];
            fits = wanted == '0' ? found >= '0' && found <= '9' : found == wanted || (wanted == 'T' && found == ' ');
        }
        return fits;
    }

    /** Returns whether a string is a decimal that an inferred type holds without rounding. */
    public static boolean fits(DecimalType type, String text, ValueSpelling spelling) {
        try {
            return spelling.read(BigDecimal.class, text)
                    .map(value -> ((BigDecimal) value).stripTrailingZeros())
                    .filter(value -> value.signum() == 0
                            || type.widen(new DecimalType(value.precision(), value.scale()))
                                    .equals(type))
                    .isPresent();
        } catch (UnclearValueException e) {
            return false;
        }
    }

    /** Returns the number of digits of an integer without leading zeros, or 0 for another string. */
    private static int integerDigits(String text) {
        int start = text.startsWith("-") ? 1 : 0;
        for (int i = start; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return 0;
            }
        }
        int digits = text.length() - start;
        return digits > 1 && text.charAt(start) == '0' ? 0 : digits;
    }

    /** Returns whether a string is a number of which a double would lose a digit. */
    public static boolean exceedsDouble(String text) {
        return NUMBER.matcher(text).matches() && !fitsDouble(text.replace(',', '.'));
    }

    /** Returns whether the nearest double has all the digits of a number. */
    private static boolean fitsDouble(String number) {
        if (number.length() <= EXACT_DOUBLE_DIGITS && number.indexOf('e') < 0 && number.indexOf('E') < 0) {
            return true;
        }
        double near = Double.parseDouble(number);
        if (Double.isInfinite(near)) {
            return false;
        }
        BigDecimal written = new BigDecimal(number);
        MathContext digits = new MathContext(written.stripTrailingZeros().precision());
        return new BigDecimal(near).round(digits).compareTo(written) == 0
                || BigDecimal.valueOf(near).compareTo(written) == 0;
    }

    /** Adds the partition columns of files to the schema of their content. They replace columns of the same name. */
    public static Schema withPartitionColumns(Schema stored, List<FilePiece> files) {
        Map<String, TypeInference> columns = new LinkedHashMap<>();
        files.stream()
                .flatMap(file -> file.file().columns().stream())
                .distinct()
                .forEach(column -> {
                    TypeInference inference = columns.computeIfAbsent(column.name(), name -> ofText());
                    String value = column.value();
                    if (value != null) {
                        inference.add(value, type -> ValueSpelling.USUAL);
                        if (value.contains(",")) {
                            inference.excludeNumbers();
                        }
                    }
                });
        Schema schema = stored;
        for (Map.Entry<String, TypeInference> column : columns.entrySet()) {
            schema = schema.with(column.getKey(), column.getValue().type());
        }
        return PartitionLabels.preserve(schema, files);
    }
}
