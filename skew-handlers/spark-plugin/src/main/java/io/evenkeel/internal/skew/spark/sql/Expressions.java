package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.catalyst.expressions.Alias;
import org.apache.spark.sql.catalyst.expressions.Ascending$;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.AttributeReference;
import org.apache.spark.sql.catalyst.expressions.BoundReference;
import org.apache.spark.sql.catalyst.expressions.Cast;
import org.apache.spark.sql.catalyst.expressions.ExprId;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.NullsFirst$;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.optimizer.NormalizeNaNAndZero;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.IntegralType;
import scala.Option;

/** Reads and builds Catalyst expressions. Stateless. */
final class Expressions {

    private Expressions() {}

    static List<Expression> children(Expression expression) {
        return Reflection.list(expression, "children", Expression.class);
    }

    /** Returns an expression and all its descendants. */
    static Stream<Expression> nodes(Expression expression) {
        return Stream.concat(
                Stream.of(expression), children(expression).stream().flatMap(Expressions::nodes));
    }

    /** Replaces the topmost descendants for which a function returns another object. */
    @SuppressWarnings("ReferenceEquality") // the function returns its argument if it replaces nothing
    static Expression replace(Expression expression, UnaryOperator<Expression> replacement) {
        Expression replaced = replacement.apply(expression);
        return replaced != expression ? replaced : expression.mapChildren(child -> replace(child, replacement));
    }

    static boolean same(List<? extends Expression> first, List<? extends Expression> second) {
        return first.size() == second.size()
                && IntStream.range(0, first.size()).allMatch(i -> first.get(i).semanticEquals(second.get(i)));
    }

    static Alias alias(Expression value) {
        return Reflection.create(Alias.class, value, "skew");
    }

    static Attribute attribute(DataType type) {
        return Reflection.create(AttributeReference.class, "skew", type);
    }

    static SortOrder ascending(Expression value) {
        return Reflection.create(SortOrder.class, value, Ascending$.MODULE$, NullsFirst$.MODULE$, List.of());
    }

    static Expression cast(Expression value, DataType type) {
        return Reflection.create(Cast.class, value, type, Option.apply("UTC"));
    }

    /** Returns an expression that reads its attributes from rows with the given columns. */
    static Expression bound(Expression expression, List<Attribute> columns) {
        List<ExprId> ids = columns.stream().map(Attribute::exprId).toList();
        return replace(
                expression,
                part -> part instanceof Attribute column
                        ? new BoundReference(
                                Objects.checkIndex(ids.indexOf(column.exprId()), ids.size()), column.dataType(), true)
                        : part);
    }

    static UnsafeProjection projection(List<? extends Expression> bound) {
        return (UnsafeProjection) Reflection.call(Reflection.companion(UnsafeProjection.class), "create", bound);
    }

    static boolean isFloatingPoint(DataType type) {
        return type.equals(DataTypes.DoubleType) || type.equals(DataTypes.FloatType);
    }

    /** Returns whether values of a type are equal exactly if their bytes are. Collated strings are not. */
    static boolean isBinaryComparable(DataType type) {
        return type instanceof IntegralType
                || type instanceof DecimalType
                || List.of(
                                DataTypes.StringType,
                                DataTypes.BinaryType,
                                DataTypes.BooleanType,
                                DataTypes.DateType,
                                DataTypes.TimestampType,
                                DataTypes.TimestampNTZType)
                        .contains(type);
    }

    /** Returns a key with one representation of NaN and of zero. */
    static Expression normalized(Expression key) {
        return isFloatingPoint(key.dataType()) ? new NormalizeNaNAndZero(key) : key;
    }

    /** Declines unless equal keys have equal bytes once they are {@linkplain #normalized normalized}. */
    static void requireBinaryKeys(List<Expression> keys) {
        for (Expression key : keys) {
            Declined.unless(
                    isBinaryComparable(key.dataType()) || isFloatingPoint(key.dataType()),
                    "a key has the type " + key.dataType().simpleString());
        }
    }

    static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }
}
