package io.evenkeel.internal.format.file;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.storage.store.PendingFile;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The format in which a task sends its {@link WrittenPart} to the driver. Every job that writes files needs it, and the general
 * codecs would first generate code for four records and start Kryo, which takes a tenth of a short job. It is never stored.
 * Stateless.
 */
public final class WrittenPartSerde {
    private static final Codec<Object> STRINGS =
            CodecRegistry.forImmutable(String.class).orElseThrow();

    private WrittenPartSerde() {}

    public static byte[] serialize(WrittenPart part) {
        ByteWriter out = new ByteWriter(0);
        out.writeVarInt(part.partition().value());
        STRINGS.write(part.fileName(), out);
        out.writeVarLong(part.records());
        out.writeVarLong(part.bytes());
        out.writeVarInt(part.pending().size());
        for (PendingFile file : part.pending()) {
            STRINGS.write(file.place().toString(), out);
            out.writeVarLong(file.bytes());
            STRINGS.write(file.ticket(), out);
        }
        out.writeVarInt(part.partitionTypes().byColumn().size());
        part.partitionTypes().byColumn().forEach((column, type) -> {
            STRINGS.write(column, out);
            STRINGS.write(type.name(), out);
        });
        return out.toByteArray();
    }

    public static WrittenPart deserialize(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return new WrittenPart(
                new PartitionIndex(in.readVarInt()),
                readString(in),
                in.readVarLong(),
                in.readVarLong(),
                readPending(in),
                readTypes(in));
    }

    private static List<PendingFile> readPending(ByteReader in) {
        List<PendingFile> files = new ArrayList<>();
        for (int left = in.readVarInt(); left > 0; left--) {
            files.add(new PendingFile(URI.create(readString(in)), in.readVarLong(), readString(in)));
        }
        return files;
    }

    private static PartitionTypes readTypes(ByteReader in) {
        Map<String, ScalarType> types = new HashMap<>();
        for (int left = in.readVarInt(); left > 0; left--) {
            types.put(readString(in), ScalarType.valueOf(readString(in)));
        }
        return new PartitionTypes(types);
    }

    private static String readString(ByteReader in) {
        return (String) STRINGS.read(in);
    }
}
