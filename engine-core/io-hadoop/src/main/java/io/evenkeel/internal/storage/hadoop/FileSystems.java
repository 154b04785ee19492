package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.UnsupportedFileSystemException;
import org.jspecify.annotations.Nullable;

/**
 * Hadoop's file systems, configured as in Spark: by {@code core-site.xml} and {@code hdfs-site.xml} on the class path
 * or in {@code HADOOP_CONF_DIR}, and by system properties that begin with {@code spark.hadoop.}, which take precedence.
 * One instance is created per store and set of settings, and closed at JVM exit. Thread-safe.
 */
final class FileSystems {

    private static final String PREFIX = "spark.hadoop.";

    /** The libraries that each scheme needs on the class path. */
    private static final Map<String, String> LIBRARIES = Map.ofEntries(
            Map.entry("s3a", "org.apache.hadoop:hadoop-aws and software.amazon.awssdk:s3"),
            Map.entry("hdfs", "org.apache.hadoop:hadoop-hdfs-client"),
            Map.entry("webhdfs", "org.apache.hadoop:hadoop-hdfs-client"),
            Map.entry("swebhdfs", "org.apache.hadoop:hadoop-hdfs-client"),
            Map.entry("viewfs", "org.apache.hadoop:hadoop-hdfs-client"),
            Map.entry("abfs", "org.apache.hadoop:hadoop-azure"),
            Map.entry("abfss", "org.apache.hadoop:hadoop-azure"),
            Map.entry("gs", "org.apache.hadoop:hadoop-gcp"));

    private static final Set<String> S3_ALIASES = Set.of("s3", "s3n");

    private final ConcurrentMap<Key, FileSystem> opened = new ConcurrentHashMap<>();
    private final ConcurrentMap<Key, Boolean> registered = new ConcurrentHashMap<>();

    /** The cache key of a file system. */
    private record Key(String scheme, @Nullable String authority, Map<String, String> settings) {}

    /** Returns whether Hadoop supports a scheme, provided that its libraries are on the class path. */
    boolean knows(String scheme) {
        return LIBRARIES.containsKey(scheme) || S3_ALIASES.contains(scheme) || isRegistered(scheme);
    }

    /**
     * Returns whether the settings name a file system, or a jar registers it as a service. Called on every path access.
     */
    private boolean isRegistered(String scheme) {
        return registered.computeIfAbsent(new Key(scheme, null, settings()), key -> {
            Configuration configuration = configuration(key.settings());
            try {
                return configuration.get("fs." + scheme + ".impl") != null
                        || FileSystem.getFileSystemClass(scheme, configuration) != null;
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** Returns the path qualified with its file system's own URI, which may have another scheme. */
    static Path path(FileSystem system, URI uri) {
        return system.makeQualified(new Path(null, null, uri.getPath()));
    }

    /** {@code s3://} and {@code s3n://} mean {@code s3a://}, unless the settings name a class for them. */
    private static URI resolveAlias(URI uri, Configuration configuration) {
        String scheme = uri.getScheme();
        return S3_ALIASES.contains(scheme) && configuration.get("fs." + scheme + ".impl") == null
                ? URI.create("s3a" + uri.toString().substring(scheme.length()))
                : uri;
    }

    /**
     * Returns the file system of a path.
     *
     * @throws EngineException naming the libraries to add to the class path
     */
    FileSystem of(FilePath path) throws IOException {
        URI uri = path.uri();
        Key key = new Key(uri.getScheme(), uri.getAuthority(), settings());
        FileSystem known = opened.get(key);
        if (known != null) {
            return known;
        }
        try {
            return opened.computeIfAbsent(key, missing -> open(uri, missing.settings()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static FileSystem open(URI named, Map<String, String> settings) {
        Configuration configuration = configuration(settings);
        URI uri = resolveAlias(named, configuration);
        // Hadoop and its dependencies use the thread's context class loader, which is the application's.
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        thread.setContextClassLoader(FileSystems.class.getClassLoader());
        try {
            KerberosLogin.enableIfConfigured(configuration);
            return FileSystem.newInstance(uri, configuration);
        } catch (UnsupportedFileSystemException | NoClassDefFoundError e) {
            throw missing(uri, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            if (e.getCause() instanceof ClassNotFoundException) {
                throw missing(uri, e);
            }
            if (e.getCause() instanceof IOException known) {
                throw new UncheckedIOException(known); // such as an unknown host
            }
            throw e;
        } finally {
            thread.setContextClassLoader(loader);
        }
    }

    private static EngineException missing(URI uri, Throwable cause) {
        String scheme = uri.getScheme();
        return new EngineException(
                ErrorCode.INVALID_CONFIGURATION,
                "for " + scheme + ":// paths "
                        + LIBRARIES.getOrDefault(scheme, "the library whose class is named in fs." + scheme + ".impl")
                        + " must be on the class path (docs/stores.md): " + cause.getMessage(),
                cause);
    }

    private static Configuration configuration(Map<String, String> settings) {
        Configuration configuration = new Configuration();
        configuration.setClassLoader(FileSystems.class.getClassLoader());
        String directory = System.getenv("HADOOP_CONF_DIR");
        if (directory != null) {
            for (String name : new String[] {"core-site.xml", "hdfs-site.xml"}) {
                java.nio.file.Path file = java.nio.file.Path.of(directory, name);
                if (Files.isRegularFile(file)) {
                    configuration.addResource(new Path(file.toUri()));
                }
            }
        }
        settings.forEach(configuration::set);
        // The default stream of Hadoop 3.5 caches by path, and returns the old content of a file that was just
        // replaced.
        configuration.setIfUnset("fs.s3a.input.stream.type", "classic");
        return configuration;
    }

    /** Returns the user's settings, keyed by their Hadoop names. */
    private static Map<String, String> settings() {
        Properties properties = System.getProperties();
        Map<String, String> settings = new TreeMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (name.startsWith(PREFIX)) {
                settings.put(name.substring(PREFIX.length()), properties.getProperty(name));
            }
        }
        return settings;
    }
}
