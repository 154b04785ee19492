package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ContentHash;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The engine's own functions that mean more to the analysis than their bytecode shows. Stateless. */
final class EngineFunctions {

    private EngineFunctions() {}

    /** Returns the result of such a function; empty if its bytecode is to be followed. */
    static Optional<Value> apply(Object function, Value argument, Findings findings, ValueOperations values) {
        if (function instanceof PrunedParts some) {
            findings.read(argument, some.read());
            return Optional.of(Computed.UNKNOWN);
        }
        if (function instanceof SelectedParts selection) {
            return Optional.of(values.bounded(new Value.Selected(argument, selection.read())));
        }
        if (function instanceof CompleteKey) {
            if (argument instanceof Value.Struct key) {
                key.parts().forEach(findings::inspect);
            } else {
                findings.consume(argument);
            }
            findings.branches();
            return Optional.of(values.merge(argument, Special.NULL));
        }
        if (function instanceof Reflective conversion) {
            return Optional.of(RowConversionCalls.toRow(conversion, argument, findings, values));
        }
        if (function instanceof StateFunction state) {
            if (state.isTraced()
                    && findings.path != null
                    && argument instanceof Input stored
                    && findings.shapeOf(stored) != null) {
                return Optional.empty();
            }
            Optional<Value> column = state.function() instanceof ElementAt element
                    ? apply(element, argument, findings, values)
                    : Optional.empty();
            if (column.isPresent()) {
                return column;
            }
            findings.read(argument, PartsRead.ALL);
            findings.mayThrow();
            return Optional.of(new Computed(state.resultType()));
        }
        if (!(argument instanceof Input input) || findings.isNullable(input)) {
            return Optional.empty();
        }
        if (function instanceof ElementAt element) {
            Input part = input.part(PartsRead.element(element.place()), Object.class);
            return findings.shapeOf(part) == null ? Optional.empty() : Optional.of(findings.typed(part));
        }
        if (function instanceof ComponentAt component
                && component.type() == input.type()
                && (input.type().isRecord() || findings.isBean(input))) {
            Class<?> type = RecordShape.of(input.type())
                    .components()
                    .get(component.index())
                    .type();
            Input part = input.part(PartsRead.accessors(input.type()).get(component.index()), type);
            return Optional.of(values.convert(findings.typed(part), Object.class));
        }
        if (function instanceof ComponentSelection selection
                && selection.isOf(input.type())
                && (input.type().isRecord() || findings.isBean(input))) {
            List<String> accessors = PartsRead.accessors(input.type());
            List<Value> parts = new ArrayList<>();
            BitSet selected = selection.read();
            for (RecordShape.Component component : RecordShape.of(input.type()).components()) {
                parts.add(
                        selected.get(parts.size())
                                ? findings.typed(input.part(accessors.get(parts.size()), component.type()))
                                : Special.UNREAD);
            }
            return Optional.of(values.struct(input.type(), parts));
        }
        return Optional.empty();
    }

    /** Returns whether a method copies or hashes an object graph. That reads everything, and following it would use up the budget. */
    static boolean walksObjects(Method method) {
        Class<?> owner = method.getDeclaringClass();
        return (owner == ValueCopier.class || owner == ContentHash.class) && !Modifier.isStatic(method.getModifiers());
    }
}
