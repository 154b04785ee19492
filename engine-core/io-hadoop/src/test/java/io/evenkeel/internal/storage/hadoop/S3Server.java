package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.gaul.s3proxy.AuthenticationType;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobApiMetadata;
import org.jclouds.ContextBuilder;
import org.jclouds.blobstore.BlobStore;
import org.jclouds.blobstore.BlobStoreContext;
import org.jclouds.blobstore.domain.Blob;
import org.jclouds.io.Payload;
import org.jclouds.io.Payloads;
import org.jclouds.rest.AuthorizationException;

/** A server with the protocol of S3 on this machine, with files in memory. Whoever starts it closes it. */
final class S3Server implements AutoCloseable {

    static final String KEY = "evenkeel-test";
    static final String SECRET = "hush-hush-hush";

    private static final Pattern CHANGE = Pattern.compile("put|copy|remove|initiate|upload|complete");

    private final BlobStoreContext context;
    private final S3Proxy proxy;
    private final KillSwitch clients;
    private final AtomicInteger failingLists;

    private S3Server(BlobStoreContext context, S3Proxy proxy, KillSwitch clients, AtomicInteger failingLists) {
        this.failingLists = failingLists;
        this.clients = clients;
        this.context = context;
        this.proxy = proxy;
    }

    static S3Server start() throws Exception {
        BlobStoreContext context = ContextBuilder.newBuilder(new TransientNio2BlobApiMetadata())
                .credentials("a", "b")
                .buildView(BlobStoreContext.class);
        KillSwitch clients = new KillSwitch();
        AtomicInteger failingLists = new AtomicInteger();
        S3Proxy proxy = S3Proxy.builder()
                .blobStore(guarded(context.getBlobStore(), clients, failingLists))
                .endpoint(URI.create("http://127.0.0.1:0"))
                .ignoreUnknownHeaders(true) // checksums of requests that delete
                .awsAuthentication(AuthenticationType.AWS_V4, KEY, SECRET)
                .build();
        proxy.start();
        return new S3Server(context, proxy, clients, failingLists);
    }

    /** Also makes each request atomic, as it is in S3 and is not in S3Proxy's store. */
    static BlobStore guarded(BlobStore store, KillSwitch clients, AtomicInteger failingLists) {
        InvocationHandler handler = (self, method, arguments) -> {
            if (startsChange(method, arguments) && clients.isDead()) {
                throw new AuthorizationException("the process is dead");
            }
            if (method.getName().equals("list") && failingLists.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new IllegalArgumentException("answered with status 400");
            }
            receiveBodies(arguments);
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
     * Reads the body of a request before the store sees it. S3 stores nothing of an incomplete body; S3Proxy's store is
     * left with a partial file, on which all later listings fail.
     */
    private static void receiveBodies(Object[] arguments) {
        for (int i = 0; arguments != null && i < arguments.length; i++) {
            if (arguments[i] instanceof Payload body) {
                arguments[i] = received(body);
            } else if (arguments[i] instanceof Blob blob) {
                blob.setPayload(received(blob.getPayload()));
            }
        }
    }

    private static Payload received(Payload body) {
        try (InputStream bytes = body.openStream()) {
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            bytes.transferTo(copy); // readAllBytes stops early: S3Proxy's stream returns -1 for a read of 0 bytes
            Payload whole = Payloads.newByteArrayPayload(copy.toByteArray());
            whole.setContentMetadata(body.getContentMetadata());
            return whole;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A request must fail as a whole: S3Proxy ends an initiation by writing a stub, and starts an abort by removing it. */
    private static boolean startsChange(Method method, Object[] arguments) {
        return CHANGE.matcher(method.getName()).lookingAt()
                && !(arguments[1] instanceof Blob blob
                        && blob.getMetadata().getName().matches("[0-9a-f-]{36}"));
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
        return context.getBlobStore();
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
        context.close();
    }
}
