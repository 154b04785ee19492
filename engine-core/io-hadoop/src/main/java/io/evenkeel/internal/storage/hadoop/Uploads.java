package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.storage.store.Backoff;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.PendingFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.BBPartHandle;
import org.apache.hadoop.fs.BBUploadHandle;
import org.apache.hadoop.fs.CommonPathCapabilities;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.MultipartUploader;
import org.apache.hadoop.fs.PartHandle;
import org.apache.hadoop.fs.Path;
import org.slf4j.LoggerFactory;

/**
 * Completes, lists and aborts multipart uploads to S3. The ticket of an upload is {@code upload.ID.PART.PART…}, with Hadoop's
 * handles in Base64. Stateless.
 */
final class Uploads {

    private static final String PREFIX = "upload.";
    private static final String S3A = "org.apache.hadoop.fs.s3a.S3AFileSystem";

    /** How often and how long to wait for another process that is completing the same upload. */
    private static final int POLLS = 4;

    private static final int POLL_MILLIS = 100;

    private Uploads() {}

    static boolean isS3(FileSystem system) {
        Class<?> type = system.getClass();
        while (type != null && !type.getName().equals(S3A)) {
            type = type.getSuperclass();
        }
        return type != null;
    }

    /**
     * Returns whether multipart uploads are used. S3A supports them unless they are disabled or it encrypts on the
     * client. In HDFS a rename is simpler.
     */
    static boolean areSupported(FileSystem system) throws IOException {
        return isS3(system)
                && system.getConf().getBoolean("fs.s3a.multipart.uploads.enabled", true)
                && system.hasPathCapability(new Path("/"), CommonPathCapabilities.FS_MULTIPART_UPLOADER);
    }

    static MultipartUploader uploader(FileSystem system, Path path) throws IOException {
        return system.createMultipartUploader(path).build();
    }

    static boolean isUpload(PendingFile file) {
        return file.ticket().startsWith(PREFIX);
    }

    static String ticket(byte[] upload, List<PartHandle> parts) {
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        StringBuilder ticket = new StringBuilder(PREFIX).append(encoder.encodeToString(upload));
        parts.forEach(part -> ticket.append('.').append(encoder.encodeToString(part.toByteArray())));
        return ticket.toString();
    }

    private static List<ByteBuffer> handles(PendingFile file) {
        return Arrays.stream(file.ticket().substring(PREFIX.length()).split("\\."))
                .map(text -> ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)))
                .toList();
    }

    /** Completes an upload, unless that has been done. */
    static void complete(FileSystem system, PendingFile file) throws IOException {
        Path path = FileSystems.path(system, file.place());
        List<ByteBuffer> handles = handles(file);
        Map<Integer, PartHandle> parts = new HashMap<>();
        for (int i = 1; i < handles.size(); i++) {
            parts.put(i, BBPartHandle.from(handles.get(i)));
        }
        try {
            StreamedFile.await(uploader(system, path).complete(BBUploadHandle.from(handles.get(0)), path, parts));
        } catch (AccessDeniedException | InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            for (int poll = 0; !RenamedFile.isPublished(system, file); poll++) {
                if (poll == POLLS) {
                    throw e;
                }
                Backoff.sleep(POLL_MILLIS);
            }
        }
    }

    /** Aborts an upload if it exists. */
    static void abort(FileSystem system, PendingFile file) throws IOException {
        Path path = FileSystems.path(system, file.place());
        try {
            StreamedFile.await(uploader(system, path)
                    .abort(BBUploadHandle.from(handles(file).get(0)), path));
        } catch (FileNotFoundException e) {
            LoggerFactory.getLogger(Uploads.class).debug("The upload to {} is already gone", path);
        }
    }

    /**
     * Returns the first page of the incomplete uploads below a directory; none if the account may not list them. Uses
     * reflection, because the result has the classes of the AWS SDK, of version 1 before Hadoop 3.4 and of version 2
     * since.
     */
    static List<PendingFile> list(FileSystem system, FilePath directory) throws IOException {
        String prefix = directory.uri().getPath().replaceFirst("/?$", "/").substring(1);
        List<PendingFile> found = new ArrayList<>();
        try {
            for (Object upload : (List<?>) system.getClass()
                    .getMethod("listMultipartUploads", String.class)
                    .invoke(system, prefix)) {
                String key = property(upload, "key", "getKey");
                byte[] id = property(upload, "uploadId", "getUploadId").getBytes(StandardCharsets.UTF_8);
                if (key.startsWith(prefix)) {
                    FilePath place = directory.resolve(key.substring(prefix.length()));
                    found.add(new PendingFile(place.uri(), 0, ticket(id, List.of())));
                }
            }
        } catch (ReflectiveOperationException e) {
            if (!(e.getCause() instanceof AccessDeniedException denied)) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
            }
            LoggerFactory.getLogger(Uploads.class)
                    .info("Incomplete uploads below {} cannot be listed: {}", directory, denied.getMessage());
        }
        return found;
    }

    private static String property(Object upload, String name, String nameInVersion1)
            throws ReflectiveOperationException {
        boolean isVersion1 = upload.getClass().getName().startsWith("com.amazonaws.");
        return String.valueOf(
                upload.getClass().getMethod(isVersion1 ? nameInVersion1 : name).invoke(upload));
    }
}
