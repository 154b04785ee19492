package io.evenkeel.internal.parquet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.jspecify.annotations.Nullable;

/** Collects the column values of one group at a time. Confined to one thread. */
final class GroupValues extends GroupConverter {

    private final Consumer<@Nullable Object[]> taker;
    private final @Nullable Object[] absent;
    private final Converter[] converters;

    /** The elements of the repeated columns, by column index. */
    private final @Nullable List<@Nullable Object>[] repeated;

    private @Nullable Object[] values;

    /**
     * @param taker receives the values of each completed group in a new array
     */
    @SuppressWarnings({"unchecked", "rawtypes"}) // there are no arrays of generic types
    GroupValues(List<ColumnReading> columns, Consumer<@Nullable Object[]> taker) {
        this.taker = taker;
        this.absent = new @Nullable Object[columns.size()];
        this.values = absent;
        this.converters = new Converter[columns.size()];
        this.repeated = new List[columns.size()];
        for (int i = 0; i < converters.length; i++) {
            int place = i;
            absent[i] = columns.get(i).absent();
            if (columns.get(i) instanceof RepeatedReading elements) {
                repeated[i] = new ArrayList<>();
                converters[i] = elements.element().converter(value -> add(place, value));
            } else {
                converters[i] = columns.get(i).converter(value -> values[place] = value);
            }
        }
    }

    private void add(int place, @Nullable Object element) {
        List<@Nullable Object> list = repeated[place];
        if (list != null) {
            list.add(element);
        }
    }

    @Override
    public Converter getConverter(int column) {
        return converters[column];
    }

    @Override
    public void start() {
        values = absent.clone();
        for (int i = 0; i < values.length; i++) {
            if (repeated[i] != null) {
                List<@Nullable Object> list = new ArrayList<>();
                repeated[i] = list;
                values[i] = Collections.unmodifiableList(list);
            }
        }
    }

    @Override
    public void end() {
        taker.accept(values);
    }
}
