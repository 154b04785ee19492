package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;

/**
 * A directory of the local disk. An attempt writes into one of its own, and its file takes its place by a rename; so does the
 * whole directory if there are directories in it, which {@link OutputDirectory#commit} spreads. Immutable.
 *
 * @param directory holds one for the attempts
 * @param files how files are made
 */
public record LocalTarget(URI directory, OutputFiles files) implements OutputTarget {

    @Override
    public AttemptOutput open(TaskContext context) {
        Path output = Path.of(directory);
        return new Attempt(
                output,
                output.resolve(OutputDirectory.ATTEMPTS)
                        .resolve(context.attempt().fileToken()),
                files);
    }

    /** The directory of an attempt. */
    private record Attempt(Path output, Path own, OutputFiles files) implements AttemptOutput {

        @Override
        public OutputStream create(String name) throws IOException {
            Path file = path(name).path();
            createDirectories(Objects.requireNonNull(file.getParent()));
            return files.create(file);
        }

        /** Creates none above the attempt's own, so an attempt that outlives its job cannot bring back what was removed. */
        private void createDirectories(Path directory) throws IOException {
            if (!Files.isDirectory(directory)) {
                if (!directory.equals(own)) {
                    createDirectories(Objects.requireNonNull(directory.getParent()));
                }
                Files.createDirectory(directory);
            }
        }

        @Override
        public LocalPath path(String name) {
            return new LocalPath(own).resolve(name);
        }

        /**
         * Replaces what a lost attempt has published. Every change to the output is a rename into or out of the directory of
         * the attempts, so none succeeds after the job has discarded that directory.
         */
        @Override
        public List<PendingFile> publish(String name) throws IOException {
            Path file = own.resolve(name);
            Path published = output.resolve(name);
            if (Files.exists(file)) {
                Files.move(file, published, StandardCopyOption.ATOMIC_MOVE);
                Files.delete(own);
            } else {
                createDirectories(own);
                if (Files.exists(published)) {
                    Path replaced = own.resolveSibling(own.getFileName() + ".replaced");
                    Files.move(published, replaced, StandardCopyOption.ATOMIC_MOVE);
                }
                Files.move(own, published, StandardCopyOption.ATOMIC_MOVE);
            }
            return List.of();
        }

        @Override
        public void remove(Throwable failure) {
            try {
                FileTree.delete(own);
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }
}
