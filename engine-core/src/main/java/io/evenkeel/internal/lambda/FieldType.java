package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.record.Pair;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.function.Predicate;

/**
 * What is proven about the class of the values that a function returns. Immutable.
 *
 * @param type a class of all values other than null; never primitive
 * @param sides the types of the key and the value if the function always creates a pair; otherwise empty
 */
public record FieldType(Class<?> type, List<FieldType> sides, boolean isNullable) {

    /** Uses the bytecode analysis, or else the result type that the compiler inferred for a lambda. */
    public static FieldType of(SerializableFunction<?, ?> function) {
        if (function instanceof FunctionUse<?, ?> use) {
            return of(use.function());
        }
        FieldType analysed = of(FunctionReads.of(function).result());
        return analysed.isExact()
                ? analysed
                : SerializedLambdas.of(function)
                        .map(lambda -> MethodType.fromMethodDescriptorString(
                                lambda.getInstantiatedMethodType(),
                                function.getClass().getClassLoader()))
                        .map(method -> new FieldType(method.wrap().returnType(), List.of(), true))
                        .filter(inferred -> analysed.type.isAssignableFrom(inferred.type))
                        .orElse(analysed);
    }

    private static FieldType of(Value value) {
        return new FieldType(
                Primitives.box(value.type()),
                value instanceof Value.Struct struct && struct.type() == Pair.class
                        ? struct.parts().stream().map(FieldType::of).toList()
                        : List.of(),
                !(value instanceof Value.Struct
                        || value instanceof Value.Widened
                        || (value instanceof Value.Instance && ConstantClasses.isValue(value.type()))
                        || (value instanceof Value.Input input && input.isBoxed())));
    }

    /** Returns the type of a pair's key (0) or value (1). */
    public FieldType side(int index) {
        return sides.isEmpty() ? new FieldType(Object.class, List.of(), true) : sides.get(index);
    }

    /** Returns whether a test holds for the class, or for that of a side if the sides of a pair are known. */
    public boolean has(Predicate<Class<?>> test) {
        return sides.isEmpty() ? test.test(type) : sides.stream().anyMatch(side -> side.has(test));
    }

    /** Returns whether its values are never equal to those of another exact type. */
    public boolean isExact() {
        return ConstantClasses.isValueOrEnum(type) || type.isRecord();
    }
}
