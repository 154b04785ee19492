package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.lambda.ContainerMethods.Effect;
import io.evenkeel.internal.lambda.Value.Callbacks;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Closure;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Container;
import io.evenkeel.internal.lambda.Value.FunctionArgument;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Instance;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Follows rows through the JDK's lists, queues, iterators, streams and optionals, so that a function that sorts a group
 * in a list reads only the fields that it uses. Any call that {@link ContainerMethods} does not list reads all
 * elements.
 *
 * <p>The elements of a collection are all the values that the function ever stores at its allocation site, in any order
 * of instructions. They are found as a fixed point: each pass over the function assumes those that the previous pass
 * found, and only a pass that finds no others is valid. Every call that is modelled here makes the function impure,
 * except adding to its own collection. Confined to one thread.
 */
final class ContainerCalls {
    /** Stands for the elements that are not followed, because they count as read already. */
    static final Value OTHER_ELEMENT = new Computed(OtherElement.class);

    static final Value LIST_COLLECTOR = new Computed(ListCollector.class);

    private interface OtherElement {}

    private interface ListCollector {}

    /** The collections that call no method of an element to store it. */
    private static final Set<Class<?>> SEQUENCES = Set.of(ArrayList.class, LinkedList.class, ArrayDeque.class);

    /** The methods by which the elements of an input list are followed. None of them changes it. */
    private static final Set<String> LIST_READERS =
            Set.of("iterator", "stream", "get", "getFirst", "getLast", "size", "isEmpty", "subList");

    private final Calls calls;
    private final Findings findings;
    private final Map<Object, Value> assumed;
    private final Map<Object, Value> stored;

    /** @param assumed the elements by allocation site that the previous pass found */
    ContainerCalls(Calls calls, Map<Object, Value> assumed) {
        this.calls = calls;
        this.findings = calls.findings;
        this.assumed = assumed;
        this.stored = new HashMap<>(assumed);
    }

    /** Returns the elements by allocation site, including the assumed ones. */
    Map<Object, Value> stored() {
        return stored;
    }

    /** Interprets the constructor of a collection whose elements can be followed; returns null for other classes. */
    @Nullable
    Value construct(Class<?> type, MethodType constructor, List<Value> arguments, Object site) {
        boolean isHeap = type == PriorityQueue.class && constructor.lastParameterType() == Comparator.class;
        if (!isHeap && !SEQUENCES.contains(type)) {
            return null;
        }
        Container created = new Container(type, assumed.getOrDefault(site, OTHER_ELEMENT), site);
        List<Value> others = new ArrayList<>(List.of(new Instance(type, true)));
        for (Value argument : arguments) {
            if (argument instanceof Container source && source.holdsRows()) {
                store(created, source.elements());
                others.add(Computed.UNKNOWN);
            } else {
                others.add(argument);
            }
        }
        if (isHeap) {
            pass(created.elements(), new FunctionArgument(Comparator.class, arguments.get(arguments.size() - 1)));
        }
        calls.initialize(type, constructor, others);
        return created;
    }

    /** Interprets a JDK method that handles rows in a known way; returns null for any other call. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        if (ContainerMethods.collectsToList(method)) {
            return LIST_COLLECTOR;
        }
        int receivers = ContainerMethods.callbacksOf(method);
        if (receivers >= 0) {
            return callbacks(method, arguments, receivers);
        }
        Effect effect = ContainerMethods.effectOf(method);
        Container container = effect == null ? null : container(method, arguments.get(0));
        if (effect == null || container == null) {
            return null;
        } else if (effect == Effect.STORE && container.site() != null) {
            findings.mayThrow();
        } else if (container.holdsRows() || arguments.stream().anyMatch(ContainerCalls::isFollowed)) {
            markImpure(method);
        } else {
            return null;
        }
        findings.inspect(container.elements());
        Value operand = OTHER_ELEMENT;
        for (int i = 1; i < arguments.size(); i++) {
            Class<?> type = operandType(method, i);
            if (type.isPrimitive()) {
                findings.consume(arguments.get(i));
            } else if (isFunction(type)) {
                operand = apply(container.elements(), new FunctionArgument(type, arguments.get(i)));
            } else if (type == Comparator.class) {
                pass(container.elements(), new FunctionArgument(type, arguments.get(i)));
            } else {
                operand = arguments.get(i);
            }
        }
        return result(effect, container, operand, method.getReturnType());
    }

    /** @param operand what the function argument returns for an element, or else the last other argument */
    private Value result(Effect effect, Container container, Value operand, Class<?> type) {
        return switch (effect) {
            case SUMMARY -> calls.values.compute(type, operand);
            case VIEW -> {
                findings.consume(operand);
                yield calls.values.view(type, container.elements());
            }
            case ELEMENT -> container.elements();
            case ELEMENT_OR_ARGUMENT -> calls.values.merge(container.elements(), operand);
            case MAP -> calls.values.view(type, operand);
            case STORE -> {
                store(container, operand);
                yield new Computed(type);
            }
            case STORE_ALL -> {
                store(container, operand instanceof Container source ? source.elements() : consumed(operand));
                yield new Computed(type);
            }
            case COLLECT -> {
                if (operand.equals(LIST_COLLECTOR)) {
                    yield calls.values.view(List.class, calls.values.merge(container.elements(), OTHER_ELEMENT));
                }
                pass(container.elements(), new FunctionArgument(Object.class, operand));
                yield new Computed(type);
            }
        };
    }

    /**
     * Returns the container that a value is, or null. If a part of the input is an iterable of the user's own, it has no
     * part "each", so that all of it is read.
     */
    private static @Nullable Container container(Method method, Value value) {
        if (value instanceof Input input && (method.getDeclaringClass() == Iterable.class || readsList(method))) {
            return new Container(Iterable.class, input.part(PartsRead.EACH, Object.class), null);
        }
        return value instanceof Container container ? container : null;
    }

    private static boolean readsList(Method method) {
        return (method.getDeclaringClass() == List.class || method.getDeclaringClass() == Collection.class)
                && LIST_READERS.contains(method.getName());
    }

    /** Returns whether reading only a part of a value could leave some of the input unread. */
    private static boolean isFollowed(Value value) {
        return !JdkCalls.isInert(value) && !value.reads(PartsRead.ALL).equals(PartsRead.NOTHING);
    }

    private void store(Container container, Value element) {
        findings.holds(element);
        Object site = container.site();
        boolean follows = site != null && isFollowed(element);
        if (!follows) {
            findings.consume(element);
        }
        // A list with other objects is no longer inert, even if they do not lead to the input.
        if (site != null && (follows || (findings.isPure() && !JdkCalls.isInert(element)))) {
            stored.put(site, calls.values.merge(stored.getOrDefault(site, OTHER_ELEMENT), element));
        }
    }

    private Value consumed(Value value) {
        findings.consume(value);
        return OTHER_ELEMENT;
    }

    /** Interprets a factory of comparators or collectors, whose first arguments receive the rows. */
    private @Nullable Value callbacks(Method method, List<Value> arguments, int receivers) {
        if (!Modifier.isStatic(method.getModifiers())
                && !(arguments.get(0) instanceof Callbacks)
                && !ComparatorCalls.isModel(arguments.get(0))
                && !(arguments.get(0) instanceof Closure closure && closure.type() == Comparator.class)) {
            return null; // the receiver may override the method
        }
        markImpure(method);
        arguments.forEach(findings::consume);
        List<FunctionArgument> callbacks = new ArrayList<>();
        for (int i = 0; i < receivers; i++) {
            callbacks.add(new FunctionArgument(operandType(method, i), arguments.get(i)));
        }
        return calls.values.bounded(new Callbacks(method.getReturnType(), callbacks));
    }

    /** Records that the JDK passes elements to a function, comparator or collector, and may read all that it returns. */
    private void pass(Value element, FunctionArgument callback) {
        Value function = callback.function();
        // A comparator that is null stands for the natural order.
        boolean isNotNull = function instanceof Closure
                || function instanceof Instance
                || function instanceof Captured
                || function instanceof Value.Struct;
        if (function instanceof Callbacks composed) {
            composed.callbacks().forEach(inner -> pass(element, inner));
        } else if (isFunction(callback.type()) || (callback.type() == Comparator.class && isNotNull)) {
            findings.consume(apply(element, callback));
        } else {
            findings.consume(element);
            findings.consume(function);
        }
    }

    @CanIgnoreReturnValue
    private Value apply(Value element, FunctionArgument callback) {
        Method method = MethodResolver.functionalMethod(callback.type());
        List<Value> arguments = new ArrayList<>(List.of(callback.function()));
        arguments.addAll(Collections.nCopies(method.getParameterCount(), element));
        return calls.virtual(method, arguments);
    }

    private static boolean isFunction(Class<?> type) {
        return ClassFiles.isJdk(type) && type.getPackageName().equals(Function.class.getPackageName());
    }

    /** Returns the declared type of an argument, of which the receiver is the first. */
    private static Class<?> operandType(Method method, int index) {
        int parameter = Modifier.isStatic(method.getModifiers()) ? index : index - 1;
        return parameter < 0 ? method.getDeclaringClass() : method.getParameterTypes()[parameter];
    }

    private void markImpure(Method method) {
        findings.unknown(
                "calls " + method.getDeclaringClass().getSimpleName() + '.' + method.getName(), List.of(), void.class);
    }
}
