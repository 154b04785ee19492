package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.StringKernels.DECLINED;

import io.evenkeel.internal.codec.Utf8Chars;
import io.evenkeel.internal.exec.project.StringKernels.Kernel;
import io.evenkeel.internal.lambda.Value.Expression;
import org.jspecify.annotations.Nullable;

/**
 * Extends {@link StringKernels} to strings with other characters than ASCII, whose indexes are no offsets in their
 * bytes. An index within a surrogate pair is declined. Stateless.
 */
final class Utf8Kernels {

    private Utf8Kernels() {}

    /** Returns the counterpart of a call's kernel for ASCII; null if the method has to be called. */
    static @Nullable Kernel of(Expression call, Kernel ascii) {
        return switch (call.signature()) {
            case "String.length(String)" -> (bytes, start, end, first, second) -> Utf8Chars.count(bytes, start, end);
            case "String.substring(String,int)" ->
                (bytes, start, end, from, second) -> range(Utf8Chars.position(from, bytes, start, end), end);
            case "String.substring(String,int,int)" -> Utf8Kernels::substring;
            case "String.charAt(String,int)" -> (bytes, start, end, index, second) -> charAt(bytes, start, end, index);
            case "String.trim(String)", "String.strip(String)", "String.isBlank(String)" -> ascii;
            case "String.indexOf(String,int)",
                    "String.indexOf(String,String)",
                    "String.indexOf(String,int,int)",
                    "String.indexOf(String,String,int)",
                    "String.lastIndexOf(String,int)",
                    "String.lastIndexOf(String,String)" ->
                (bytes, start, end, first, from) -> search(ascii, bytes, start, end, from);
            default -> null;
        };
    }

    private static long substring(byte[] bytes, int start, int end, int from, int to) {
        int first = Utf8Chars.position(from, bytes, start, end);
        return first < 0 || to < from ? DECLINED : range(first, Utf8Chars.position(to - from, bytes, first, end));
    }

    private static long range(int start, int end) {
        return start < 0 || end < 0 ? DECLINED : StringKernels.range(start, end);
    }

    private static long charAt(byte[] bytes, int start, int end, int index) {
        int at = Utf8Chars.position(index, bytes, start, end);
        if (at < 0 || at == end) {
            return DECLINED;
        }
        int point = Utf8Chars.codePointAt(bytes, at);
        return Character.isBmpCodePoint(point) ? point : Character.highSurrogate(point);
    }

    /** Whole characters match only at the start of a character, so a search on bytes finds the same place. */
    private static long search(Kernel onBytes, byte[] bytes, int start, int end, int from) {
        int first = Utf8Chars.position(Math.max(0, from), bytes, start, end);
        if (first < 0) {
            return DECLINED;
        }
        int found = (int) onBytes.apply(bytes, start, end, 0, first - start);
        return found < 0 ? found : Utf8Chars.count(bytes, start, start + found);
    }
}
