package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ValueCopier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The state of {@code collectToList}: a list with a copy of each value. Stateless. */
public final class ValueLists {

    public static final Combiner<Object, List<Object>> COMBINER = new ObjectCombiner<>(
            value -> new ArrayList<>(Collections.singletonList(ValueCopier.copy(value))),
            (values, value) -> {
                values.add(ValueCopier.copy(value));
                return values;
            },
            (values, more) -> {
                values.addAll(more);
                return values;
            });

    private ValueLists() {}
}
