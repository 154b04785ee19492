package io.evenkeel.internal.shuffle.format;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.storage.WritableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the files of a map output that has one data file, so that it can be read as a whole or not at all: the data
 * file is closed and gets its final name first, then the index, whose renaming is the commit. Names carry the attempt,
 * so that two attempts never touch each other's files.
 *
 * <p>Confined to the task's thread. Its files belong to the {@link AttemptFiles}: when anything fails, discarding those
 * removes it.
 */
public final class ShuffleCommit {

    private static final int FEW_REDUCERS = 1 << 16;

    /** A reducer's byte count, record count and index directory entry. */
    private static final int BYTES_PER_REDUCER = 2 * Long.BYTES + ShuffleIndex.DIRECTORY_ENTRY_BYTES;

    private final AttemptFiles files;
    private final Path dataPath;
    private final Path temporaryDataPath;
    private final WritableFile data;
    private final FileAppender dataOut;
    private final IndexCommit index;

    /**
     * Creates the files, under temporary names.
     *
     * @param dataBuffer buffer of the data file, not used elsewhere meanwhile
     */
    public ShuffleCommit(
            ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, AttemptFiles files, byte[] dataBuffer)
            throws IOException {
        this.files = files;
        String name = fileName(spec, map, context);
        dataPath = context.directories().fileFor(name + ShuffleFiles.DATA);
        temporaryDataPath = dataPath.resolveSibling(dataPath.getFileName() + ".tmp");
        data = files.create(temporaryDataPath);
        dataOut = new FileAppender(data, dataBuffer);
        index = new IndexCommit(spec, map, context, files, dataPath.resolveSibling(name + ShuffleFiles.INDEX));
    }

    /** Returns the heap bytes that it uses, excluding the caller's buffer and those per reducer. */
    public static long memoryBytes() {
        return IndexCommit.memoryBytes();
    }

    /**
     * Returns the heap bytes that it uses for this many reducers, sizes and directory of the index included. Up to
     * {@value #FEW_REDUCERS} those are not counted: they are small beside what an executor has in reserve.
     */
    public static long memoryBytes(int reducers) {
        return memoryBytes() + (reducers <= FEW_REDUCERS ? 0 : (long) BYTES_PER_REDUCER * reducers);
    }

    /**
     * Acquires the memory for the commit, plus further bytes that the writer requires.
     *
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if it is unavailable; the message names the number
     *     of reducers if that is the cause
     */
    public static void require(ShuffleSpec spec, long moreBytes, MemoryLease writer) throws IOException {
        try {
            writer.require(memoryBytes(spec.reducers()) + moreBytes);
        } catch (EngineException e) {
            if (e.code() != ErrorCode.OUT_OF_MEMORY || spec.reducers() <= FEW_REDUCERS) {
                throw e;
            }
            throw new EngineException(
                    e.code(),
                    e.getMessage() + " Of this, " + memoryBytes(spec.reducers()) + " bytes are for the index of "
                            + spec.reducers() + " reducers: fewer partitions (withPartitions, "
                            + ApplicationSettings.DEFAULT_PARALLELISM.key() + ") need less.",
                    e);
        }
    }

    /** Returns the prefix of an attempt's file names, such as {@code shuffle-2-map-17-s3.0-p17.1}. */
    public static String fileName(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context) {
        return "shuffle-" + spec.shuffle().value() + "-map-" + map.value() + "-"
                + context.attempt().fileToken();
    }

    /** Returns the appender for the reducers' data. */
    public FileAppender data() {
        return dataOut;
    }

    /** Adds the row of the next reducer; a reducer without data has an empty row. */
    public void row(IndexRow row) throws IOException {
        index.row(row);
    }

    /**
     * Makes the output readable.
     *
     * @param records how many records the writer received; must match the rows
     * @param layouts by the numbers that the rows' chunks have
     */
    public MapOutput commit(long records, List<RecordLayout> layouts) throws IOException {
        index.check(records);
        dataOut.flush();
        long length = data.position();
        files.close(data);
        files.rename(temporaryDataPath, dataPath);
        MapOutput output =
                index.commit(List.of(new DataFile(String.valueOf(dataPath.getFileName()), length)), records, layouts);
        files.release(dataPath);
        return output;
    }

    /** Returns the buffer size for a data file. */
    public static int bufferBytes(ShuffleSettings settings) {
        return Math.toIntExact(settings.fileBuffer().bytes());
    }
}
