package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.TypeMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lays out the values that a {@link VectorizedFunction} computes for the elements of a list: single values, and records of
 * such, of optionals and of further records. Methods throw {@link NotVectorizableException} for any others. Confined to one thread.
 */
final class ResultForms {
    private int columns;

    /** @param firstColumn the number of the first column that it assigns */
    ResultForms(int firstColumn) {
        this.columns = firstColumn;
    }

    /** Returns the number of the next column. */
    int end() {
        return columns;
    }

    /** Returns the form of a declared type over the next columns. */
    RowForm ofType(Class<?> type) {
        return of(type, null, 0);
    }

    /** Returns the form of pairs, each of one of some values and the later ones. */
    static RowForm nested(List<RowForm> values) {
        RowForm rest = new RowForm.Unread();
        for (int i = values.size() - 1; i >= 0; i--) {
            rest = RowForm.Struct.pair(values.get(i), rest);
        }
        return rest;
    }

    /** Returns the form of values like an example, which also shows the classes of the components of a pair. */
    RowForm like(Object example) {
        return of(Object.class, example, 0);
    }

    private RowForm of(Class<?> declared, @Nullable Object example, int depth) {
        NotVectorizableException.unless(columns + depth <= VectorizedFunction.MAX_COLUMNS);
        // The parts of a pair are hardly ever null, and are cheaper without a flag.
        boolean isInferred = declared == Object.class && example != null;
        Class<?> type = declared == Object.class && example != null ? Primitives.unbox(example.getClass()) : declared;
        if (LogicalType.isSingleValue(type)) {
            return RowForm.ofDeclared(type, () -> columns++);
        }
        NotVectorizableException.unless(RecordLoops.of(type).isPresent());
        RecordShape shape = RecordShape.of(type);
        List<RowForm> parts = new ArrayList<>();
        for (RecordShape.Component component : shape.components()) {
            Optional<Class<?>> content = TypeMapping.contentOf(component.field());
            parts.add(
                    content.isPresent()
                            ? new RowForm.OrNull(columns++, new RowForm.OptionalOf(of(content.get(), null, depth + 1)))
                            : of(component.type(), example == null ? null : component.valueOf(example), depth + 1));
        }
        RowForm record = new RowForm.Struct(shape, parts);
        return isInferred ? record : new RowForm.OrNull(columns++, record);
    }
}
