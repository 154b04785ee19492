package io.evenkeel.testing.promise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two releases of a small library, one after the other: which changes the check lets pass. */
class PublicApiCheckTest {

    private static final String PACKAGE = "io.evenkeel.library";
    private static final Pattern NAME = Pattern.compile("\\b(?:class|interface|record|enum) (\\w+)");

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    a method that is gone           | class T { public void a() {} }                                 | class T {}                                                          | void a()
                    a name                          | class T { public void a() {} }                                 | class T { public void b() {} }                                      | void a()
                    a return type                   | class T { public long a() { return 1; } }                      | class T { public int a() { return 1; } }                            | long a()
                    a generic return type           | class T { public java.util.List<String> a() { return null; } } | class T { public java.util.List<Long> a() { return null; } }        | java.util.List<java.lang.String> a()
                    a parameter's type              | class T { public void a(long b) {} }                           | class T { public void a(Long b) {} }                                | void a(long)
                    a bound of a method's variable  | class T { public <B> void a(B b) {} }                          | class T { public <B extends Number> void a(B b) {} }                | <B> void a(B)
                    a bound of a type's variable    | class T<B> {}                                                  | class T<B extends Number> {}                                        | class <B>
                    an exception to catch           | class T { public void a() {} }                                 | class T { public void a() throws Exception {} }                     | void a()
                    an exception less to catch      | class T { public void a() throws Exception {} }                | class T { public void a() {} }                                      | void a() throws java.lang.Exception
                    a method made static            | class T { public void a() {} }                                 | class T { public static void a() {} }                               | void a()
                    a method made final             | class T { public void a() {} }                                 | class T { public final void a() {} }                                | void a()
                    a method made abstract          | abstract class T { public void a() {} }                        | abstract class T { public abstract void a(); }                      | void a()
                    a method made protected         | class T { public void a() {} }                                 | class T { protected void a() {} }                                   | void a()
                    a protected method that is gone | class T { protected void a() {} }                              | class T {}                                                          | protected void a()
                    a default method made abstract  | interface T { default void a() {} }                            | interface T { void a(); }                                           | default void a()
                    a new abstract method           | interface T { void a(); }                                      | interface T { void a(); void b(); }                                 | abstract void b()
                    a new interface to implement    | interface T { void a(); }                                      | interface T extends Runnable { void a(); }                          | extends java.lang.Runnable
                    a static method on an interface | class T { public static void a() {} }                          | class T implements U {} % interface U { static void a() {} }          | static void a()
                    a constructor                   | class T { public T() {} }                                      | class T { public T(int a) {} }                                      | new()
                    a constant's value              | class T { public static final int A = 1; }                     | class T { public static final int A = 2; }                          | static final int A = 1
                    a field's type                  | class T { public int a; }                                      | class T { public long a; }                                          | int a
                    a constant of an enum           | enum T { A, B }                                                | enum T { B }                                                        | static final io.evenkeel.library.T A
                    the order of a record           | record T(int a, int b) {}                                      | record T(int b, int a) {}                                           | components (int a, int b)
                    a component more                | record T(int a) {}                                             | record T(int a, int b) { public T(int a) { this(a, 0); } }          | components (int a)
                    a record that is a class        | record T() {}                                                  | final class T {}                                                    | record
                    a supertype                     | class T implements Runnable { public void run() {} }           | class T { public void run() {} }                                    | extends java.lang.Runnable
                    a supertype's argument          | interface T extends Iterable<String> {}                        | interface T extends Iterable<Long> {}                               | extends java.lang.Iterable<java.lang.String>
                    a class made final              | class T {}                                                     | final class T {}                                                    | class
                    a class made abstract           | class T {}                                                     | abstract class T {}                                                 | class
                    a class made an interface       | abstract class T {}                                            | interface T {}                                                      | abstract class
                    an interface made sealed        | interface T {}                                                 | sealed interface T permits U {} % final class U implements T {}                 | interface
                    a type that is not public       | class T {}                                                     | class U {}                                                          | class
                    moved up, with another erasure  | class T { public String a() { return ""; } }                   | class T extends U<String> {} % class U<B> { public B a() { return null; } } | java.lang.String a()
                    """)
    void breaksPrograms(String change, String before, String after, String named) throws IOException {
        PromiseList.Difference difference = changed(before, after);

        assertThat(difference.broken()).contains(PACKAGE + ".T | " + named);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    nothing                         | class T { public void a() {} }                          | class T { public void a() {} }
                    moved up                        | class T { public void a() {} }                          | class T extends U {} % class U { public void a() {} }
                    moved up with its variable      | class T<B> { public void a(B b) {} }                    | class T<B> extends U<B> {} % class U<C> { public void a(C c) {} }
                    moved up to an interface        | class T { public void a() {} }                          | class T implements U {} % interface U { default void a() {} }
                    a static method moved up        | class T { public static void a() {} }                   | class T extends U {} % class U { public static void a() {} }
                    a supertype in between          | class T extends java.util.ArrayList<String> {}          | class T extends U<String> {} % class U<B> extends java.util.ArrayList<B> {}
                    other names of variables        | class T<B> { public <C> C a(B b) { return null; } }     | class T<D> { public <E> E a(D b) { return null; } }
                    no longer final                 | final class T { public void a() {} }                    | class T { public void a() {} }
                    implemented now                 | abstract class T { public abstract void a(); }          | abstract class T { public void a() {} }
                    implemented for all             | interface T { void a(); }                               | interface T { default void a() {} }
                    public now                      | class T { protected void a() {} }                       | class T { public void a() {} }
                    any number of arguments         | class T { public void a(int[] b) {} }                   | class T { public void a(int... b) {} }
                    an exception nobody must catch  | class T { public void a() {} }                          | class T { public void a() throws IllegalStateException {} }
                    what programs don't see         | class T { void a() {} private int b; }                  | class T { private void c() {} }
                    """)
    void breaksNoProgram(String change, String before, String after) throws IOException {
        PromiseList.Difference difference = changed(before, after);

        assertThat(difference.broken()).isEmpty();
    }

    @Test
    void namesWhatIsNew() throws IOException {
        PromiseList.Difference difference =
                changed("class T {}", "class T { public U a() { return null; } } % class U { public void b() {} }");

        assertThat(difference.broken()).isEmpty();
        assertThat(difference.added())
                .containsExactly(
                        PACKAGE + ".T | io.evenkeel.library.U a()",
                        PACKAGE + ".U | class",
                        PACKAGE + ".U | new()",
                        PACKAGE + ".U | void b()");
    }

    @Test
    void leavesOutWhatNamesInternalTypes() throws IOException {
        PromiseList list = PromiseList.of(directory, List.of(PACKAGE + ".T | new"));
        ClassLoader classes = compiled("class T { public Thread a() { return null; } public void b() {} }");

        Set<String> added = new PublicApi(list, Set.of(), Set.of(Thread.class), classes)
                .difference()
                .added();

        assertThat(added).containsExactly(PACKAGE + ".T | class", PACKAGE + ".T | new()", PACKAGE + ".T | void b()");
    }

    private PromiseList.Difference changed(String before, String after) throws IOException {
        PromiseList first = PromiseList.of(directory, List.of(PACKAGE + ".T | new"));
        PromiseList promised =
                PromiseList.of(directory, difference(first, before).added());
        return difference(promised, after);
    }

    private PromiseList.Difference difference(PromiseList list, String source) throws IOException {
        return new PublicApi(list, Set.of(), Set.of(), compiled(source)).difference();
    }

    /** Types of the library, each public. */
    private ClassLoader compiled(String source) throws IOException {
        Path classes = Files.createTempDirectory(directory, "classes");
        List<String> arguments =
                new ArrayList<>(List.of("-nowarn", "-proc:none", "-cp", classes.toString(), "-d", classes.toString()));
        for (String type : source.split("%")) {
            Matcher name = NAME.matcher(type);
            assertThat(name.find()).isTrue();
            Path file = classes.resolve(name.group(1) + ".java");
            Files.writeString(file, "package " + PACKAGE + "; public " + type.strip());
            arguments.add(file.toString());
        }
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(new String[0]));
        assertThat(status).isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()});
    }
}
