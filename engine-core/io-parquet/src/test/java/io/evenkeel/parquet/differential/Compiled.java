package io.evenkeel.parquet.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** A program with its loaded classes. */
record Compiled(Program program, Class<?> type, Class<?> row, Class<?> tagged) {

    /** Compiles programs in one run of the compiler. The class files go to disk, where the engine reads them. */
    static void compile(List<Program> programs, Path directory) throws IOException, URISyntaxException {
        List<JavaFileObject> sources = new ArrayList<>();
        programs.forEach(program -> sources.add(source(program.name(), program.source())));
        for (int variant = 0; variant < Model.VARIANTS; variant++) {
            sources.add(source(Model.name(variant), Model.source(variant)));
        }
        Path engine = Path.of(SerializableFunction.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> options = List.of("-proc:none", "-nowarn", "-d", directory.toString(), "-cp", engine.toString());
        StringWriter messages = new StringWriter();
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            boolean compiled = compiler.getTask(messages, files, null, options, null, sources)
                    .call();
            assertThat(compiled).as("%s", messages).isTrue();
        }
    }

    static Compiled load(Program program, ClassLoader loader) throws ClassNotFoundException {
        return new Compiled(
                program,
                loader.loadClass(program.name()),
                loader.loadClass(program.model() + "$Row"),
                loader.loadClass(program.model() + "$Tagged"));
    }

    /** Returns the class that a table is read as. The two inputs of a program are never the same table. */
    Class<?> classOf(Tables.Table table) {
        return table == program.table() && program.readsMaps() ? tagged : row;
    }

    /** A new instance of a function. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the generator declares the types
    <F> F function(List<String> names, int index) {
        try {
            return (F) type.getMethod(names.get(index)).invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(names.get(index), e);
        }
    }

    /** Applies the first function to rows, and leaves the counters as they were. */
    <R> List<R> applyUncounted(List<String> names, List<Object> rows) throws Exception {
        AtomicLongArray calls = calls();
        long[] before = IntStream.range(0, calls.length()).mapToLong(calls::get).toArray();
        Object accumulators = type.getField("accumulators").get(null);
        use(Stream.generate(() -> new LongAccumulator(0, "ignored"))
                .limit(Program.COUNTERS)
                .toArray(LongAccumulator[]::new));
        SerializableFunction<Object, R> function = function(names, 0);
        use((LongAccumulator[]) accumulators);
        List<R> results = new ArrayList<>();
        for (Object row : rows) {
            results.add(function.apply(row));
        }
        for (int i = 0; i < before.length; i++) {
            calls.set(i, before[i]);
        }
        return results;
    }

    /** Sets the accumulators that functions capture from now on. */
    void use(LongAccumulator[] accumulators) throws ReflectiveOperationException {
        type.getField("accumulators").set(null, accumulators);
    }

    /** The counters in static state. */
    AtomicLongArray calls() throws ReflectiveOperationException {
        return (AtomicLongArray) type.getField("CALLS").get(null);
    }

    private static JavaFileObject source(String name, String text) {
        return new SimpleJavaFileObject(URI.create("string:///" + name + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }
}
