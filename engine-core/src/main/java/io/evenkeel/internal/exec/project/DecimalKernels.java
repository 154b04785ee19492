package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.codec.DecimalWords.MAX_SCALE;
import static io.evenkeel.internal.codec.DecimalWords.MAX_UNSCALED;
import static io.evenkeel.internal.codec.DecimalWords.scale;
import static io.evenkeel.internal.codec.DecimalWords.scaleWord;
import static io.evenkeel.internal.codec.DecimalWords.storedScale;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Logical;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the exact methods of {@link BigDecimal} into arithmetic on {@link DecimalWords}. The evaluation ends at a result
 * that does not fit them, and at a negative scale. Confined to the task's thread.
 */
final class DecimalKernels {

    /** Up to here an integer is an exact double, so one division rounds it correctly. */
    private static final long MAX_EXACT_DOUBLE = (1L << 52) - 1;

    private final ExpressionCompiler compiler;
    private final VectorProgram program;

    DecimalKernels(ExpressionCompiler compiler) {
        this.compiler = compiler;
        this.program = compiler.program;
    }

    /** Returns null if it is no such operation. */
    @Nullable
    RowForm compile(Expression expression) {
        List<Value> of = expression.operands();
        return switch (expression.signature().replace("BigDecimal", "D")) {
            case "D.valueOf(long)" -> valueOf(of.get(0), program.constant(0));
            case "D.valueOf(long,int)" -> canonical(valueOf(of.get(0), scaleOperand(of.get(1))));
            case "D.add(D,D)" -> canonical(aligned(of, (left, right) -> checked(Math.addExact(left, right))));
            case "D.subtract(D,D)" -> canonical(aligned(of, (left, right) -> checked(Math.subtractExact(left, right))));
            case "D.compareTo(D,D)" -> new Column(order(operand(of.get(0)), operand(of.get(1))), int.class);
            case "D.max(D,D)" -> select(operand(of.get(0)), operand(of.get(1)), -1);
            case "D.min(D,D)" -> select(operand(of.get(0)), operand(of.get(1)), 1);
            case "D.multiply(D,D)" -> canonical(multiply(operand(of.get(0)), operand(of.get(1))));
            case "D.intValue(D)" -> NumberKernels.cast(program, toLong(of.get(0), RoundingMode.DOWN), int.class);
            case "D.negate(D)" -> withDigits(operand(of.get(0)), (word, unused) -> checked(-word));
            case "D.abs(D)" -> withDigits(operand(of.get(0)), (word, unused) -> checked(Math.abs(word)));
            case "D.divide(D,D,int,RoundingMode)" ->
                canonical(divide(operand(of.get(0)), operand(of.get(1)), scaleOperand(of.get(2)), mode(of.get(3))));
            case "D.divide(D,D,RoundingMode)" -> {
                Logical dividend = operand(of.get(0));
                int scale = program.mapWith(dividend.second(), 0, (word, unused) -> scale(word));
                yield canonical(divide(dividend, operand(of.get(1)), scale, mode(of.get(2))));
            }
            case "D.divide(D,D)" -> divideByPowerOfTen(of.get(0), of.get(1));
            case "D.intValueExact(D)" -> toIntExact(of.get(0));
            case "D.setScale(D,int,RoundingMode)" -> setScale(of.get(0), scaleOperand(of.get(1)), mode(of.get(2)));
            case "D.setScale(D,int)" -> setScale(of.get(0), scaleOperand(of.get(1)), RoundingMode.UNNECESSARY);
            case "D.longValue(D)" -> toLong(of.get(0), RoundingMode.DOWN);
            case "D.longValueExact(D)" -> toLong(of.get(0), RoundingMode.UNNECESSARY);
            case "D.doubleValue(D)" -> toDouble(operand(of.get(0)));
            case "D.movePointLeft(D,int)" -> movePoint(of, 1);
            case "D.movePointRight(D,int)" -> movePoint(of, -1);
            case Expression.TYPED_DECIMAL + "(D,int,int)" ->
                typed(of.get(0), (int) ExpressionCompiler.literal(of.get(1)), (int)
                        ExpressionCompiler.literal(of.get(2)));
            default -> null;
        };
    }

    private Logical operand(Value value) {
        Logical decimal = (Logical) compiler.compile(value);
        program.require(decimal.second(), 0, Integer.MAX_VALUE);
        return decimal;
    }

    private int scaleOperand(Value value) {
        int scale = compiler.word(value);
        program.require(scale, 0, MAX_SCALE);
        return scale;
    }

    /** Returns the canonical words of a result. That costs nothing for the usual constant scale words. */
    private Logical canonical(Logical value) {
        int unscaled = value.first();
        int scaleWord = value.second();
        return decimal(
                program.mapUnless(
                        unscaled,
                        scaleWord,
                        DecimalWords::isAlwaysCanonical,
                        unscaled,
                        (digits, word) -> checked(DecimalWords.canonicalUnscaled(digits, word))),
                program.mapUnless(
                        unscaled,
                        scaleWord,
                        DecimalWords::isAlwaysCanonical,
                        scaleWord,
                        DecimalWords::canonicalScaleWord));
    }

    private static RoundingMode mode(Value value) {
        return (RoundingMode) ExpressionCompiler.literal(value);
    }

    private Logical decimal(int unscaled, int scale) {
        return compiler.logical(BigDecimal.class, unscaled, scale);
    }

    private Logical valueOf(Value integer, int scale) {
        int unscaled = compiler.word(integer);
        if (!(integer instanceof Value.Widened)) {
            program.require(unscaled, -MAX_UNSCALED, MAX_UNSCALED);
        }
        return decimal(unscaled, scale);
    }

    private Logical typed(Value decimal, int precision, int scale) {
        NotVectorizableException.unless(scale >= 0 && scale <= MAX_SCALE);
        Logical value = setScale(decimal, program.constant(scale), RoundingMode.UNNECESSARY);
        program.map(value.first(), value.second(), (unscaled, word) -> {
            NotVectorizableException.unless(DecimalWords.hasPrecision(unscaled, word, precision));
            return unscaled;
        });
        return value;
    }

    private Logical withDigits(Logical value, LongBinaryOperator operation) {
        return decimal(program.map(value.first(), value.first(), operation), value.second());
    }

    /** Both the stored scales and the omitted zeros add up, and neither exceeds its byte. */
    private Logical multiply(Logical left, Logical right) {
        return decimal(
                program.map(left.first(), right.first(), DecimalKernels::product),
                program.map(left.second(), right.second(), Long::sum));
    }

    /** Returns the register of the sign of a difference. */
    int order(Logical left, Logical right) {
        return aligned(left, right, Long::compare).first();
    }

    /** Returns the right decimal where the difference has a sign, and otherwise the left one. */
    private Logical select(Logical left, Logical right, int sign) {
        int isRight = program.mapWith(order(left, right), sign, (actual, wanted) -> actual == wanted ? 1 : 0);
        return decimal(select(left.first(), right.first(), isRight), select(left.second(), right.second(), isRight));
    }

    private int select(int left, int right, int isRight) {
        return program.map(left, program.mask(program.map(left, right, (from, to) -> to - from), isRight), Long::sum);
    }

    private Logical aligned(List<Value> operands, LongBinaryOperator operation) {
        return aligned(operand(operands.get(0)), operand(operands.get(1)), operation);
    }

    /** Applies an operation to the unscaled values of two decimals at the larger of their stored scales. */
    private Logical aligned(Logical left, Logical right, LongBinaryOperator operation) {
        int scale = program.map(
                left.second(),
                right.second(),
                (one, other) -> one == other
                        ? one
                        : scaleWord(
                                Math.max(storedScale(one), storedScale(other)), Math.max(scale(one), scale(other))));
        return decimal(
                program.map(
                        raised(left.first(), left.second(), scale),
                        raised(right.first(), right.second(), scale),
                        operation),
                scale);
    }

    /** Returns an unscaled value at the stored scale of another scale word if that is larger, and otherwise unchanged. */
    private int raised(int unscaled, int scale, int wanted) {
        int factor = program.map(
                scale,
                wanted,
                (from, to) -> from == to ? 1 : powerOfTen(Math.max(0, (long) storedScale(to) - storedScale(from))));
        return multiplied(unscaled, factor);
    }

    private int multiplied(int unscaled, int factor) {
        return program.mapUnless(unscaled, factor, 1, (word, power) -> power == 1 ? word : product(word, power));
    }

    /** Computes as many digits after the point as the stored scale of a scale word. */
    private Logical divide(Logical dividend, Logical divisor, int scale, RoundingMode mode) {
        int needed = program.map(scale, divisor.second(), Long::sum);
        return decimal(
                program.mapUnless(
                        raised(dividend.first(), dividend.second(), needed),
                        raised(divisor.first(), needed, dividend.second()),
                        1,
                        (left, right) -> quotient(checked(left), checked(right), mode)),
                scale);
    }

    /**
     * Returns null unless the divisor is such a constant. The quotient has the scale of the dividend, or the smallest
     * larger one at which it is exact.
     */
    private @Nullable Logical divideByPowerOfTen(Value dividend, Value divisor) {
        if (!(divisor instanceof Value.Captured constant
                && constant.object().toString().matches("10{0,9}"))) {
            return null;
        }
        int places = constant.object().toString().length() - 1;
        Logical value = operand(dividend);
        int zeros = program.mapWith(value.first(), places, DecimalKernels::trailingZeros);
        return canonical(decimal(
                program.map(value.first(), zeros, (word, count) -> count == 0 ? word : word / powerOfTen(count)),
                program.map(value.second(), zeros, (word, count) -> {
                    long stored = storedScale(word) + places - count;
                    return scaleWord(stored, Math.max(stored, scale(word)));
                })));
    }

    private static long trailingZeros(long word, long max) {
        int zeros = 0;
        for (long rest = word; zeros < max && rest % 10 == 0; rest /= 10) {
            zeros++;
        }
        return zeros;
    }

    private Column toIntExact(Value value) {
        int whole = toLong(value, RoundingMode.UNNECESSARY).number();
        program.require(whole, Integer.MIN_VALUE, Integer.MAX_VALUE);
        return new Column(whole, int.class);
    }

    private Logical setScale(Value value, int scale, RoundingMode mode) {
        Logical decimal = operand(value);
        int padded = program.map(
                decimal.second(),
                scale,
                (word, wanted) -> scaleWord(
                        wanted <= DecimalWords.MAX_PLAIN_SCALE ? wanted : Math.min(storedScale(word), wanted), wanted));
        return canonical(divide(decimal, decimal(program.constant(1), program.constant(0)), padded, mode));
    }

    private Column toLong(Value value, RoundingMode mode) {
        return new Column(setScale(value, program.constant(0), mode).first(), long.class);
    }

    private Column toDouble(Logical value) {
        return new Column(
                program.map(value.first(), value.second(), (unscaled, word) -> {
                    NotVectorizableException.unless(unscaled >= -MAX_EXACT_DOUBLE && unscaled <= MAX_EXACT_DOUBLE);
                    return Double.doubleToRawLongBits((double) unscaled / (double) powerOfTen(storedScale(word)));
                }),
                double.class);
    }

    /** @param sign 1 to move it to the left, which increases the scale, and otherwise -1 */
    private Logical movePoint(List<Value> operands, int sign) {
        Logical value = operand(operands.get(0));
        int places = compiler.word(operands.get(1));
        program.require(places, -MAX_SCALE, MAX_SCALE);
        int shift = program.mapWith(places, sign, (count, direction) -> count * direction);
        int factor =
                program.map(value.second(), shift, (word, by) -> powerOfTen(Math.max(0, -(storedScale(word) + by))));
        return canonical(decimal(
                multiplied(value.first(), factor),
                program.map(
                        value.second(),
                        shift,
                        (word, by) -> scaleWord(Math.max(0, storedScale(word) + by), Math.max(0, scale(word) + by)))));
    }

    private static long quotient(long dividend, long divisor, RoundingMode mode) {
        // Many processors divide 32-bit numbers several times faster.
        long quotient =
                (dividend | divisor) >>> (Integer.SIZE - 1) == 0 ? (int) dividend / (int) divisor : dividend / divisor;
        long remainder = dividend - quotient * divisor;
        if (remainder == 0) {
            return quotient;
        }
        long sign = ((dividend ^ divisor) >> (Long.SIZE - 1)) | 1;
        long belowHalf = Math.abs(divisor) - 2 * Math.abs(remainder);
        // Negative to round away from zero, since a branch on the digits could not be predicted.
        long direction = switch (mode) {
            case UP -> -1;
            case DOWN -> 0;
            case CEILING -> -sign;
            case FLOOR -> sign;
            case HALF_UP -> belowHalf - 1;
            case HALF_DOWN -> belowHalf;
            case HALF_EVEN -> belowHalf - (quotient & 1);
            case UNNECESSARY -> throw new NotVectorizableException();
        };
        return quotient + (sign & (direction >> (Long.SIZE - 1)));
    }

    private static long product(long left, long right) {
        return checked(Math.multiplyExact(left, right));
    }

    private static long powerOfTen(long exponent) {
        NotVectorizableException.unless(exponent <= DecimalWords.MAX_DIGITS);
        return DecimalWords.powerOfTen((int) exponent);
    }

    private static long checked(long unscaled) {
        NotVectorizableException.unless(unscaled >= -MAX_UNSCALED && unscaled <= MAX_UNSCALED);
        return unscaled;
    }
}
