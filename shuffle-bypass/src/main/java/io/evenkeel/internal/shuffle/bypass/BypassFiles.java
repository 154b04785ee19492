package io.evenkeel.internal.shuffle.bypass;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.format.AttemptFiles;
import io.evenkeel.internal.shuffle.format.FileAppender;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import io.evenkeel.internal.shuffle.segment.SegmentSink;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The files that an attempt writes to, each created on first use: the output, and a temporary file to which the
 * reducers' chunks are appended in turn each time memory is short.
 *
 * <p>Confined to the task's thread. The files belong to the attempt's {@link AttemptFiles}.
 */
final class BypassFiles implements SegmentSink {

    private final ShuffleSpec spec;
    private final MapIndex map;
    private final ShuffleWriteContext context;
    private final AttemptFiles files;

    /** The write buffer that both files share; only one is written at a time. */
    private final byte[] buffer;

    private @Nullable ShuffleCommit output;
    private @Nullable Path path;
    private @Nullable WritableFile file;
    private @Nullable FileAppender out;

    BypassFiles(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, AttemptFiles files) {
        this.spec = spec;
        this.map = map;
        this.context = context;
        this.files = files;
        this.buffer = new byte[ShuffleCommit.bufferBytes(context.settings())];
    }

    /** Returns the map output, which its commit completes. */
    ShuffleCommit output() throws IOException {
        ShuffleCommit commit = output;
        if (commit == null) {
            commit = new ShuffleCommit(spec, map, context, files, buffer);
            output = commit;
        }
        return commit;
    }

    @Override
    public FileAppender dataFile() throws IOException {
        return output().data();
    }

    @Override
    public FileAppender begin(int reducer) throws IOException {
        FileAppender appender = out;
        if (appender == null) {
            String name = ShuffleCommit.fileName(spec, map, context) + ".segments.tmp";
            Path created = context.directories().fileFor(name);
            WritableFile opened = files.create(created);
            appender = new FileAppender(opened, buffer);
            path = created;
            file = opened;
            out = appender;
        }
        return appender;
    }

    @Override
    public void end() {}

    /** Finishes the temporary file and returns it opened for reading; null if there is none. */
    @Nullable
    ReadableFile openTemporary() throws IOException {
        if (path == null || file == null || out == null) {
            return null;
        }
        out.flush();
        files.close(file);
        return files.open(path);
    }
}
