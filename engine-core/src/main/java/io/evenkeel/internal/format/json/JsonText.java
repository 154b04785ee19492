package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.text.TimeFormats;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Converts JSON values to table fields. Stateless. */
public final class JsonText {

    private JsonText() {}

    /** Returns a string unchanged, and any other value as JSON. */
    public static String of(Object value) {
        if (value instanceof String text) {
            return text;
        }
        StringWriter written = new StringWriter();
        try (JsonGenerator json = JsonFactory.builder().build().createGenerator(ObjectWriteContext.empty(), written)) {
            new ValueWriter(TimeFormats.NONE).write(value, json);
        }
        return written.toString();
    }
}
