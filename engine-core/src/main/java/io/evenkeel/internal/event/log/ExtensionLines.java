package io.evenkeel.internal.event.log;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.HotKey;
import io.evenkeel.internal.error.Credentials;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.storage.StoredDataset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes the events that Spark's format lacks. Their names match no class, so Spark's reader skips them.
 *
 * @param redactKeys whether keys are written as hashes
 */
record ExtensionLines(boolean redactKeys) {

    private static final String NAMES = "io.evenkeel.event.";
    private static final int MAX_KEY_CHARS = 200;
    private static final int HASH_CHARS = 16;

    static void logStart(JsonGenerator json, String version) {
        json.writeStringProperty("Event", NAMES + "LogStart");
        json.writeStringProperty("Evenkeel Version", version);
    }

    /** Adds the row at which a task failed to an exception, unless keys are redacted: the row contains its key. */
    void inputRow(JsonGenerator json, EventDetail.@Nullable Failure failure) {
        String row = failure == null ? null : failure.inputRow();
        if (row != null && !redactKeys) {
            json.writeStringProperty("Input Row", Texts.cut(row));
        }
    }

    static void writerChosen(JsonGenerator json, long millis, EngineEvent.WriterChosen chosen) {
        json.writeStringProperty("Event", NAMES + "ShuffleWriter");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("Stage ID", chosen.stage().value());
        json.writeNumberProperty("Shuffle ID", chosen.shuffle().value());
        json.writeStringProperty("Writer", Texts.cut(chosen.writer()));
        json.writeStringProperty("Reason", Texts.cut(chosen.reason()));
    }

    void hotKeys(JsonGenerator json, long millis, EngineEvent.HotKeysFound found) {
        json.writeStringProperty("Event", NAMES + "HotKeys");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("Stage ID", found.writer().value());
        json.writeNumberProperty("Shuffle ID", found.shuffle().value());
        json.writeNumberProperty("Records", found.records());
        json.writeArrayPropertyStart("Keys");
        for (HotKey key : found.keys()) {
            json.writeStartObject();
            json.writeStringProperty("Key", sample(key.sample()));
            json.writeNumberProperty("At Least", key.atLeast());
            json.writeNumberProperty("At Most", key.atMost());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void adapted(JsonGenerator json, long millis, EngineEvent.PlanAdapted adapted) {
        json.writeStringProperty("Event", NAMES + "PlanAdapted");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("Stage ID", adapted.stage().value());
        json.writeStringProperty("Rule", Texts.cut(adapted.rule()));
        json.writeStringProperty("Change", Texts.cut(adapted.change()));
        json.writeStringProperty("Reason", Texts.cut(adapted.reason()));
    }

    static void skewRemains(JsonGenerator json, long millis, EngineEvent.SkewRemains remains) {
        json.writeStringProperty("Event", NAMES + "SkewRemains");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("Stage ID", remains.stage().value());
        json.writeStringProperty("Description", Texts.cut(remains.description()));
        json.writeStringProperty("Reason", Texts.cut(remains.reason()));
    }

    static void outputLost(JsonGenerator json, long millis, EngineEvent.MapOutputLost lost) {
        json.writeStringProperty("Event", NAMES + "MapOutputLost");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("Stage ID", lost.attempt().stage().value());
        json.writeNumberProperty("Shuffle ID", lost.shuffle().value());
        json.writeNumberProperty("Map Index", lost.map().value());
        json.writeStringProperty("Reason", Texts.cut(lost.reason()));
    }

    static void stored(JsonGenerator json, long millis, StoredDataset dataset) {
        json.writeStringProperty("Event", NAMES + "DatasetStored");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("RDD ID", dataset.id().value());
        json.writeStringProperty("Name", Texts.cut(dataset.name()));
        json.writeStringProperty("Storage Level", inWordsOfSpark(dataset.level()));
        json.writeNumberProperty("Number of Partitions", dataset.partitions());
        json.writeNumberProperty("Number of Cached Partitions", dataset.storedPartitions());
        json.writeNumberProperty("Memory Size", dataset.memoryBytes());
        json.writeNumberProperty("Disk Size", dataset.diskBytes());
    }

    private static String inWordsOfSpark(StorageLevel level) {
        return (level.usesDisk() ? "Disk " : "")
                + (level.usesOffHeap() ? "Memory (off heap) " : level.usesMemory() ? "Memory " : "")
                + (level.isDeserialized() ? "Deserialized " : "Serialized ") + level.copies() + "x Replicated";
    }

    static void missing(JsonGenerator json, long millis, long events) {
        json.writeStringProperty("Event", NAMES + "EventsMissing");
        json.writeNumberProperty("Timestamp", millis);
        json.writeNumberProperty("Events", events);
    }

    private String sample(String key) {
        if (redactKeys) {
            return "sha256:" + hash(key);
        }
        String shown = Credentials.redact(key);
        return shown.length() <= MAX_KEY_CHARS ? shown : shown.substring(0, MAX_KEY_CHARS) + "…";
    }

    private static String hash(String key) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, HASH_CHARS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
