package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.FileTree;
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
 * A directory of the local disk. An attempt writes only under names of its own, and the driver collects the files of
 * the attempts that it has accepted. So an attempt that was presumed lost cannot replace the files of its retry.
 * Immutable.
 *
 * @param directory contains the directory of the attempts
 * @param files how files are created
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

    /**
     * Moves the file of an accepted attempt into place, or the attempt's whole directory if the task wrote partition
     * directories, which {@link OutputDirectory#commit} spreads. Does nothing if it is missing.
     */
    static void accept(Path output, String name, PendingFile pending) throws IOException {
        Path written = output.resolve(OutputDirectory.ATTEMPTS).resolve(pending.ticket());
        if (Files.exists(written)) {
            Files.move(written, output.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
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
         * Returns one entry, whose ticket names a file or directory in the directory of the attempts. A single file moves up
         * to there, because the driver may run as another user, who cannot change the attempt's own directory.
         */
        @Override
        public List<PendingFile> publish(String name) throws IOException {
            Path file = own.resolve(name);
            Path written = own;
            if (Files.exists(file)) {
                written = own.resolveSibling(own.getFileName() + ".file");
                Files.move(file, written, StandardCopyOption.ATOMIC_MOVE);
                Files.delete(own);
            } else {
                createDirectories(own);
            }
            String ticket = String.valueOf(written.getFileName());
            return List.of(new PendingFile(output.resolve(name).toUri(), OutputDirectory.bytesOf(written), ticket));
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
