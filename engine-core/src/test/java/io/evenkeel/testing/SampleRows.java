package io.evenkeel.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A generated row class, and random rows of it. Its columns are {@code c0}, {@code c1} and so
 * on. Rows are created and compared through generated code, not through the engine's description of the class.
 */
public record SampleRows(Class<Object> type, List<SampleColumn> columns) {

    /** The kinds of row classes. None of them is public, and the constructors have no parameter names. */
    public enum Kind {
        RECORD,
        /** Inherits its first half. */
        BEAN,
        FIELDS,
        /** Final fields, getters and a constructor that takes them in reverse order. */
        IMMUTABLE
    }

    /** A class to generate. */
    public record Shape(Kind kind, List<SampleColumn> columns) {}

    /** Returns a shape of each kind. */
    public static Stream<Shape> allKinds(List<SampleColumn> columns) {
        return Arrays.stream(Kind.values()).map(kind -> new Shape(kind, columns));
    }

    /** Compiles classes, and runs a test with their loader as the context class loader. */
    @SuppressWarnings("unchecked") // rows are handled as objects
    public static void with(List<Shape> shapes, Path directory, Consumer<List<SampleRows>> test) throws Exception {
        StringBuilder source = new StringBuilder("import java.math.*; import java.time.*; import java.util.*; import "
                + SampleColumn.class.getName() + ".*;\n");
        for (int i = 0; i < shapes.size(); i++) {
            source.append(source("Row" + i, shapes.get(i)));
        }
        Path file = Files.writeString(Files.createDirectories(directory).resolve("Rows.java"), source);
        String classPath = Path.of(SampleColumn.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, file.toString()))
                .isZero();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(loader);
            List<SampleRows> classes = new ArrayList<>();
            for (Shape shape : shapes) {
                classes.add(new SampleRows((Class<Object>) loader.loadClass("Row" + classes.size()), shape.columns()));
            }
            test.accept(classes);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static String source(String name, Shape shape) {
        int count = shape.columns().size();
        String getter = "public $T getC$i() { return c$i; }";
        String accessors = "private $T c$i; " + getter + " public void setC$i($T value) { c$i = value; }";
        String assigned = name + " row = new " + name + "(); ";
        String head = switch (shape.kind()) {
            case RECORD -> "record " + name + "(" + each(shape, 0, count, "$T c$i", ", ") + ") {";
            case BEAN ->
                "abstract class Base" + name + " {" + each(shape, 0, count / 2, accessors, "\n") + "}\nclass " + name
                        + " extends Base" + name + " {" + each(shape, count / 2, count, accessors, "\n");
            case FIELDS ->
                "class " + name + " { static int other; transient Thread ignored;"
                        + each(shape, 0, count, "public $T c$i;", "\n");
            case IMMUTABLE ->
                "final class " + name + " {" + each(shape, 0, count, "private final $T c$i; " + getter, "\n") + name
                        + "(" + each(shape, count, 0, "$T p$i", ", ") + ") {" + each(shape, 0, count, "c$i = p$i;", "")
                        + "}";
        };
        String create = switch (shape.kind()) {
            case RECORD -> "return new " + name + "(" + each(shape, 0, count, "($T) v[$i]", ", ") + ");";
            case BEAN -> assigned + each(shape, 0, count, "row.setC$i(($T) v[$i]);", "") + "return row;";
            case FIELDS -> assigned + each(shape, 0, count, "row.c$i = ($T) v[$i];", "") + "return row;";
            case IMMUTABLE -> "return new " + name + "(" + each(shape, count, 0, "($T) v[$i]", ", ") + ");";
        };
        return head + "\n@SuppressWarnings(\"unchecked\") static Object create(Object[] v) {" + create
                + "}\nObject[] values() { return new Object[] {"
                + each(shape, 0, count, shape.kind() == Kind.BEAN ? "getC$i()" : "c$i", ", ") + "}; }}\n";
    }

    /** Fills a template for a range of columns, backwards if it starts at the end. */
    private static String each(Shape shape, int from, int to, String template, String separator) {
        return IntStream.range(0, Math.abs(to - from))
                .map(step -> from < to ? from + step : from - 1 - step)
                .mapToObj(i ->
                        template.replace("$T", shape.columns().get(i).type()).replace("$i", "" + i))
                .collect(Collectors.joining(separator));
    }

    /** Returns random rows. */
    public List<Object> rows(Random random, int count) {
        Method create = method("create", Object[].class);
        return Stream.generate(() ->
                        columns.stream().map(column -> column.next(random)).toArray())
                .limit(count)
                .map(values -> invoke(create, null, (Object) values))
                .toList();
    }

    /** Returns the values of rows in a form that compares by content. */
    public List<List<?>> contents(List<?> rows) {
        Method values = method("values");
        return rows.stream()
                .<List<?>>map(row -> (List<?>) Objects.requireNonNull(content(invoke(values, row))))
                .toList();
    }

    /** Asserts that rows have equal values, in order. */
    public void assertEqual(String what, List<?> actual, List<?> expected) {
        List<List<?>> found = contents(actual);
        List<List<?>> wanted = contents(expected);
        assertThat(found.size())
                .as("%s, rows of %s: %s", what, columns.get(0).type(), columns.size() > 1 ? "" : wanted)
                .isEqualTo(wanted.size());
        for (int row = 0; row < wanted.size(); row++) {
            for (int i = 0; !found.get(row).equals(wanted.get(row)) && i < columns.size(); i++) {
                assertThat((Object) found.get(row).get(i))
                        .as(
                                "%s, %s, row %d, %s",
                                what, type, row, columns.get(i).type())
                        .isEqualTo(wanted.get(row).get(i));
            }
        }
    }

    private static @Nullable Object content(@Nullable Object value) {
        return value != null && value.getClass().isArray()
                ? IntStream.range(0, Array.getLength(value))
                        .mapToObj(i -> content(Array.get(value, i)))
                        .toList()
                : value;
    }

    private Method method(String name, Class<?>... parameters) {
        try {
            Method method = type.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object invoke(Method method, @Nullable Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
