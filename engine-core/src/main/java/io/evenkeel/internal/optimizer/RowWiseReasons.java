package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.project.CollapsedSteps;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.IdentityComparisons;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.plan.MergeOperator.ReduceInPlace;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.WindowOutput;
import io.evenkeel.internal.record.RowClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the operators of a plan at which processing in column batches ends, and why. Confined to one thread. */
final class RowWiseReasons {

    private final TaskFunctions inTask;

    private RowWiseReasons(List<PlanNode> nodes) {
        this.inTask = new TaskFunctions(nodes);
    }

    /** Returns one line per operator, inputs first. */
    static List<String> of(List<PlanNode> nodes) {
        return new RowWiseReasons(nodes).lines(nodes);
    }

    private List<String> lines(List<PlanNode> nodes) {
        Map<PlanNode, String> lines = new LinkedHashMap<>();
        ScannedBeans beans = new ScannedBeans(nodes, node -> false);
        ScannedBeans joined = ScannedBeans.throughBroadcastJoins(nodes);
        List<Class<?>> classes = beans.classes();
        InputShape unknown = classes.isEmpty() ? null : new BeansInColumns(classes);
        for (PlanNode node : nodes) {
            List<@Nullable InputShape> inputs = new ArrayList<>();
            for (PlanNode input : node.inputs()) {
                InputShape form = beans.formOf(input);
                inputs.add(WindowOutput.orElse(input, form != null ? form : unknown));
            }
            reason(node, inputs)
                    .filter(reason -> !isVectorized(node, joined))
                    .ifPresent(reason -> lines.put(node, node.callSite() + ": " + reason));
            removeCollapsed(
                    node,
                    lines.keySet(),
                    input ->
                            Optional.<InputShape>ofNullable(beans.formOf(input)).orElse(unknown));
        }
        return List.copyOf(lines.values());
    }

    /** Returns whether a node has one input with a known form, on which it needs no single rows. */
    private boolean isVectorized(PlanNode node, ScannedBeans forms) {
        RowForm input = node.inputs().size() == 1 ? forms.formOf(node.inputs().get(0)) : null;
        return input != null && reason(node, Collections.singletonList(input)).isEmpty();
    }

    /**
     * Removes the maps and filters up to a node from the row-wise ones if a task vectorises them, alone or together.
     */
    private void removeCollapsed(PlanNode last, Set<PlanNode> rowWise, Function<PlanNode, @Nullable InputShape> forms) {
        List<PipeNode> chain = new ArrayList<>();
        PlanNode node = last;
        while (chain.size() < CollapsedSteps.MAX_STEPS
                && node instanceof PipeNode pipe
                && (pipe.operator() instanceof MapOperator || pipe.operator() instanceof FilterOperator)) {
            chain.add(0, pipe);
            node = pipe.input();
            if (!Collections.disjoint(rowWise, chain)
                    && chain.stream()
                            .noneMatch(step -> IdentityComparisons.areIn(
                                    step.operator().rowFunction().orElseThrow()))
                    && CollapsedSteps.areVectorizable(
                            chain.stream().map(this::stepInTask).toList(), forms.apply(node))) {
                chain.forEach(rowWise::remove);
            }
            if (chain.size() == 1 && pipe.operator() instanceof FilterOperator) {
                return; // its rows fit into vectors only if its input does
            }
        }
    }

    @SuppressWarnings("unchecked") // the step is only analysed
    private RowWork.Step stepInTask(PipeNode pipe) {
        Object function = inTask.of(pipe, pipe.operator().rowFunction().orElseThrow());
        return pipe.operator() instanceof MapOperator
                ? new RowWork.Step((SerializableFunction<Object, Object>) function, null)
                : new RowWork.Step(null, (SerializablePredicate<Object>) function);
    }

    /** Rows of unknown layout, as after a shuffle, in which the beans that the plan scans are still in columns. */
    private record BeansInColumns(List<Class<?>> classes) implements InputShape {
        @Override
        public Class<?> valueType() {
            return Object.class;
        }

        @Override
        public boolean isNullable() {
            return true;
        }

        @Override
        public boolean isBean(Class<?> type) {
            return classes.contains(type);
        }

        @Override
        public InputShape part(String accessor) {
            return this;
        }

        @Override
        public List<?> keyParts() {
            return classes;
        }
    }

    private Optional<String> reason(PlanNode node, List<@Nullable InputShape> inputs) {
        if (node instanceof SourceNode source) {
            return reason(source.source());
        } else if (node instanceof ExchangeNode exchange) {
            return reason(node, new KeyedSide(exchange.key(), exchange.value()), inputs.get(0));
        } else if (node instanceof MergeNode merge && merge.operator() instanceof ReduceInPlace reduce) {
            return IntStream.range(0, reduce.sides().size())
                    .mapToObj(side -> reason(node, reduce.sides().get(side), inputs.get(side)))
                    .flatMap(Optional::stream)
                    .findFirst();
        } else if (node instanceof PipeNode pipe) {
            return reason(node, pipe.operator(), inputs.get(0));
        }
        return Optional.empty();
    }

    private Optional<String> reason(PlanNode node, KeyedSide side, @Nullable InputShape rows) {
        return reason(node, "key function", side.key(), rows)
                .or(() -> reason(node, "value function", side.value(), rows));
    }

    private static Optional<String> reason(RowSource<?> source) {
        Class<?> type = source.batchedClass().filter(RowClass::isRowClass).orElse(null);
        if (ScannedRows.layout(source).isPresent() || source.batchedClass().equals(Optional.of(String.class))) {
            return Optional.empty();
        } else if (type == null) {
            return Optional.of("the source returns objects, not columns");
        }
        return Optional.of(
                type.isRecord()
                        ? "the record " + type.getSimpleName() + " has its own constructor or accessors"
                        : "the class " + type.getSimpleName()
                                + " is not a bean whose fields can be split into columns");
    }

    private Optional<String> reason(PlanNode node, Operator<?, ?> operator, @Nullable InputShape rows) {
        if (operator instanceof MapOperator<?, ?> map) {
            return reason(node, "function", map.function(), rows);
        } else if (operator instanceof FilterOperator<?> filter) {
            return reason(node, "predicate", filter.predicate(), rows);
        }
        if (operator instanceof FlatMapOperator || operator instanceof MapMultiOperator) {
            return Optional.of(
                    "the operator takes one row at a time, unless it unnests a list of a scan, splits a string"
                            + " or returns at most four rows");
        }
        return operator instanceof NameOperator || operator.acceptsBatches()
                ? Optional.empty()
                : Optional.of("the operator takes one row at a time");
    }

    /** The form describes the input of the whole function, so that is analysed if there is one, and otherwise each part. */
    private Optional<String> reason(PlanNode node, String role, Object function, @Nullable InputShape rows) {
        return Projections.userFunctions(function).stream()
                .filter(part -> !PruneColumns.isSelection(part))
                .flatMap(part -> problem(node, part, rows == null ? part : function, rows).stream())
                .findFirst()
                .map(problem -> "the " + role + " " + problem);
    }

    private Optional<String> problem(PlanNode node, Object function, Object analysed, @Nullable InputShape rows) {
        if (function.getClass().getName().startsWith("io.evenkeel.internal.exec.")) {
            return LambdaAnalyzer.whyOpaque(analysed, rows).map(cause -> "is built in, and takes one row at a time");
        } else if (IdentityComparisons.areIn(function)) {
            return Optional.of("compares objects by identity, so its whole stage runs row by row");
        } else if (FunctionKey.of(function).isPresent()) {
            return LambdaAnalyzer.whyOpaque(analysed, rows).map(cause -> "is called for every row, since it " + cause);
        }
        Object copy = inTask.of(node, function);
        if (LambdaAnalyzer.isPureInTask(copy)) {
            return CollapsedSteps.fitsVectors(LambdaAnalyzer.analyze(copy, null).result())
                    ? Optional.empty()
                    : Optional.of("captures more than constants, and returns an object that no column can hold");
        }
        return Optional.of(
                function.getClass().isHidden() || function instanceof Record
                        ? "captures an object that may be mutable, or over " + FunctionKey.MAX_VALUES + " values"
                        : "is neither a lambda nor a record, so it may be mutable");
    }
}
