package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.gaul.s3proxy.blobstore.S3Exceptions;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A server with the protocol of S3 on this machine, with files in memory. Whoever starts it closes it. */
final class S3Server implements AutoCloseable {

    static final String KEY = "evenkeel-test";
    static final String SECRET = "hush-hush-hush";

    private static final Pattern CHANGE = Pattern.compile("put|copy|remove|initiate|upload|complete|abort");

    private final BlobStore store;
    private final S3Proxy proxy;
    private final KillSwitch clients;
    private final AtomicInteger failingLists;

    private S3Server(BlobStore store, S3Proxy proxy, KillSwitch clients, AtomicInteger failingLists) {
        this.failingLists = failingLists;
        this.clients = clients;
        this.store = store;
        this.proxy = proxy;
    }

    static S3Server start() throws Exception {
        BlobStore store = new TransientNio2BlobStore();
        KillSwitch clients = new KillSwitch();
        AtomicInteger failingLists = new AtomicInteger();
        S3Proxy proxy = S3Proxy.builder()
                .blobStore(guarded(store, clients, failingLists))
                .endpoint(URI.create("http://127.0.0.1:0"))
                .ignoreUnknownHeaders(true) // checksums of requests that delete
                .awsAuthentication(AuthenticationType.AWS_V4, KEY, SECRET)
                .build();
        proxy.start();
        return new S3Server(store, proxy, clients, failingLists);
    }

    /** Also makes each request atomic, as it is in S3 and is not in S3Proxy's store. */
    @SuppressWarnings("ReferenceEquality") // S3Proxy copies only within a store that is equal to itself
    static BlobStore guarded(BlobStore store, KillSwitch clients, AtomicInteger failingLists) {
        InvocationHandler handler = (self, method, arguments) -> {
            if (method.getName().equals("equals")) {
                return self == arguments[0];
            }
            if (method.getName().equals("holdMultipartParts")) {
                // The store's own lock would be held across calls, and deadlock with the monitor below, which suffices.
                return InvocationHandler.invokeDefault(self, method, arguments);
            }
            receiveBodies(arguments);
            if (CHANGE.matcher(method.getName()).lookingAt() && clients.isDead()) {
                throw S3Exceptions.fromStatusCode(403);
            }
            if (method.getName().equals("list") && failingLists.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw S3Exceptions.invalidArgument("the listing is rejected");
            }
            try {
                synchronized (store) {
                    return method.invoke(store, arguments);
                }
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
            }
        };
        return (BlobStore)
                Proxy.newProxyInstance(BlobStore.class.getClassLoader(), new Class<?>[] {BlobStore.class}, handler);
    }

    /**
     * Reads the body of a request at once. A slow client then does not hold up the others, and a rejected request leaves its
     * connection ready for the next.
     */
    private static void receiveBodies(Object[] arguments) {
        for (int i = 0; arguments != null && i < arguments.length; i++) {
            if (arguments[i] instanceof InputStream body) {
                try {
                    arguments[i] = new ByteArrayInputStream(body.readAllBytes());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    /** Stores an object directly, as another writer would have. */
    void put(String bucket, String key, byte[] content) {
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(bucket)
                .key(key)
                .contentLength((long) content.length)
                .build();
        store.putBlob(request, new ByteArrayInputStream(content));
    }

    /** Returns the keys of the objects with a prefix. */
    List<String> keys(String bucket, String prefix) {
        ListObjectsV2Request request =
                ListObjectsV2Request.builder().bucket(bucket).prefix(prefix).build();
        return store.list(request).contents().stream().map(S3Object::key).toList();
    }

    /** The number of next listings that are rejected. */
    AtomicInteger failingLists() {
        return failingLists;
    }

    /** Makes requests that change something fail. */
    KillSwitch clients() {
        return clients;
    }

    /** What it keeps, past the protocol. */
    BlobStore files() {
        return store;
    }

    /** How a user says where it is and who asks; nothing looks for credentials elsewhere. */
    Map<String, String> settings(String secret) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("spark.hadoop.fs.s3a.endpoint", "http://127.0.0.1:" + proxy.getPort());
        settings.put("spark.hadoop.fs.s3a.endpoint.region", "us-east-1");
        settings.put("spark.hadoop.fs.s3a.path.style.access", "true");
        settings.put(
                "spark.hadoop.fs.s3a.aws.credentials.provider",
                "org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider");
        settings.put("spark.hadoop.fs.s3a.access.key", KEY);
        settings.put("spark.hadoop.fs.s3a.attempts.maximum", "1");
        settings.put("spark.hadoop.fs.s3a.retry.limit", "1");
        settings.put("spark.hadoop.fs.s3a.secret.key", secret);
        return settings;
    }

    /** A session of a program that has access. */
    EngineSession session(Path scratch) {
        return session(scratch, settings(SECRET));
    }

    static EngineSession session(Path scratch, Map<String, String> settings) {
        SessionBuilder builder = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.local.dirs", scratch.toString())
                .config("evenkeel.text.minSplitSize", "1k");
        settings.forEach(builder::config);
        return builder.build();
    }

    @Override
    public void close() {
        try {
            proxy.stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        store.close();
    }
}
