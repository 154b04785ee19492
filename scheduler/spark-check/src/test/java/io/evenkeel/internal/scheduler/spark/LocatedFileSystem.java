package io.evenkeel.internal.scheduler.spark;

import java.net.URI;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.RawLocalFileSystem;

/** The local disk under the scheme {@code located}, with all blocks on one named host. Thread-safe. */
public final class LocatedFileSystem extends RawLocalFileSystem {

    static final String HOST = "data-node-7";

    /** For Hadoop. */
    public LocatedFileSystem() {}

    @Override
    public URI getUri() {
        return URI.create("located:///");
    }

    @Override
    public BlockLocation[] getFileBlockLocations(FileStatus file, long start, long length) {
        return new BlockLocation[] {
            new BlockLocation(new String[] {HOST + ":9866"}, new String[] {HOST}, 0, file.getLen())
        };
    }
}
