package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.FileFeed;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads the log in which the file sink of Spark's Structured Streaming lists its committed files. Confined to one call.
 *
 * <p>The log has a file for each batch, named by its number from 0. A file {@code N.compact} also has the entries of all earlier
 * batches. Each file has the line {@code v1}, then a JSON object per line whose {@code path} is an absolute URI. Sources: Spark's
 * {@code FileStreamSinkLog} and {@code CompactibleFileStreamLog}.
 */
final class StreamSinkLog {

    static final String NAME = "_spark_metadata";

    private static final String COMPACT = ".compact";

    private final JsonFactory factory = new JsonFactory();
    private final Set<String> paths = new LinkedHashSet<>();

    private StreamSinkLog() {}

    /** Returns the decoded paths of the committed files of an output directory, as they were when Spark wrote them. */
    static List<String> committedPaths(FilePath output) throws IOException {
        StreamSinkLog log = new StreamSinkLog();
        for (FileStatus batch : validBatches(output.resolve(NAME))) {
            log.read(batch);
        }
        return List.copyOf(log.paths);
    }

    /** Returns the latest compact file and the batches after it. */
    private static List<FileStatus> validBatches(FilePath directory) throws IOException {
        NavigableMap<Long, FileStatus> batches = new TreeMap<>();
        long first = 0;
        for (FileStatus file : directory.store().list(directory, name -> name.matches("\\d{1,18}(\\.compact)?"))) {
            String name = file.path().name();
            long batch = Long.parseLong(name.replace(COMPACT, ""));
            if (name.endsWith(COMPACT)) {
                first = Math.max(first, batch);
                batches.put(batch, file);
            } else {
                batches.putIfAbsent(batch, file);
            }
        }
        List<FileStatus> valid = new ArrayList<>();
        for (long batch = first; !batches.isEmpty() && batch <= batches.lastKey(); batch++) {
            FileStatus file = batches.get(batch);
            if (file == null) {
                throw corrupt(directory, "batch " + batch + " is missing");
            }
            valid.add(file);
        }
        return valid;
    }

    private void read(FileStatus batch) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[1 << 16];
        long number = 1;
        try (ByteFeed bytes = FileFeed.open(StoredFile.of(batch), 0)) {
            for (int read = 0; read >= 0; read = bytes.read(buffer, 0, buffer.length)) {
                int from = 0;
                for (int at = 0; at < read; at++) {
                    if (buffer[at] == '\n') {
                        line.write(buffer, from, at - from);
                        from = at + 1;
                        take(batch.path(), number++, line);
                    }
                }
                line.write(buffer, from, read - from);
            }
        }
        take(batch.path(), number, line);
    }

    private void take(FilePath file, long number, ByteArrayOutputStream bytes) {
        String line = bytes.toString(StandardCharsets.UTF_8).strip();
        bytes.reset();
        if (number == 1 && !line.equals("v1")) {
            throw corrupt(file, "it does not start with v1, the only known version");
        }
        if (number > 1 && !line.isEmpty()) {
            try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
                takeEntry(json);
            } catch (JacksonException | IllegalArgumentException e) {
                EngineException failure = corrupt(file, "line " + number + " is not a valid entry");
                failure.addSuppressed(e);
                throw failure;
            }
        }
    }

    private void takeEntry(JsonParser json) {
        String path = null;
        String action = "add";
        boolean isDirectory = false;
        boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
        while (isObject && json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            JsonToken value = json.nextToken();
            switch (name) {
                case "path" -> path = URI.create(json.getString()).getPath();
                case "action" -> action = json.getString();
                case "isDir" -> isDirectory = value == JsonToken.VALUE_TRUE;
                default -> json.skipChildren();
            }
        }
        if (path == null || !action.equals("add")) {
            throw new IllegalArgumentException("an entry needs a path and the action add");
        }
        if (!isDirectory) {
            paths.add(path);
        }
    }

    private static EngineException corrupt(FilePath path, String problem) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "the log of a Spark streaming query, " + path + ", can't be read: " + problem);
    }
}
