package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.Utf8Chars;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.ByteSearch;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The methods of {@link String} that run on the bytes of ASCII strings; {@link Utf8Kernels} adapts them to others. Stateless. */
final class StringKernels {
    /** The result of a kernel that leaves a string to the method itself. */
    static final long DECLINED = Long.MIN_VALUE;

    private StringKernels() {}

    /** Computes a number from a string of ASCII, or a {@link #range} of it. */
    @FunctionalInterface
    interface Kernel {
        /** The last two arguments are the operands after the string, if they are integers. */
        long apply(byte[] bytes, int start, int end, int first, int second);
    }

    /** Returns null if there is no kernel. That of a case conversion returns the range to convert. */
    static @Nullable Kernel of(Expression call) {
        int separator =
                call.operands().size() > 1 ? asciiCharacter(call.operands().get(1)) : -1;
        return switch (call.signature()) {
            case "String.length(String)" -> (bytes, start, end, first, second) -> (long) end - start;
            case "String.substring(String,int)" ->
                (bytes, start, end, from, second) -> substring(start, end, from, end - start);
            case "String.substring(String,int,int)" -> (bytes, start, end, from, to) -> substring(start, end, from, to);
            case "String.hashCode(String)" -> (bytes, start, end, first, second) -> hash(bytes, start, end);
            case "String.charAt(String,int)" ->
                (bytes, start, end, index, second) ->
                        index >= 0 && index < end - start ? bytes[start + index] : DECLINED;
            case "String.trim(String)" -> (bytes, start, end, first, second) -> trim(bytes, start, end);
            case "String.strip(String)" -> (bytes, start, end, first, second) -> strip(bytes, start, end);
            case "String.isBlank(String)" ->
                (bytes, start, end, first, second) -> (int) strip(bytes, start, end) == 0 ? 1 : 0;
            case "String.equalsIgnoreCase(String,String)" ->
                equalsIgnoreCase(call.operands().get(1));
            case "String.indexOf(String,int)",
                    "String.indexOf(String,String)",
                    "String.indexOf(String,int,int)",
                    "String.indexOf(String,String,int)" ->
                separator < 0
                        ? indexOf(call.operands().get(1))
                        : (bytes, start, end, first, from) -> {
                            int found = find(bytes, start + Math.max(0, Math.min(from, end - start)), end, separator);
                            return found == end ? -1 : found - start;
                        };
            case "String.lastIndexOf(String,int)", "String.lastIndexOf(String,String)" ->
                separator < 0
                        ? lastIndexOf(call.operands().get(1))
                        : (bytes, start, end, first, second) -> (long) findLast(bytes, start, end, separator) - start;

            case "String.toLowerCase(String)",
                    "String.toUpperCase(String)",
                    "String.toLowerCase(String,Locale)",
                    "String.toUpperCase(String,Locale)" ->
                hasAsciiCases(call) ? (bytes, start, end, first, second) -> range(start, end) : null;
            case Expression.LACKS_NUMBER + "(String,int)" ->
                (bytes, start, end, hasWords, second) ->
                        ParseKernels.lacksNumber(bytes, start, end, hasWords != 0) ? 1 : 0;
            case Expression.SPLIT_PART + "(String,int,int,int)" -> {
                int limit = (int) ExpressionCompiler.literal(call.operands().get(3));
                yield (bytes, start, end, first, index) -> part(bytes, start, end, separator, index, limit);
            }
            case Expression.SPLIT_COUNT + "(String,int,int)" ->
                (bytes, start, end, first, limit) -> countParts(bytes, start, end, separator, limit);
            case Expression.SPLIT_PART + "(String,Pattern,int,int)" -> {
                Tokenizer parts = Tokenizer.of(call);
                yield (bytes, start, end, first, index) -> parts.part(bytes, start, end, index);
            }
            case Expression.SPLIT_COUNT + "(String,Pattern,int)" -> {
                Tokenizer parts = Tokenizer.of(call);
                yield (bytes, start, end, first, limit) -> parts.count(bytes, start, end);
            }
            default -> null;
        };
    }

    /** Returns the start of a range in the high half, and its length in the low half. */
    static long range(int start, int end) {
        return (long) start << Integer.SIZE | (end - start);
    }

    /** Returns the one ASCII character that a constant has, or -1. */
    private static int asciiCharacter(Value value) {
        Object constant = ExpressionCompiler.isLiteral(value) ? ExpressionCompiler.literal(value) : null;
        int code = constant instanceof Integer number
                ? number
                : constant instanceof String text && text.length() == 1 ? text.charAt(0) : -1;
        return code >= 0 && code <= Byte.MAX_VALUE ? code : -1;
    }

    /** Returns the UTF-8 of a constant string or code point without unpaired surrogates; none for any other value. */
    private static byte[] constantBytes(Value value) {
        Object constant = ExpressionCompiler.isLiteral(value) ? ExpressionCompiler.literal(value) : null;
        Object wanted = constant instanceof Integer point && Character.isValidCodePoint(point)
                ? Character.toString(point)
                : constant;
        return wanted instanceof String text
                        && StandardCharsets.UTF_8.newEncoder().canEncode(text)
                ? text.getBytes(StandardCharsets.UTF_8)
                : new byte[0];
    }

    private static @Nullable Kernel equalsIgnoreCase(Value value) {
        byte[] wanted = constantBytes(value);
        if (wanted.length == 0 || !Utf8Strings.isAscii(wanted, 0, wanted.length)) {
            return null;
        }
        return (bytes, start, end, first, second) -> {
            boolean isEqual = end - start == wanted.length;
            for (int i = 0; isEqual && i < wanted.length; i++) {
                isEqual = Character.toLowerCase(bytes[start + i]) == Character.toLowerCase(wanted[i]);
            }
            return isEqual ? 1 : 0;
        };
    }

    /** Returns the search for a constant string that is not empty; null for any other value. */
    private static @Nullable Kernel indexOf(Value value) {
        byte[] wanted = constantBytes(value);
        if (wanted.length == 0) {
            return null;
        }
        return (bytes, start, end, first, from) -> {
            int at = ByteSearch.find(wanted, bytes, start + Math.max(0, Math.min(from, end - start)), end);
            return at < 0 ? -1 : at - start;
        };
    }

    /** Works like {@link #indexOf} for the last occurrence. */
    private static @Nullable Kernel lastIndexOf(Value value) {
        byte[] wanted = constantBytes(value);
        if (wanted.length == 0) {
            return null;
        }
        return (bytes, start, end, first, second) -> {
            int at = findLast(bytes, start, Math.max(start, end - wanted.length + 1), wanted[0]);
            while (at >= start && !Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length)) {
                at = findLast(bytes, start, at, wanted[0]);
            }
            return (long) at - start;
        };
    }

    /** Turkish and Azerbaijani have other cases of the letter i. */
    private static boolean hasAsciiCases(Expression call) {
        Locale locale = call.operands().size() == 1
                ? Locale.getDefault()
                : (Locale) ExpressionCompiler.literal(call.operands().get(1));
        return "i".toUpperCase(locale).equals("I");
    }

    private static long substring(int start, int end, int from, int to) {
        return from >= 0 && from <= to && to <= end - start ? range(start + from, start + to) : DECLINED;
    }

    private static int hash(byte[] bytes, int start, int end) {
        int hash = 0;
        for (int at = start; at < end; at++) {
            hash = 31 * hash + bytes[at];
        }
        return hash;
    }

    private static long trim(byte[] bytes, int start, int end) {
        int from = start;
        int to = end;
        while (from < to && Byte.toUnsignedInt(bytes[from]) <= ' ') {
            from++;
        }
        while (from < to && Byte.toUnsignedInt(bytes[to - 1]) <= ' ') {
            to--;
        }
        return range(from, to);
    }

    private static long strip(byte[] bytes, int start, int end) {
        int from = start;
        int to = end;
        while (from < to && Character.isWhitespace(Utf8Chars.codePointAt(bytes, from))) {
            from += Utf8Chars.lengthAt(bytes[from]);
        }
        while (from < to && Character.isWhitespace(Utf8Chars.codePointAt(bytes, Utf8Chars.previous(bytes, to)))) {
            to = Utf8Chars.previous(bytes, to);
        }
        return range(from, to);
    }

    /** Returns the first position of a character, or {@code end}. */
    private static int find(byte[] bytes, int start, int end, int character) {
        int found = ByteSearch.find((byte) character, bytes, start, end);
        return found < 0 ? end : found;
    }

    private static int findLast(byte[] bytes, int start, int end, int character) {
        int at = end - 1;
        while (at >= start && bytes[at] != character) {
            at--;
        }
        return at;
    }

    /** Returns an element of {@link String#split}. It works on any UTF-8, and declines if there is no such element. */
    private static long part(byte[] bytes, int start, int end, int separator, int index, int limit) {
        int from = index > 0 ? ByteSearch.findAfter(index - 1, (byte) separator, bytes, start, end) + 1 : start;
        if (index < 0 || (index > 0 && from == 0) || (limit > 0 && index >= limit)) {
            return DECLINED;
        }
        int content = from;
        while (content < end && bytes[content] == separator) {
            content++;
        }
        boolean isRemoved = limit == 0 && content == end && end > start; // as trailing empty strings are
        return isRemoved
                ? DECLINED
                : range(from, limit > 0 && index == limit - 1 ? end : find(bytes, from, end, separator));
    }

    /** Returns the length of the result of {@link String#split}. It works on any UTF-8. */
    private static int countParts(byte[] bytes, int start, int end, int separator, int limit) {
        int last = end;
        while (limit == 0 && last > start && bytes[last - 1] == separator) {
            last--;
        }
        int parts = last == start && end > start ? 0 : 1 + ByteSearch.count((byte) separator, bytes, start, last);
        return limit > 0 ? Math.min(parts, limit) : parts;
    }
}
