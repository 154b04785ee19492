package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.StringMatcher;
import io.evenkeel.internal.vector.Vector;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compiles the lookups of constant keys in the {@link MapEntries} of a scan. Confined to the task's thread. */
final class MapKernels {
    private final ExpressionCompiler compiler;

    /** The register of the ids of the maps. */
    private final int maps;

    private final RowForm values;
    private final int keyColumn;

    private MapKernels(ExpressionCompiler compiler, Value map) {
        Column column = (Column) compiler.find((Value.Input) map);
        PrimitiveIterator.OfInt numbers = IntStream.iterate(0, n -> n + 1).iterator();
        this.compiler = compiler;
        this.maps = compiler.program.load(column.number());
        this.values = RowForm.ofDeclared(Objects.requireNonNull(column.mapValueType()), numbers::nextInt);
        this.keyColumn = numbers.nextInt();
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression lookup) {
        String name = lookup.name();
        if (!name.equals(Expression.ENTRY) && !name.equals(Expression.HAS_VALUE) && !name.equals(Expression.VALUE)) {
            return null;
        }
        MapKernels kernels = new MapKernels(compiler, lookup.operands().get(0));
        Value second = lookup.operands().get(1);
        if (name.equals(Expression.ENTRY)) {
            return new Column(kernels.find((String) ExpressionCompiler.literal(second)), int.class);
        }
        int entries = compiler.word(second);
        return name.equals(Expression.HAS_VALUE)
                ? new Column(kernels.hasValue(entries), int.class)
                : compiler.load(kernels.values, column -> kernels.gather(entries, column));
    }

    private ColumnRows entriesOf(Vector[] registers) {
        if (registers[maps].dictionary().listElements() instanceof MapEntries child) {
            return child.pairs().rows();
        }
        throw new NotVectorizableException();
    }

    /** Returns the register of the last position of a key in each map, or -1. */
    private int find(String key) {
        StringMatcher matcher = new StringMatcher(key, true, true);
        Vector isKey = new Vector();
        Vector own = new Vector();
        return compiler.program.add((registers, count) -> {
            ColumnRows entries = entriesOf(registers);
            Vector keys = entries.columns()[keyColumn];
            long[] matches = isKey.open(entries.size());
            if (entries.size() > 0) {
                NotVectorizableException.unless(keys.dictionary().isUtf8());
                matcher.match(keys, entries.size(), matches);
            }
            findLast(registers[maps], count, matches, own.open(count));
            return own;
        });
    }

    private static void findLast(Vector maps, int count, long[] matches, long[] into) {
        Dictionary offsets = maps.dictionary();
        long[] ids = maps.words(count);
        for (int row = 0; row < count; row++) {
            int id = (int) ids[row];
            NotVectorizableException.unless(offsets.isInChildVectors(id));
            long found = -1;
            for (int position = offsets.start(id), end = offsets.start(id + 1); position < end; position++) {
                found += (position - found) & -matches[position];
            }
            into[row] = found;
        }
    }

    private int hasValue(int entries) {
        int flag = values instanceof RowForm.OrNull nullable ? nullable.number() : ((Column) values).number();
        Vector own = new Vector();
        return compiler.program.add((registers, count) -> {
            Vector isPresent = entriesOf(registers).columns()[flag];
            long[] positions = registers[entries].words(count);
            long[] into = own.open(count);
            for (int row = 0; row < count; row++) {
                into[row] = positions[row] >= 0 && isPresent.get((int) positions[row]) != 0 ? 1 : 0;
            }
            return own;
        });
    }

    /** Returns the register of a column of the values, at entries that exist. */
    private int gather(int entries, int column) {
        Vector own = new Vector();
        return compiler.program.add(new VectorProgram.Step() {
            private int[] positions = {};

            @Override
            public Vector run(Vector[] registers, int count) {
                positions = positions.length < count ? new int[count] : positions;
                long[] words = registers[entries].words(count);
                for (int row = 0; row < count; row++) {
                    positions[row] = (int) words[row];
                }
                own.pick(entriesOf(registers).columns()[column], positions, 0, count);
                own.settle(count);
                return own;
            }
        });
    }
}
