package io.evenkeel.internal.shuffle.hash;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.FileFamily;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import io.evenkeel.internal.shuffle.format.ShuffleFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** Data files that belong to a single attempt, whose id is part of their names. Immutable. */
final class OwnDataFiles implements DataFiles {

    private final FileFamily family;

    private OwnDataFiles(FileFamily family) {
        this.family = family;
    }

    static OwnDataFiles of(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context) throws IOException {
        String stem = ShuffleCommit.fileName(spec, map, context);
        Path directory =
                Objects.requireNonNull(context.directories().fileFor(stem).getParent(), "files must be in a directory");
        return new OwnDataFiles(new FileFamily(directory, stem));
    }

    @Override
    public FileFamily family() {
        return family;
    }

    @Override
    public Path index() {
        return ShuffleFiles.indexOf(family);
    }

    @Override
    public long start(int reducer) {
        return 0;
    }

    @Override
    public void committed(long[] lengths) {}

    @Override
    public void aborted(boolean isClean) {}
}
