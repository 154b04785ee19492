package io.evenkeel.internal.scheduler.process;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.rpc.MessageInput;
import io.evenkeel.internal.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The format of metrics in messages: integers and nested records of integers, in the order of their components.
 * Stateless.
 */
final class FiguresForm {

    private FiguresForm() {}

    static void write(Record figures, MessageOutput out) throws IOException {
        for (RecordShape.Component component :
                RecordShape.of(figures.getClass()).components()) {
            Object value = Objects.requireNonNull(component.valueOf(figures));
            if (value instanceof Record more) {
                write(more, out);
            } else {
                out.writeLong((Long) value);
            }
        }
    }

    static <R extends Record> R read(Class<R> type, MessageInput in) throws IOException {
        RecordShape shape = RecordShape.of(type);
        List<Object> figures = new ArrayList<>();
        for (RecordShape.Component component : shape.components()) {
            figures.add(
                    component.type().isRecord() ? read(component.type().asSubclass(Record.class), in) : in.readLong());
        }
        try {
            return type.cast(shape.constructor().invokeWithArguments(figures));
        } catch (Throwable e) {
            throw new IOException("metrics that " + type.getSimpleName() + " rejects", e);
        }
    }
}
