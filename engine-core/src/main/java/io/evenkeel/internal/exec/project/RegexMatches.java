package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.Utf8Chars;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.MatchMode;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The matches of one pattern in one string of each row of a batch. All branches of a function share them, so a row is
 * matched once, however many groups it reads. The JDK matches whatever {@link AsciiRegex} cannot. Confined to the
 * task's thread.
 */
final class RegexMatches {

    private final MatchMode mode;
    private final Matcher matcher;
    private final @Nullable AsciiRegex ascii;
    private final int width;

    /**
     * For each position, the {@linkplain AsciiRegex#bounds bounds} of its groups in bytes, and whether they are known.
     */
    private int[] bounds = {};

    private boolean[] isKnown = {};

    /** The first {@code count} of some rows of a program. The ids and the positions in the batch are indexed by row. */
    @SuppressWarnings("ArrayRecordComponent") // borrowed for one call
    private record Selection(Dictionary strings, long[] ids, int[] positions, int[] rows, int count) {
        int position(int index) {
            return positions[rows[index]];
        }

        int id(int index) {
            return (int) ids[rows[index]];
        }
    }

    private RegexMatches(Pattern pattern, MatchMode mode, FunctionResources resources) {
        this.mode = mode;
        this.matcher = pattern.matcher("");
        this.ascii = AsciiRegex.of(pattern, mode).orElse(null);
        this.width = 2 * (matcher.groupCount() + 1);
        resources.reserve(width / 2);
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        boolean isTest = call.name().equals(Expression.HAS_GROUP);
        if (!isTest && !call.name().equals(Expression.GROUP)) {
            return null;
        }
        List<Value> operands = call.operands();
        int strings = compiler.word(operands.get(0));
        RegexMatches matches = compiler.resources.matches.computeIfAbsent(
                operands.subList(0, 3),
                unused -> new RegexMatches(
                        (Pattern) ExpressionCompiler.literal(operands.get(1)),
                        (MatchMode) ExpressionCompiler.literal(operands.get(2)),
                        compiler.resources));
        int bound = 2 * matches.numberOf(ExpressionCompiler.literal(operands.get(3)));
        Vector own = new Vector();
        return MemoizedStep.compile(compiler, call, call.type(), (registers, size, rows, count) -> {
            Selection selection = new Selection(
                    registers[strings].dictionary(),
                    registers[strings].words(size),
                    compiler.program.positions(),
                    rows,
                    count);
            matches.matchAll(selection);
            if (isTest) {
                matches.markPresent(bound, selection, own.open(size));
            } else {
                own.use(matches.copy(bound, selection, own.open(size)));
            }
            return new Vector[] {own};
        });
    }

    private int numberOf(Object group) {
        int number = group instanceof Integer index ? index : ascii == null ? -1 : ascii.numberOf((String) group);
        NotVectorizableException.unless(number >= 0 && number <= matcher.groupCount());
        return number;
    }

    /** Forgets the matches of the last batch. */
    void clear() {
        Arrays.fill(isKnown, false);
    }

    private void matchAll(Selection selection) {
        NotVectorizableException.unless(selection.strings.isUtf8());
        for (int i = 0; i < selection.count; i++) {
            int position = selection.position(i);
            if (position >= isKnown.length) {
                isKnown = Arrays.copyOf(isKnown, Math.max(Batch.MAX_ROWS, 2 * position));
                bounds = Arrays.copyOf(bounds, isKnown.length * width);
            }
            if (!isKnown[position]) {
                isKnown[position] = true;
                match(selection.strings, selection.id(i), position * width);
            }
        }
    }

    private void match(Dictionary strings, int id, int at) {
        int start = strings.start(id);
        if (ascii == null || !AsciiRegex.takes(strings, id)) {
            matchDecoded(strings, id, at);
        } else if (ascii.match(strings.array(), start, strings.start(id + 1), start)) {
            System.arraycopy(ascii.bounds, 0, bounds, at, width);
        } else {
            Arrays.fill(bounds, at, at + width, -1);
        }
    }

    private void matchDecoded(Dictionary strings, int id, int at) {
        String string = (String) Objects.requireNonNull(strings.decode(id));
        boolean isFound;
        try {
            isFound = mode.run(matcher.reset(string));
        } catch (RuntimeException | StackOverflowError e) {
            throw new NotVectorizableException();
        }
        for (int bound = 0; bound < width; bound++) {
            int index = !isFound ? -1 : bound % 2 == 0 ? matcher.start(bound / 2) : matcher.end(bound / 2);
            bounds[at + bound] =
                    index < 0 || string.length() == strings.length(id) ? index : offsetOf(index, strings, id);
        }
    }

    /**
     * Returns the length in UTF-8 of the first chars of a string. Ends the evaluation if they end within a surrogate
     * pair.
     */
    private static int offsetOf(int chars, Dictionary strings, int id) {
        int position = Utf8Chars.position(chars, strings.array(), strings.start(id), strings.start(id + 1));
        NotVectorizableException.unless(position >= 0);
        return position - strings.start(id);
    }

    private void markPresent(int bound, Selection selection, long[] into) {
        for (int i = 0; i < selection.count; i++) {
            into[selection.rows[i]] = bounds[selection.position(i) * width + bound] < 0 ? 0 : 1;
        }
    }

    /** Returns a dictionary with one group of each row, and stores their ids. */
    private Dictionary copy(int bound, Selection selection, long[] into) {
        Dictionary strings = selection.strings;
        Dictionary groups = Dictionary.flat(Concatenation.STRINGS, selection.count, length(bound, selection));
        for (int i = 0; i < selection.count; i++) {
            int at = selection.position(i) * width + bound;
            into[selection.rows[i]] = groups.add(
                    strings.array(), strings.start(selection.id(i)) + bounds[at], bounds[at + 1] - bounds[at]);
        }
        return groups;
    }

    /** Returns the total length of a group. Ends the evaluation if that is too large, or a row lacks the group. */
    private int length(int bound, Selection selection) {
        long length = 0;
        int signs = 0;
        for (int i = 0; i < selection.count; i++) {
            int at = selection.position(i) * width + bound;
            length += bounds[at + 1] - bounds[at];
            signs |= bounds[at];
        }
        NotVectorizableException.unless(signs >= 0 && length <= StringCall.MAX_BYTES);
        return (int) length;
    }
}
