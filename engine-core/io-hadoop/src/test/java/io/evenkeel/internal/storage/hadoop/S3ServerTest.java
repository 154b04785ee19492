package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicInteger;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.gaul.s3proxy.blobstore.domain.MultipartUpload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** The test server behaves as S3 does when a client dies in the middle of a request. */
@Tag("integration")
class S3ServerTest {

    @Test
    void anIncompleteBodyStoresNothing() throws Exception {
        try (S3Server server = S3Server.start()) {
            BlobStore store = S3Server.guarded(server.files(), new KillSwitch(), new AtomicInteger());
            store.createContainer("bucket");
            PutObjectRequest file =
                    PutObjectRequest.builder().bucket("bucket").key("file").build();
            MultipartUpload upload = store.initiateMultipartUpload(CreateMultipartUploadRequest.builder()
                    .bucket("bucket")
                    .key("file")
                    .build());
            UploadPartRequest part = UploadPartRequest.builder()
                    .uploadId(upload.id())
                    .partNumber(1)
                    .build();

            assertThatThrownBy(() -> store.putBlob(file, new Disconnected()))
                    .hasRootCauseInstanceOf(EOFException.class);
            assertThatThrownBy(() -> store.uploadMultipartPart(upload, part, new Disconnected()))
                    .hasRootCauseInstanceOf(EOFException.class);

            assertThat(store.listMultipartUploads("bucket")).hasSize(1);
            assertThat(store.listMultipartUpload(upload)).isEmpty();
            assertThat(server.keys("bucket", "file")).isEmpty();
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
