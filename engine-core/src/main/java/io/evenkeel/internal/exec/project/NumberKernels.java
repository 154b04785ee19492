package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.record.Primitives;
import java.util.List;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/** Compiles arithmetic, comparisons and conversions of {@code int}, {@code long} and {@code double}. Stateless. */
final class NumberKernels {
    private NumberKernels() {}

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression expression) {
        List<Value> operands = expression.operands();
        if (expression.name().equals(Expression.CAST)) {
            return cast(
                    compiler.program, (Column) compiler.compile(operands.get(0)), Primitives.unbox(expression.type()));
        }
        if (expression.name().equals(Expression.ORDINAL)) {
            return new Column(compiler.word(operands.get(0)), int.class);
        }
        LongBinaryOperator operation = expression.method() == null
                ? operator(expression.signature().replace("char", "int").replace("boolean", "int"))
                : method(expression.signature());
        return operation == null
                ? null
                : new Column(
                        compiler.program.map(
                                compiler.word(operands.get(0)),
                                compiler.word(operands.get(operands.size() - 1)),
                                operation),
                        expression.type());
    }

    static Column cast(VectorProgram program, Column value, Class<?> type) {
        if (value.type() == type || (type != double.class && Primitives.widens(value.type(), type))) {
            return new Column(value.number(), type);
        }
        LongBinaryOperator conversion = switch (value.type() + " to " + type) {
            case "boolean to int", "int to boolean" -> (word, unused) -> word & 1;
            case "int to char" -> (word, unused) -> (char) word;
            case "long to int" -> (word, unused) -> (int) word;
            case "int to double", "long to double" -> (word, unused) -> bits((double) word);
            case "double to int" -> (word, unused) -> (int) real(word);
            case "double to long" -> (word, unused) -> (long) real(word);
            default -> throw new NotVectorizableException();
        };
        return new Column(program.map(value.number(), value.number(), conversion), type);
    }

    private static @Nullable LongBinaryOperator operator(String signature) {
        return switch (signature) {
            case "+(int,int)" -> (left, right) -> (int) (left + right);
            case "-(int,int)" -> (left, right) -> (int) (left - right);
            case "*(int,int)" -> (left, right) -> (int) (left * right);
            case "/(int,int)" -> (left, right) -> (int) left / (int) right;
            case "%(int,int)" -> (left, right) -> (int) left % (int) right;
            case "+(long,long)" -> Long::sum;
            case "-(long,long)" -> (left, right) -> left - right;
            case "*(long,long)" -> (left, right) -> left * right;
            case "/(long,long)" -> (left, right) -> left / right;
            case "%(long,long)" -> (left, right) -> left % right;
            case "<<(int,int)" -> (left, right) -> (int) (left << (right & (Integer.SIZE - 1)));
            case ">>(int,int)" -> (left, right) -> (int) left >> right;
            case ">>>(int,int)" -> (left, right) -> (int) left >>> right;
            case "<<(long,int)" -> (left, right) -> left << right;
            case ">>(long,int)" -> (left, right) -> left >> right;
            case ">>>(long,int)" -> (left, right) -> left >>> right;
            case "&(int,int)", "&(long,long)" -> (left, right) -> left & right;
            case "|(int,int)", "|(long,long)" -> (left, right) -> left | right;
            case "^(int,int)", "^(long,long)" -> (left, right) -> left ^ right;
            case "+(double,double)" -> (left, right) -> bits(real(left) + real(right));
            case "-(double,double)" -> (left, right) -> bits(real(left) - real(right));
            case "*(double,double)" -> (left, right) -> bits(real(left) * real(right));
            case "/(double,double)" -> (left, right) -> bits(real(left) / real(right));
            case "%(double,double)" -> (left, right) -> bits(real(left) % real(right));
            case "cmpg(int,int)", "cmpg(long,long)" -> Long::compare;
            case "cmpg(double,double)" ->
                (left, right) -> real(left) < real(right) ? -1 : real(left) == real(right) ? 0 : 1;
            case "cmpl(double,double)" ->
                (left, right) -> real(left) > real(right) ? 1 : real(left) == real(right) ? 0 : -1;
            case "-(int)" -> (word, unused) -> (int) -word;
            case "-(long)" -> (word, unused) -> -word;
            case "-(double)" -> (word, unused) -> bits(-real(word));
            default -> null;
        };
    }

    private static @Nullable LongBinaryOperator method(String signature) {
        return switch (signature) {
            case "Integer.compare(int,int)", "Long.compare(long,long)" -> Long::compare;
            case "Objects.equals(Integer,Integer)",
                    "Objects.equals(Long,Long)",
                    "Integer.equals(Integer,Integer)",
                    "Long.equals(Long,Long)" -> (left, right) -> left == right ? 1 : 0;
            case "Integer.sum(int,int)" -> operator("+(int,int)");
            case "Long.sum(long,long)" -> operator("+(long,long)");
            case "Double.sum(double,double)" -> operator("+(double,double)");
            case "Math.addExact(int,int)" -> (left, right) -> Math.addExact((int) left, (int) right);
            case "Math.addExact(long,long)" -> Math::addExact;
            case "Math.toIntExact(long)" -> (word, unused) -> Math.toIntExact(word);
            case "Math.abs(int)" -> (word, unused) -> Math.abs((int) word);
            case "Math.abs(long)" -> (word, unused) -> Math.abs(word);
            case "Math.abs(double)" -> (word, unused) -> bits(Math.abs(real(word)));
            case "Math.floorDiv(int,int)" -> (left, right) -> Math.floorDiv((int) left, (int) right);
            case "Math.floorDiv(long,int)", "Math.floorDiv(long,long)" -> Math::floorDiv;
            case "Math.floorMod(int,int)", "Math.floorMod(long,int)", "Math.floorMod(long,long)" -> Math::floorMod;
            case "Math.min(double,double)", "Double.min(double,double)" ->
                (left, right) -> bits(Math.min(real(left), real(right)));
            case "Math.max(double,double)", "Double.max(double,double)" ->
                (left, right) -> bits(Math.max(real(left), real(right)));
            case "Double.doubleToRawLongBits(double)" -> (word, unused) -> word;
            case "Math.floor(double)" -> (word, unused) -> bits(Math.floor(real(word)));
            case "Math.ceil(double)" -> (word, unused) -> bits(Math.ceil(real(word)));
            case "Math.sqrt(double)" -> (word, unused) -> bits(Math.sqrt(real(word)));
            case "Math.log(double)" -> (word, unused) -> bits(Math.log(real(word)));
            case "Math.min(int,int)", "Math.min(long,long)", "Integer.min(int,int)", "Long.min(long,long)" -> Math::min;
            case "Math.max(int,int)", "Math.max(long,long)", "Integer.max(int,int)", "Long.max(long,long)" -> Math::max;
            case "Math.round(double)" -> (word, unused) -> Math.round(real(word));
            default -> null;
        };
    }

    private static double real(long word) {
        return Double.longBitsToDouble(word);
    }

    private static long bits(double number) {
        return Double.doubleToRawLongBits(number);
    }
}
