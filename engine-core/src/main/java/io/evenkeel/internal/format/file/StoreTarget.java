package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.internal.storage.store.StorePath;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * A directory of a remote store; the driver publishes all files at the end of the job. Immutable.
 *
 * @param directory the output
 * @param mark added to file names, so that they differ from the replaced ones; may be empty
 */
record StoreTarget(URI directory, String mark) implements OutputTarget {

    @Override
    public AttemptOutput open(TaskContext context) {
        return new Attempt(new StorePath(directory), mark, new ArrayList<>());
    }

    /** The files of an attempt, in the order in which they were begun. */
    private record Attempt(StorePath output, String mark, List<NewFile> begun) implements AttemptOutput {

        @Override
        public OutputStream create(String name) throws IOException {
            NewFile file = output.store().create(output, PartNames.marked(name, mark));
            begun.add(file);
            return file;
        }

        @Override
        public FilePath path(String name) {
            return output.resolve(PartNames.marked(name, mark));
        }

        @Override
        public List<PendingFile> publish(String name) {
            return begun.stream().map(NewFile::pending).toList();
        }

        @Override
        public void remove(Throwable failure) {
            for (NewFile file : begun) {
                try {
                    file.discard();
                } catch (IOException e) {
                    failure.addSuppressed(e);
                }
            }
        }
    }
}
