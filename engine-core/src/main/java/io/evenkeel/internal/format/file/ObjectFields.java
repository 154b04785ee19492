package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codegen.PropertyReader;
import io.evenkeel.internal.record.Property;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the properties of rows that reach a writer as objects: by reflection at first, and by generated code once there have been
 * many. Confined to the task's thread.
 */
public final class ObjectFields {
    private static final int ROWS_BY_REFLECTION = 1 << 10;

    private final List<Property> properties;
    private long rows;

    /** The reader for rows of exactly that class; null if there is none. */
    private @Nullable PropertyReader reader;

    private Class<?> type = Object.class;

    private Object row = new Object();

    /** The properties of the row, or null if they are read one by one: their getters may fail, or return a reused object. */
    private @Nullable Object @Nullable [] declared;

    public ObjectFields(List<Property> properties) {
        this.properties = properties;
    }

    /** Moves to a row. */
    public void load(Object next) {
        if (++rows == ROWS_BY_REFLECTION) {
            type = next.getClass();
            reader = PropertyReader.of(type, properties).orElse(null);
        }
        if (reader != null && next.getClass() == type) {
            declared = new Object[properties.size()];
            reader.read(next, declared);
        } else {
            declared = null;
            row = next;
        }
    }

    /** Returns what {@link Property#get} does for the property with an index. */
    public @Nullable Object get(int index) {
        Property property = properties.get(index);
        return declared == null ? property.get(row) : property.mapping().toStored(declared[index]);
    }
}
