package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.lambda.ComponentSelection;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import org.objectweb.asm.Type;

/**
 * The identity function on records or beans, which declares that only some components are read downstream. A columnar
 * source can leave the others null or 0. Immutable.
 *
 * @param record the internal name of the record class
 * @param read the components that are read
 */
public record PrunedComponents(String record, BitSet read)
        implements SerializableFunction<Object, Object>, ComponentSelection, Shareable {

    /** Copies the set. */
    public PrunedComponents {
        read = (BitSet) read.clone();
    }

    @Override
    public BitSet read() {
        return (BitSet) read.clone();
    }

    @Override
    public Object apply(Object row) {
        return row;
    }

    /** Returns a record with its unread components cleared, or any other row as it is. Too slow for many rows. */
    public Object emptied(Object row) {
        if (!isOf(row.getClass())) {
            return row;
        }
        RecordLoops loops = RecordLoops.of(RowForm.Struct.of(RecordShape.of(row.getClass())));
        Class<?>[] types = loops.form().types();
        Vector[] columns = new Vector[types.length];
        read.stream().forEach(i -> {
            Object value = loops.shape().components().get(i).valueOf(row);
            columns[i] = new Vector();
            if (value != null && types[i].isPrimitive()) {
                columns[i].fill(PrimitiveKind.of(types[i]).word(value));
            } else if (value != null) {
                columns[i].use(Dictionary.flat(null, 1, 0));
                columns[i].fill(columns[i].dictionary().addObject(value));
            }
        });
        return loops.assembler(read).make(columns, 0);
    }

    @Override
    public boolean isOf(Class<?> type) {
        return record.equals(Type.getInternalName(type));
    }

    /** Returns whether it reads all that another one reads. */
    public boolean covers(PrunedComponents other) {
        BitSet missing = other.read();
        missing.andNot(read);
        return record.equals(other.record) && missing.isEmpty();
    }
}
