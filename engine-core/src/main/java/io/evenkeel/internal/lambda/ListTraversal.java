package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.lambda.Value.Container;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.record.Pair;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Models a traced function that goes once through a list of its row or the parts of a string, and returns a list with
 * at most one result for each element, as SQL's {@code UNNEST} does. It understands a stream with {@code map} and
 * {@code filter}, {@code forEach}, and a loop that adds to an {@code ArrayList}. Confined to one thread.
 *
 * <p>The path is that of one element, or of an empty list. It stands for any element, because an iteration must leave
 * all variables as they were, and nothing can be computed from the fields of local objects or from the results so far.
 * Only {@link LoopCounters} are exempt, and builders, matchers and arrays within the iteration that creates them.
 *
 * <p>The class is long because loops, streams and callbacks are transitions of one state machine.
 */
@SuppressWarnings("ReferenceEquality") // identifies instructions, frames, streams and arrays
final class ListTraversal {
    /** The input is a pair of the function's argument and an element. */
    static final Input ARGUMENT = Input.ROW.part(PartsRead.KEY, Object.class);

    private static final Input ELEMENT = Input.ROW.part(PartsRead.VALUE, Object.class);

    /** If there is a list or an array, that element is paired with its position. */
    private static final Input LISTED = ELEMENT.part(PartsRead.KEY, Object.class);

    private static final Input POSITION = ELEMENT.part(PartsRead.VALUE, int.class);

    /** Stand for the one iterator, and the one list of results of a loop or a stream. */
    private static final Value ITERATOR = new Container(Iterator.class, Special.UNSET, null);

    private static final Value RESULTS = new Container(ArrayList.class, Special.UNSET, null);
    private static final Value COLLECTED = new Container(List.class, Special.UNSET, null);
    private static final Value SPLIT_LIST = new Container(List.class, Special.NULL, null);

    /** An iteration may read this many parts of a string after its first. */
    private static final int MAX_SPAN = 64;

    /** The methods of a list that may start a fold. */
    private static final Set<String> FOLDING = Set.of("iterator", "stream", "get", "contains");

    private enum State {
        UNUSED,
        STREAMING,
        BEFORE_LOOP,
        BEFORE_NEXT,
        IN_LOOP,
        IN_CALLBACK,
        DONE
    }

    private final ExecutionPath path;
    private final Traversed list;
    private State state = State.UNUSED;
    private boolean hasResults;

    /** The number of passes over the list that were left to a {@link Fold}. */
    private int folds;

    /**
     * The number of results that were added, and the index of the one that the path is about, or -1 if that is not
     * decided yet.
     */
    private int resultCount;

    private int resultIndex = -1;

    /** The list of the row, or the latest stream of it. */
    private Value source = Special.UNSET;

    /** The array that is traversed. */
    private Value split = Special.NULL;

    private LoopCounters counters = new LoopCounters();

    /** What the index is compared with if a loop or a stream goes through positions; otherwise null. */
    private @Nullable Value bound;

    /** The other operand of that test before the first iteration, and by how many the iterations are fewer than the elements. */
    private int firstIndex;

    private int span;

    /** The element as far as it has got, and what was added to the results; null for none. */
    private @Nullable Value element;

    private @Nullable Value added;

    /** The test that starts the loop, its frame, and a copy of that before the first iteration. */
    private @Nullable AbstractInsnNode header;

    private @Nullable Frame<Value> frame;
    private @Nullable Frame<Value> before;
    private boolean isAtHeader;

    ListTraversal(ExecutionPath path, Traversed list) {
        this.path = path;
        this.list = list;
    }

    /** Returns the result that {@link Traversed} describes; null if the function returned something else. */
    @Nullable
    Value outcome(Value returned) {
        if (maxResults() > 1 && Objects.requireNonNull(path.expressions).readsStrings()) {
            return null; // slower than one call if it is repeated for each result
        }
        Value result = resultForElement(returned);
        return result == null || list != Traversed.Split.STRING
                ? result
                : split == Special.NULL
                        ? split
                        : new Value.Struct(Pair.class, List.of(split, new Value.Constant(span, int.class)));
    }

    private int maxResults() {
        return list instanceof Traversed.Nothing few ? few.maxResults() : 1;
    }

    /** Returns the index of the result on this path, with a test for each one before it. */
    private int resultIndex() {
        if (resultIndex < 0) {
            resultIndex = 0;
            while (resultIndex < maxResults() - 1
                    && !path.areEqual(ELEMENT, new Value.Constant(resultIndex, int.class))) {
                resultIndex++;
            }
        }
        return resultIndex;
    }

    private @Nullable Value resultForElement(Value returned) {
        if (state == State.UNUSED && isList(returned) && !path.findings.isNullable(returned)) {
            return pair(first(returned));
        } else if (state != State.UNUSED && state != State.DONE) {
            return null;
        } else if (EmptyLists.isEmptyConstant(returned)) {
            return pair(null);
        } else if (returned instanceof Container single && single.elements() != Special.UNSET && isOfNothing()) {
            return pair(single.elements() == Special.UNREAD ? null : single.elements());
        }
        return returned.equals(RESULTS) || returned.equals(COLLECTED) ? pair(added) : null;
    }

    private static Value pair(@Nullable Value result) {
        return new Value.Struct(
                Pair.class,
                List.of(
                        new Value.Constant(result == null ? 0 : 1, int.class),
                        result == null ? Special.UNREAD : result));
    }

    /** Returns whether a value is the element of a list, or a part of it. */
    static boolean isInElement(Value value) {
        return value instanceof Input input && Collections.indexOfSubList(input.path(), LISTED.path()) == 0;
    }

    boolean isOfNothing() {
        return list instanceof Traversed.Nothing;
    }

    /** Returns whether a list of the row may be folded. The traversed one may only until the function begins to go through it. */
    boolean mayFold(Value value) {
        return list instanceof Traversed.ListPart part
                && (isList(value) ? part.earlierFolds() > 0 && state == State.UNUSED : part.foldsOthers());
    }

    private int earlierFolds() {
        return list instanceof Traversed.ListPart part ? part.earlierFolds() : 0;
    }

    boolean isInLoop() {
        return state == State.IN_LOOP;
    }

    /** Sees each instruction before it is executed. */
    void visit(AbstractInsnNode next, Frame<Value> current) {
        boolean isBoundTest = (next.getOpcode() == Opcodes.IF_ICMPGE || next.getOpcode() == Opcodes.IF_ICMPGT)
                && current.getStackSize() == 2;
        if (state == State.UNUSED && isBoundTest) {
            chooseIndex(next, current);
        }
        boolean isTest = bound != null
                ? isBoundTest
                : next instanceof MethodInsnNode call
                        && call.name.equals("hasNext")
                        && call.owner.equals("java/util/Iterator")
                        && current.getStackSize() == 1;
        if (isTest && state == State.BEFORE_LOOP) {
            counters = new LoopCounters(next, current, RESULTS);
            header = next;
            frame = current;
            before = new Frame<>(current);
        }
        Frame<Value> first = before;
        isAtHeader = isTest
                && next == header
                && current == frame
                && first != null
                && (state != State.IN_LOOP || hasAdvanced(current))
                && IntStream.range(0, first.getLocals())
                        .allMatch(i -> counters.has(i)
                                || first.getLocal(i) == Special.UNSET
                                || first.getLocal(i).equals(current.getLocal(i)));
        if (isAtHeader && bound != null) {
            skip(current.getStack(0));
            skip(current.getStack(1));
        }
    }

    /** Returns whether an iteration has added 1 to the counters, and to the index that the loop tests. */
    private boolean hasAdvanced(Frame<Value> current) {
        return counters.haveAdvanced(current, resultCount)
                && (bound == null || Offset.of(current.getStack(0)).equals(new Offset(POSITION, firstIndex + 1)));
    }

    /** Declares that a sum which cannot fail need not be computed, unless it is used again. */
    private void skip(Value sum) {
        if (sum instanceof Value.Expression expression) {
            Objects.requireNonNull(path.expressions).removeRoot(expression);
        }
    }

    /** Starts a loop if a test compares a counter with the number of elements, as in {@code i + 1 < words.length}. */
    private void chooseIndex(AbstractInsnNode test, Frame<Value> current) {
        Offset index = Offset.of(current.getStack(0));
        Offset limit = Offset.of(current.getStack(1));
        if (!(index.base() instanceof Value.Constant start) || !Offset.isSmall(start)) {
            return;
        }
        int first = start.number().intValue() + index.distance();
        int missing = first - limit.distance() - (test.getOpcode() == Opcodes.IF_ICMPGT ? 1 : 0);
        Value array = Objects.requireNonNull(path.expressions).splitOf(limit.base());
        if (new LoopCounters(test, current, RESULTS).startsAt(start)
                && (array == null
                        ? missing == 0 && isSize(limit.base())
                        : missing >= 0 && missing <= MAX_SPAN && chooseSplit(array))) {
            traversePositions(limit.base());
            bound = current.getStack(1);
            firstIndex = first;
            span = missing;
            state = State.BEFORE_LOOP;
        }
    }

    private boolean isSize(Value value) {
        return value instanceof Value.Expression call
                && call.name().equals(Value.Expression.SIZE)
                && isList(call.operands().get(0));
    }

    private void traversePositions(Value size) {
        bound = size;
        source = ((Value.Expression) size).operands().get(0);
    }

    /** Returns whether a jump with this operand is the test of that loop. */
    boolean isAtLoopBound(Value operand) {
        return operand.equals(bound) && isAtLoopTest();
    }

    private boolean isAtLoopTest() {
        return isAtHeader && (state == State.BEFORE_LOOP || state == State.IN_LOOP);
    }

    /** Answers the test of a loop. */
    boolean hasNext() {
        forgetObjects();
        element = state == State.BEFORE_LOOP ? first(source) : null;
        if (element == null) {
            counters.leave(Objects.requireNonNull(frame));
            state = State.DONE;
        } else {
            counters.enter(Objects.requireNonNull(frame), POSITION);
            state = bound == null ? State.BEFORE_NEXT : State.IN_LOOP;
        }
        return element != null;
    }

    /** Returns what an iteration loads from its array or list, unless the index is a constant; otherwise null. */
    @Nullable
    Value elementAt(Value elements, Value index) {
        if (bound == null
                || state == State.DONE
                || index instanceof Value.Constant
                || (elements != split && !isList(elements))) {
            return null;
        }
        Offset offset = Offset.of(index);
        if (!offset.base().equals(POSITION) || offset.distance() < 0 || offset.distance() > span) {
            // Splitting the string again for each part would take quadratic time.
            return path.findings.unknown("reads another element", List.of(), Object.class);
        }
        skip(index);
        Value first = path.findings.typed(LISTED);
        return offset.distance() == 0
                ? first
                : Objects.requireNonNull(path.expressions)
                        .operator(
                                Value.Expression.LATER_PART,
                                String.class,
                                first,
                                new Value.Constant(offset.distance(), int.class));
    }

    private @Nullable Value next() {
        if (state != State.BEFORE_NEXT) {
            return null;
        }
        state = State.IN_LOOP;
        return element;
    }

    /** Makes the first array of a split the one that is traversed, and returns whether this is it. */
    private boolean chooseSplit(Value array) {
        if (!(list instanceof Traversed.Split) || split != Special.NULL || !(array instanceof Value.Expression)) {
            return false;
        }
        split = array;
        if (list == Traversed.Split.ELEMENTS) {
            Objects.requireNonNull(path.expressions).clearRoots();
        }
        return true;
    }

    /** Returns the list of results if that is what a constructor creates; otherwise null. */
    @Nullable
    Value construct(Class<?> type, List<Value> arguments) {
        boolean isEmpty = arguments.stream()
                .allMatch(capacity -> capacity instanceof Value.Expression size
                        && (size.name().equals(Value.Expression.SIZE)
                                || size.name().equals(Value.Expression.SPLIT_COUNT)));
        if (type != ArrayList.class || !isEmpty || hasResults || state != State.UNUSED) {
            return null;
        }
        hasResults = true;
        return RESULTS;
    }

    /** Returns the result of a call that is a part of the traversal; otherwise null. */
    @Nullable
    Value call(Calls calls, Method method, List<Value> arguments) {
        String name = method.getName();
        if (!ClassFiles.isJdk(method.getDeclaringClass())) {
            return null;
        } else if (Modifier.isStatic(method.getModifiers())) {
            return ofFactory(method, arguments);
        }
        Value receiver = arguments.get(0);
        Value last = arguments.get(arguments.size() - 1);
        if (state == State.UNUSED && isList(receiver)) {
            return ofList(calls, name, receiver, last);
        } else if (state == State.STREAMING && receiver == source) {
            return ofStream(calls, method, last);
        } else if (state == State.UNUSED
                && isOfNothing()
                && name.equals("stream")
                && receiver instanceof Value.OptionalOf optional) {
            element = optional.equals(Value.OptionalOf.EMPTY) ? null : optional.value();
            return newStream();
        } else if (state == State.UNUSED && name.equals("splitAsStream")) {
            Value array = Objects.requireNonNull(path.expressions).splitByPattern(arguments);
            return array != null && chooseSplit(array) ? streamOf(SPLIT_LIST) : null;
        } else if (name.equals("get") && isList(receiver)) {
            return elementAt(receiver, last);
        } else if (state == State.IN_LOOP && name.equals("size") && receiver.equals(RESULTS)) {
            return counters.resultCount(POSITION, resultCount);
        } else if (receiver.equals(ITERATOR)) {
            return ofIterator(name);
        } else if (receiver.equals(RESULTS)
                && name.equals("add")
                && arguments.size() == 2
                && resultCount < maxResults()
                && (state == State.IN_LOOP || state == State.IN_CALLBACK || isOfNothing())) {
            added = resultCount++ == resultIndex() ? last : added;
            return new Value.Constant(1, boolean.class);
        }
        return null;
    }

    private @Nullable Value ofFactory(Method method, List<Value> arguments) {
        boolean takesArray = List.of(method.getParameterTypes()).equals(List.of(Object[].class));
        return switch (ExpressionBuilder.nameOf(method)) {
            case "Collections.emptyList" -> new Value.Captured(List.of());
            case "Arrays.asList", "List.of", "Collections.singletonList" ->
                !takesArray
                        ? literalList(arguments)
                        : chooseSplit(arguments.get(0))
                                ? SPLIT_LIST
                                : literalList(Objects.requireNonNull(path.expressions)
                                        .formats
                                        .takeElements(arguments.get(0)));
            case "Arrays.stream", "Stream.of" ->
                takesArray && chooseSplit(arguments.get(0)) ? streamOf(SPLIT_LIST) : null;
            case "IntStream.range" ->
                state == State.UNUSED && LoopCounters.isZero(arguments.get(0)) && isSize(arguments.get(1))
                        ? streamOfPositions(arguments.get(1))
                        : null;
            default -> null;
        };
    }

    private Value streamOfPositions(Value size) {
        traversePositions(size);
        element = first(source) == null ? null : POSITION;
        return newStream();
    }

    /** Returns a list that has only the result of this path, or an unread one if it is too short. */
    private @Nullable Value literalList(List<Value> elements) {
        if (!isOfNothing()
                || elements.isEmpty()
                || elements.size() > maxResults()
                || elements.stream().anyMatch(path.findings::isNullable)) {
            return null;
        }
        return new Container(
                List.class, resultIndex() < elements.size() ? elements.get(resultIndex()) : Special.UNREAD, null);
    }

    private @Nullable Value ofList(Calls calls, String name, Value receiver, Value argument) {
        if (FOLDING.contains(name) && folds < earlierFolds()) {
            folds++;
            return null;
        } else if (name.equals("iterator")) {
            state = State.BEFORE_LOOP;
            source = receiver;
            return ITERATOR;
        } else if (name.equals("stream")) {
            return streamOf(receiver);
        } else if (name.equals("forEach") && argument instanceof Value.Closure) {
            element = first(receiver);
            state = State.IN_CALLBACK;
            if (element != null) {
                applyToElement(calls, Consumer.class, argument, element);
            }
            state = State.DONE;
            return new Value.Computed(void.class);
        }
        return null;
    }

    private @Nullable Value ofStream(Calls calls, Method method, Value argument) {
        String name = method.getName();
        Class<?> callback = method.getParameterCount() == 1 ? method.getParameterTypes()[0] : void.class;
        Value current = element;
        source = Special.UNSET;
        if ((name.equals("map") || name.equals("mapToObj")) && argument instanceof Value.Closure) {
            element = current == null ? null : applyToElement(calls, callback, argument, current);
            return newStream();
        } else if (name.equals("filter") && argument instanceof Value.Closure) {
            element =
                    current != null && path.holds(applyToElement(calls, callback, argument, current), sign -> sign != 0)
                            ? current
                            : null;
            return newStream();
        } else if (!hasResults
                && (name.equals("toList") || (name.equals("collect") && path.streams.isListCollector(argument)))) {
            state = State.DONE;
            added = current;
            return COLLECTED;
        }
        return null;
    }

    @CanIgnoreReturnValue
    private Value applyToElement(Calls calls, Class<?> type, Value function, Value argument) {
        forgetObjects();
        Value result = calls.apply(type, function, List.of(argument));
        forgetObjects();
        return result;
    }

    /** Called wherever an iteration begins or ends, since an object that outlived one could carry state to the next. */
    private void forgetObjects() {
        if (!isOfNothing()) {
            Objects.requireNonNull(path.expressions).forgetObjects();
        }
    }

    private @Nullable Value ofIterator(String name) {
        if (name.equals("hasNext") && isAtLoopTest()) {
            return new Value.Constant(hasNext() ? 1 : 0, boolean.class);
        }
        return name.equals("next") ? next() : null;
    }

    private Value streamOf(Value elements) {
        element = first(elements);
        return newStream();
    }

    private Value newStream() {
        state = State.STREAMING;
        source = new Container(Stream.class, Special.UNSET, null);
        return source;
    }

    @CanIgnoreReturnValue
    private boolean isList(Value value) {
        return list instanceof Traversed.ListPart part
                ? value instanceof Input && part.list().equals(path.shapeOf(value))
                : value == SPLIT_LIST;
    }

    /** Returns the element, or null if the list is empty. */
    private @Nullable Value first(Value ofRow) {
        boolean isEmpty = list instanceof Traversed.Split
                ? list == Traversed.Split.STRING || path.findings.isNullable(LISTED)
                : Objects.requireNonNull(path.expressions).isEmpty(ofRow);
        return isEmpty ? null : path.findings.typed(LISTED);
    }
}
