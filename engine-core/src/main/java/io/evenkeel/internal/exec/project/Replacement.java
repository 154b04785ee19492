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
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code replace}, {@code replaceAll} and {@code replaceFirst} of {@link String} and {@link Matcher} with constant arguments. Confined
 * to the task's thread.
 */
final class Replacement implements ColumnFunction {
    private static final Set<String> SIGNATURES = Set.of(
            "String.replace(String,String,String)",
            "String.replaceAll(String,String,String)",
            "String.replaceFirst(String,String,String)",
            Expression.REPLACE_ALL + "(String,Pattern,String)",
            Expression.REPLACE_FIRST + "(String,Pattern,String)");

    /** A string of ASCII that has no group reference or escape. */
    private static final Pattern PLAIN = Pattern.compile("[\\p{ASCII}&&[^$\\\\]]*");

    private final int strings;

    /** Null if the pattern or the replacement needs the JDK's matcher. */
    private final @Nullable AsciiRegex ascii;

    private final UnaryOperator<String> inJdk;
    private final byte[] encoded;
    private final boolean replacesAll;
    private final ByteWriter changed = new ByteWriter(0);
    private final Vector result = new Vector();

    private Replacement(int strings, String operation, Object target, String replacement) {
        boolean isLiteral = operation.equals("String.replace");
        Pattern pattern = target instanceof Pattern given ? given : pattern((String) target, isLiteral);
        Matcher matcher = pattern.matcher("");
        this.strings = strings;
        this.ascii = PLAIN.matcher(replacement).matches()
                ? AsciiRegex.of(pattern, MatchMode.ANYWHERE).orElse(null)
                : null;
        this.encoded = replacement.getBytes(StandardCharsets.US_ASCII);
        this.replacesAll = !operation.endsWith(Expression.REPLACE_FIRST);
        this.inJdk = isLiteral
                ? string -> string.replace((String) target, replacement)
                : string -> replace(matcher.reset(string), replacement);
    }

    /** Returns null if it is no such call. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        List<Value> operands = call.operands();
        if (!SIGNATURES.contains(call.signature())
                || !operands.stream().skip(1).allMatch(ExpressionCompiler::isLiteral)) {
            return null;
        }
        Replacement kernel = new Replacement(
                compiler.word(operands.get(0)), call.name(), ExpressionCompiler.literal(operands.get(1)), (String)
                        ExpressionCompiler.literal(operands.get(2)));
        return MemoizedStep.compile(compiler, call, String.class, kernel);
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
            into[positions[i]] = ascii != null && AsciiRegex.takes(values, id)
                    ? replace(ascii, values.array(), values.start(id), values.start(id + 1), made)
                    : made.add(inJdk.apply((String) Objects.requireNonNull(values.decode(id))));
            NotVectorizableException.unless(made.start(made.size()) <= StringCall.MAX_BYTES);
        }
        result.use(made);
        return new Vector[] {result};
    }

    private String replace(Matcher matcher, String replacement) {
        try {
            return replacesAll ? matcher.replaceAll(replacement) : matcher.replaceFirst(replacement);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new NotVectorizableException(); // the replacement names no group of the pattern
        }
    }

    private int replace(AsciiRegex ascii, byte[] bytes, int start, int end, Dictionary into) {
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
