package io.evenkeel.internal.rpc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serialises messages: the number of a format, then its bytes; 0 is Java serialisation. That deserialises only the
 * engine's own classes and plain values; a program's objects travel inside them as bytes, for code that has the
 * program's classes. Immutable.
 */
final class MessageBytes {

    /** Deeper than any message. */
    private static final int MOST_DEPTH = 100;

    private static final List<String> KNOWN = List.of("io.evenkeel.", "java.lang.", "java.util.", "org.roaringbitmap.");

    private static final int OBJECT = 0;

    private final List<MessageForm<?>> forms;
    private final Map<Class<?>, Integer> numbers = new HashMap<>();

    /** @param forms numbered from 1 in this order */
    MessageBytes(List<MessageForm<?>> forms) {
        this.forms = forms;
        for (MessageForm<?> form : forms) {
            numbers.put(form.type(), numbers.size() + 1);
        }
    }

    byte[] write(@Nullable Object message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        int form = message == null ? OBJECT : numbers.getOrDefault(message.getClass(), OBJECT);
        bytes.write(form);
        try {
            if (message == null || form == OBJECT) {
                writeObject(message, bytes);
            } else {
                write(forms.get(form - 1), message, new MessageOutput(bytes));
            }
        } catch (IOException e) {
            throw new EngineException(ErrorCode.INTERNAL, "a message can't be written: " + e, e);
        }
        return bytes.toByteArray();
    }

    private static <M> void write(MessageForm<M> form, Object message, MessageOutput out) throws IOException {
        form.write(form.type().cast(message), out);
    }

    /**
     * Reads a message.
     *
     * @throws IOException if it is malformed, or contains a forbidden class
     */
    @Nullable
    Object read(byte[] bytes, int offset) throws IOException {
        int form = offset < bytes.length ? bytes[offset] : -1;
        if (form == OBJECT) {
            return object(bytes, offset + 1);
        }
        if (form < 0 || form > forms.size()) {
            throw new IOException("not a message: it has the format " + form);
        }
        try {
            return forms.get(form - 1).read(new MessageInput(bytes, offset + 1));
        } catch (RuntimeException e) {
            throw new IOException("not a message: " + e, e);
        }
    }

    static byte[] ofObject(Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        writeObject(value, bytes);
        return bytes.toByteArray();
    }

    private static void writeObject(@Nullable Object value, OutputStream out) throws IOException {
        ObjectOutputStream objects = new ObjectOutputStream(out);
        objects.writeObject(value);
        objects.flush();
    }

    static @Nullable Object object(byte[] bytes, int offset) throws IOException {
        try (ObjectInputStream in =
                new ObjectInputStream(new ByteArrayInputStream(bytes, offset, bytes.length - offset))) {
            in.setObjectInputFilter(info -> judge(info, bytes.length));
            return in.readObject();
        } catch (ClassNotFoundException | RuntimeException e) {
            throw new IOException("not a message: " + e, e);
        }
    }

    private static ObjectInputFilter.Status judge(ObjectInputFilter.FilterInfo info, long length) {
        if (info.depth() > MOST_DEPTH || info.arrayLength() > length) {
            return ObjectInputFilter.Status.REJECTED;
        }
        Class<?> type = info.serialClass();
        while (type != null && type.isArray()) {
            type = type.getComponentType();
        }
        if (type == null || type.isPrimitive()) {
            return ObjectInputFilter.Status.ALLOWED;
        }
        String name = type.getName();
        return KNOWN.stream().anyMatch(name::startsWith) && !name.startsWith("java.lang.invoke.")
                ? ObjectInputFilter.Status.ALLOWED
                : ObjectInputFilter.Status.REJECTED;
    }
}
