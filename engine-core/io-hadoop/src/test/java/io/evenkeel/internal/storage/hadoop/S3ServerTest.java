package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicInteger;
import org.jclouds.blobstore.BlobStore;
import org.jclouds.blobstore.domain.Blob;
import org.jclouds.blobstore.domain.MultipartUpload;
import org.jclouds.blobstore.options.PutOptions;
import org.jclouds.io.Payloads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test server behaves as S3 does when a client dies in the middle of a request. */
@Tag("integration")
class S3ServerTest {

    @Test
    void anIncompleteBodyStoresNothing() throws Exception {
        try (S3Server server = S3Server.start()) {
            BlobStore store = S3Server.guarded(server.files(), new KillSwitch(), new AtomicInteger());
            store.createContainerInLocation(null, "bucket");
            Blob file = store.blobBuilder("file").payload(new Disconnected()).build();
            MultipartUpload upload = store.initiateMultipartUpload("bucket", file.getMetadata(), PutOptions.NONE);

            assertThatThrownBy(() -> store.putBlob("bucket", file)).hasRootCauseInstanceOf(EOFException.class);
            assertThatThrownBy(() ->
                            store.uploadMultipartPart(upload, 1, Payloads.newInputStreamPayload(new Disconnected())))
                    .hasRootCauseInstanceOf(EOFException.class);

            assertThat(store.listMultipartUploads("bucket")).hasSize(1);
            assertThat(store.listMultipartUpload(upload)).isEmpty();
            assertThat(store.list("bucket")).noneMatch(entry -> entry.getName().startsWith("file"));
        }
    }

    private static final class Disconnected extends InputStream {

        @Override
        public int read() throws IOException {
            throw new EOFException("the client is gone");
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return read();
        }
    }
}
