package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.LocalBlockFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Creates the files of an output; tests inject failures. */
@FunctionalInterface
public interface OutputFiles extends Serializable {

    /** Creates a file that must not exist yet. The caller closes it. */
    OutputStream create(Path path) throws IOException;

    /** Returns the default implementation. */
    static OutputFiles ofThisMachine() {
        return path -> Files.newOutputStream(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Returns an implementation whose files only their owner can read. */
    static OutputFiles ofTheOwner() {
        return path -> new OwnerFileStream(new LocalBlockFiles().create(path));
    }
}
