package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.PendingFile;
import java.io.Serializable;
import java.util.Collection;
import java.util.List;

/**
 * The file, or the directory of files, that a task wrote for an output. Immutable.
 *
 * @param partition which partition it holds
 * @param fileName its name in the output directory
 * @param records how many rows it holds
 * @param bytes how long it is
 * @param pending the files that the driver has to publish
 * @param partitionTypes the types of the values in its partition directories
 */
public record WrittenPart(
        PartitionIndex partition,
        String fileName,
        long records,
        long bytes,
        List<PendingFile> pending,
        PartitionTypes partitionTypes)
        implements Serializable {

    /** Copies the list. */
    public WrittenPart {
        pending = List.copyOf(pending);
    }

    /** Creates a part without partition directories. */
    public WrittenPart(PartitionIndex partition, String fileName, long records, long bytes, List<PendingFile> pending) {
        this(partition, fileName, records, bytes, pending, PartitionTypes.NONE);
    }

    /** Creates a part that is already published. */
    public WrittenPart(PartitionIndex partition, String fileName, long records, long bytes) {
        this(partition, fileName, records, bytes, List.of());
    }

    /** Returns this part as published. */
    public WrittenPart published() {
        return new WrittenPart(partition, fileName, records, bytes);
    }

    /**
     * Makes sure that the tasks wrote each partition once.
     *
     * @throws EngineException otherwise
     */
    static void requireAll(Collection<WrittenPart> parts, int partitions, FilePath output) {
        long distinct = parts.stream()
                .map(WrittenPart::partition)
                .filter(partition -> partition.value() < partitions)
                .distinct()
                .count();
        if (parts.size() != partitions || distinct != partitions) {
            throw new EngineException(
                    ErrorCode.INTERNAL,
                    "the output " + output + " has files of " + distinct + " partitions, by " + parts.size()
                            + " tasks, instead of " + partitions);
        }
    }

    /** Omits the fields that only the driver needs; run ledgers store a hash of this string. */
    @Override
    public String toString() {
        return "WrittenPart[partition=" + partition + ", fileName=" + fileName + ", records=" + records + ", bytes="
                + bytes + "]";
    }

    /** Returns the name of a partition's file: {@code part-00017}, with more digits from 100,000 on. */
    public static String fileName(PartitionIndex partition) {
        return fileName(partition, "");
    }

    /** Returns the name with an extension, such as {@code .csv}. */
    public static String fileName(PartitionIndex partition, String ending) {
        String digits = Integer.toString(partition.value());
        return "part-" + "0".repeat(Math.max(0, 5 - digits.length())) + digits + ending;
    }
}
