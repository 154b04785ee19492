package io.evenkeel.parquet.differential;

/**
 * The source of the record {@code Row} and of the types and methods that generated functions use. Variants override different
 * methods. Most programs inherit a shared variant, which saves compile time.
 */
final class Model {
    static final int VARIANTS = 6;

    static final String IMPORTS = """
            import io.evenkeel.function.*;
            import io.evenkeel.record.Groups;
            import io.evenkeel.record.Pair;
            import io.evenkeel.stats.LongAccumulator;
            import java.io.Serializable;
            import java.util.*;
            import java.util.concurrent.atomic.AtomicLongArray;
            import java.util.function.*;
            import java.util.stream.*;
            """;

    private static final String MEMBERS = """
            static final Row PIVOT = new Row(300, 7, 1.5, "s1", "t2", 3);
            static final ThreadLocal<Row[]> HELD = ThreadLocal.withInitial(() -> new Row[1]);
            static final ThreadLocal<long[]> BUFFER = ThreadLocal.withInitial(() -> new long[2]);
            static final ThreadLocal<Total> TOTAL = ThreadLocal.withInitial(Total::new);
            public interface Scored {
              default long score() { return 1; }
              default int a() { return -1; }
              default double c() { return 0; }
              default String s() { return "none"; }
              default long twice() { return hidden() * 2; }
              private long hidden() { return score(); }
              static long of(Scored s) { return s.score(); } }
            public interface Labelled<T> { T t(); }
            public record Row(int a, long b, double c, String s, String t, Integer n)
                implements Scored, Labelled<String>, Comparable<Row>, Serializable, LongSupplier {
              public int compareTo(Row o) { return Long.compare($ONE, $OTHER); }
              public long getAsLong() { return ((((a * 1000003L + b) * 1000003 + Double.hashCode(c)) * 1000003
                  + Objects.hashCode(s)) * 1000003 + Objects.hashCode(t)) * 1000003 + (n == null ? -1 : n); }
              long weight() { return $WEIGHT; }
              Row withB(long other) { return new Row(a, other, c, s, t, n); }
              $OVERRIDES }
            public record Key(long n) implements Serializable {
              public boolean equals(Object o) { return o instanceof Key k && k.n / 2 == n / 2; }
              public int hashCode() { return (int) (n / 2); } }
            public record Tag(String s, int low) implements Serializable { Tag(Row r) { this(r.s(), r.a() & 7); } }
            public record Box(Row row, long n) implements Serializable { Box(Row r) { this(r, $BOXED); } }
            public record Listed(int a, List<Object> list) implements Serializable {}
            public record Tagged(Row row, Map<String, Long> sizes, Map<String, String> tags) implements Serializable {}
            public static class Total implements Serializable {
              long sum; long count;
              Total add(long n) { sum += n; count++; return this; }
              Total merge(Total o) { sum += o.sum; count += o.count; return this; } }
            abstract static class Template<A, B> implements SerializableFunction<A, B> {
              abstract B step(A a); public B apply(A a) { return step(a); } }
            static class Options<A, B> implements Serializable { SerializableFunction<A, B> function; boolean enabled; }
            static <T extends Comparable<T>> int order(T a, T b) { return a.compareTo(b); }
            static <T> T same(T value) { return value; }
            static <A, B> B invoke(SerializableFunction<A, B> f, A a) {
              try { return f.apply(a); } catch (RuntimeException e) { throw e; } catch (Exception e) { throw new Error(e); } }
            static Row larger(Row x, Row y) { return x.getAsLong() >= y.getAsLong() ? x : y; }
            static Row result(Object key, long n) { return new Row(Objects.hashCode(key) & 1023, n, 0.25, "s2", "t3", null); }
            static long checked(long n) { if (n % 97 == 13) throw new UnsupportedOperationException(); return n; }
            """;

    private Model() {}

    static String name(int variant) {
        return "Model" + variant;
    }

    static String source(int variant) {
        return IMPORTS + "public class " + name(variant) + " {\n" + members(variant) + "}\n";
    }

    static String members(long variant) {
        ClassSource random = new ClassSource(variant);
        String overrides =
                (variant % 3 == 0 ? "" : "public long score() { return " + field(random, "this") + " % 999; }")
                        + (variant % 4 == 1 ? "public String toString() { return t + b; }" : "")
                        + (variant % 4 == 2 ? "public int hashCode() { return a; }" : "")
                        + (variant % 6 == 5 ? "public long b() { return b + (a & 1); }" : "");
        String compared = field(random, "@");
        return MEMBERS.replace("$ONE", compared.replace("@", "this"))
                .replace("$OTHER", compared.replace("@", "o"))
                .replace("$WEIGHT", field(random, "this"))
                .replace("$BOXED", field(random, "r"))
                .replace("$OVERRIDES", overrides);
    }

    private static String field(ClassSource random, String row) {
        return random.pick("@.a", "@.b", "@.b()", "(long) @.c", "@.s.length()", "@.t.hashCode()")
                .replace("@", row);
    }
}
