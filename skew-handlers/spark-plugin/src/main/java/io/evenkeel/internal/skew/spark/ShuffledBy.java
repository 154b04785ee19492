package io.evenkeel.internal.skew.spark;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.plans.physical.HashPartitioning;
import org.apache.spark.sql.catalyst.plans.physical.RangePartitioning;

/**
 * Describes a shuffle's partitioning key, as the driver sends it to executors: one byte for the kind of key, followed
 * by the expression that reads it, if any. Stateless.
 */
final class ShuffledBy {

    /** No key can be hot: rows are distributed round-robin, all go to one task, or were combined map-side. */
    static final byte NOTHING = 0;

    /** Each record carries its key. */
    static final byte OBJECTS = 1;

    /** The key is computed from a row. A serialized expression follows this byte: the hash of the key columns. */
    static final byte COLUMNS = 2;

    private static final String EXPRESSIONS = "org.apache.spark.sql.catalyst.expressions.";

    /** The search depth: a function planned by a query captures the partitioning in a nested function. */
    private static final int DEPTH = 3;

    private static final long SEED = 42;

    private ShuffledBy() {}

    /**
     * Returns the description of a shuffle's key.
     *
     * @throws ReflectiveOperationException if Spark's internals are not as expected
     */
    static byte[] of(ShuffleDependency<?, ?, ?> dependency) throws ReflectiveOperationException, IOException {
        if (!dependency.serializer().getClass().getSimpleName().equals("UnsafeRowSerializer")) {
            // Python computes the partition numbers itself, so its keys are these numbers.
            boolean hasKeys = !dependency.mapSideCombine()
                    && !dependency.partitioner().getClass().getSimpleName().equals("PythonPartitioner");
            return new byte[] {hasKeys ? OBJECTS : NOTHING};
        }
        Optional<List<Object>> captured = captured(dependency.rdd());
        if (captured.isEmpty()) {
            return new byte[] {NOTHING};
        }
        List<Expression> columns = new ArrayList<>();
        for (Object column : columns(captured.get().get(0))) {
            Expression bound = bind((Expression) column, captured.get().get(1));
            if (!bound.deterministic() || !isSparksOwn(bound)) {
                return new byte[] {NOTHING};
            }
            columns.add(bound);
        }
        return columns.isEmpty() ? new byte[] {NOTHING} : message(hash(columns));
    }

    /** Returns the partitioning and input columns of a query's shuffle, as captured by its partitioning function. */
    private static Optional<List<Object>> captured(RDD<?> rdd) throws ReflectiveOperationException {
        for (Field field : rdd.getClass().getDeclaredFields()) {
            if (field.getName().equals("f")) {
                field.setAccessible(true);
                return captured(field.get(rdd), DEPTH);
            }
        }
        return Optional.empty();
    }

    private static Optional<List<Object>> captured(Object function, int depth) throws ReflectiveOperationException {
        Method replace;
        try {
            replace = function.getClass().getDeclaredMethod("writeReplace");
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
        replace.setAccessible(true);
        if (!(replace.invoke(function) instanceof SerializedLambda lambda)) {
            return Optional.empty();
        }
        Object partitioning = null;
        Object attributes = null;
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            Object argument = lambda.getCapturedArg(i);
            if (argument instanceof HashPartitioning || argument instanceof RangePartitioning) {
                partitioning = argument;
            } else if (argument instanceof scala.collection.Seq<?>) {
                attributes = argument;
            } else if (argument != null && argument.getClass().isSynthetic() && depth > 0) {
                Optional<List<Object>> within = captured(argument, depth - 1);
                if (within.isPresent()) {
                    return within;
                }
            }
        }
        return partitioning == null || attributes == null
                ? Optional.empty()
                : Optional.of(List.of(partitioning, attributes));
    }

    private static List<Object> columns(Object partitioning) throws ReflectiveOperationException {
        if (partitioning instanceof HashPartitioning) {
            return ScalaSeq.toList(call(partitioning, "expressions"));
        }
        List<Object> columns = new ArrayList<>();
        for (Object order : ScalaSeq.toList(call(partitioning, "ordering"))) {
            columns.add(call(order, "child"));
        }
        return columns;
    }

    /** Returns the expression with column names bound to ordinals. */
    private static Expression bind(Expression column, Object attributes) throws ReflectiveOperationException {
        Object places = Class.forName(EXPRESSIONS + "package$AttributeSeq", false, loader())
                .getConstructors()[0]
                .newInstance(attributes);
        for (Method method :
                Class.forName(EXPRESSIONS + "BindReferences", false, loader()).getMethods()) {
            if (method.getName().equals("bindReference") && method.getParameterCount() == 3) {
                return (Expression) method.invoke(null, column, places, false);
            }
        }
        throw new NoSuchMethodException("BindReferences.bindReference");
    }

    /** Returns whether the expression is built-in. UDFs must not get extra calls: they may count calls or be slow. */
    private static boolean isSparksOwn(Expression expression) throws ReflectiveOperationException {
        String name = expression.getClass().getName();
        if (!name.startsWith(EXPRESSIONS)
                || name.startsWith(EXPRESSIONS + "objects.")
                || name.contains("UDF")
                || name.contains("ApplyFunction")
                || name.contains("ViaReflection")) {
            return false;
        }
        for (Object child : ScalaSeq.toList(call(expression, "children"))) {
            if (!isSparksOwn((Expression) child)) {
                return false;
            }
        }
        return true;
    }

    private static Expression hash(List<Expression> columns) throws ReflectiveOperationException {
        Object children = ScalaSeq.of(columns);
        for (Constructor<?> constructor :
                Class.forName(EXPRESSIONS + "XxHash64", false, loader()).getConstructors()) {
            if (constructor.getParameterCount() == 2) {
                return (Expression) constructor.newInstance(children, SEED);
            }
        }
        throw new NoSuchMethodException("XxHash64(Seq, long)");
    }

    private static byte[] message(Expression hash) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(COLUMNS);
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(hash);
        }
        return bytes.toByteArray();
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static ClassLoader loader() {
        return Expression.class.getClassLoader();
    }
}
