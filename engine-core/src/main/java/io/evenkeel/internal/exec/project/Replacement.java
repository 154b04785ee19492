package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.MatchMode;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code replace}, {@code replaceAll} and {@code replaceFirst} of {@link String} with constant arguments. Confined
 * to the task's thread.
 */
final class Replacement implements ColumnFunction {
    private static final Set<String> SIGNATURES = Set.of(
            "String.replace(String,String,String)",
            "String.replaceAll(String,String,String)",
            "String.replaceFirst(String,String,String)");

    /** A string of ASCII that has no group reference or escape. */
    private static final Pattern PLAIN = Pattern.compile("[\\p{ASCII}&&[^$\\\\]]*");

    private final int strings;
    private final AsciiRegex ascii;
    private final Matcher matcher;
    private final String replacement;
    private final byte[] encoded;
    private final boolean replacesAll;
    private final ByteWriter changed = new ByteWriter(0);
    private final Vector result = new Vector();

    private Replacement(int strings, AsciiRegex ascii, Pattern pattern, String replacement, boolean replacesAll) {
        this.strings = strings;
        this.ascii = ascii;
        this.matcher = pattern.matcher("");
        this.replacement = replacement;
        this.encoded = replacement.getBytes(StandardCharsets.US_ASCII);
        this.replacesAll = replacesAll;
    }

    /** Returns null if it is no such call. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        List<Value> operands = call.operands();
        if (!SIGNATURES.contains(call.signature())
                || !operands.stream().skip(1).allMatch(ExpressionCompiler::isLiteral)) {
            return null;
        }
        Pattern pattern = pattern(
                (String) ExpressionCompiler.literal(operands.get(1)),
                call.name().equals("String.replace"));
        String replacement = (String) ExpressionCompiler.literal(operands.get(2));
        boolean replacesAll = !call.name().equals("String.replaceFirst");
        return AsciiRegex.of(pattern, MatchMode.ANYWHERE)
                .filter(ascii -> PLAIN.matcher(replacement).matches())
                .map(ascii -> MemoizedStep.compile(
                        compiler,
                        call,
                        String.class,
                        new Replacement(compiler.word(operands.get(0)), ascii, pattern, replacement, replacesAll)))
                .orElse(null);
    }

    private static Pattern pattern(String target, boolean isLiteral) {
        try {
            return Pattern.compile(isLiteral ? target.replaceAll("\\p{Punct}", "\\\\$0") : target);
        } catch (PatternSyntaxException e) {
            throw new NotVectorizableException();
        }
    }

    @Override
    public Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        Dictionary values = registers[strings].dictionary();
        NotVectorizableException.unless(values.isUtf8());
        int lastLength = result.dictionary().start(result.dictionary().size());
        Dictionary made = Dictionary.flat(Concatenation.STRINGS, count, lastLength + lastLength / 8);
        long[] ids = registers[strings].words(rows);
        long[] into = result.open(rows);
        for (int i = 0; i < count; i++) {
            int id = (int) ids[positions[i]];
            into[positions[i]] = AsciiRegex.takes(values, id)
                    ? replace(values.array(), values.start(id), values.start(id + 1), made)
                    : made.add(replace((String) Objects.requireNonNull(values.decode(id))));
            NotVectorizableException.unless(made.start(made.size()) <= StringCall.MAX_BYTES);
        }
        result.use(made);
        return new Vector[] {result};
    }

    private String replace(String string) {
        matcher.reset(string);
        return replacesAll ? matcher.replaceAll(replacement) : matcher.replaceFirst(replacement);
    }

    private int replace(byte[] bytes, int start, int end, Dictionary into) {
        changed.reset();
        int copied = start;
        for (int from = start; from <= (replacesAll ? end : start) && ascii.match(bytes, start, end, from); ) {
            int found = start + ascii.bounds[0];
            changed.writeBytes(bytes, copied, found - copied);
            changed.writeBytes(encoded, 0, encoded.length);
            copied = start + ascii.bounds[1];
            from = Math.max(copied, found + 1);
        }
        changed.writeBytes(bytes, copied, end - copied);
        return into.add(changed.array(), 0, changed.position());
    }
}
