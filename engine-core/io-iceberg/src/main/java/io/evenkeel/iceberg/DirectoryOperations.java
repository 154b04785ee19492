package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.iceberg.StoreFileIO;
import io.evenkeel.internal.parquet.TableStorage;
import io.evenkeel.internal.storage.store.FileStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Finds and commits the metadata of a table without a catalog: version N is {@code metadata/vN.metadata.json}. The
 * library's class for this renames the file into place, which on a local disk and in S3 can overwrite a concurrent
 * commit; this one creates it atomically. Confined to one thread.
 */
final class DirectoryOperations implements TableOperations {

    private static final Pattern VERSION = Pattern.compile("v(\\d{1,9})(\\.gz)?\\.metadata\\.json(\\.gz)?");
    private static final List<String> SUFFIXES = List.of(".metadata.json", ".gz.metadata.json", ".metadata.json.gz");
    private static final String HINT = "version-hint.text";

    private final String location;
    private final FileIO io = new StoreFileIO();
    private final @Nullable TableMetadata uncommitted;
    private @Nullable TableMetadata current;
    private int version;
    private boolean isStale = true;

    DirectoryOperations(String location) {
        this(location, null);
    }

    /** Takes the metadata of a table that is being created. */
    DirectoryOperations(String location, @Nullable TableMetadata uncommitted) {
        this.location = location;
        this.uncommitted = uncommitted;
    }

    @Override
    public @Nullable TableMetadata current() {
        return isStale ? refresh() : current;
    }

    @Override
    public @Nullable TableMetadata refresh() {
        try {
            int latest = version > 0 ? version : hint();
            if (latest == 0 || file(latest).isEmpty()) {
                latest = listedVersion();
            }
            while (file(latest + 1).isPresent()) {
                latest++;
            }
            if (latest != version) {
                current = latest == 0
                        ? null
                        : TableMetadataParser.read(io, file(latest).orElseThrow());
                version = latest;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        isStale = false;
        return current;
    }

    /** The hint may be missing, stale or partly written. */
    private int hint() {
        try (InputStream in = TableStorage.open(metadataFileLocation(HINT))) {
            return Math.max(0, Integer.parseInt(new String(in.readNBytes(16), StandardCharsets.UTF_8).strip()));
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    private int listedVersion() throws IOException {
        List<FileStatus> files = TableStorage.list(location + "/metadata", DirectoryHome::isMetadataFile);
        int latest = 0;
        for (FileStatus file : files) {
            Matcher name = VERSION.matcher(file.path().name());
            latest = name.matches() ? Math.max(latest, Integer.parseInt(name.group(1))) : latest;
        }
        // A catalog numbers its files 00001-UUID, and a failed commit may have left the highest.
        if (latest == 0 && files.stream().anyMatch(file -> file.path().name().matches("\\d{5,7}-.{36}\\..*"))) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the Iceberg table in " + location
                            + " belongs to a catalog, and only the catalog knows its current version;"
                            + " use the catalog, or read one metadata file, such as "
                            + files.get(files.size() - 1).path());
        }
        return latest;
    }

    private Optional<String> file(int number) throws IOException {
        for (String suffix : SUFFIXES) {
            String file = metadataFileLocation("v" + number + suffix);
            if (TableStorage.look(file).isPresent()) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the library identifies versions by their objects
    public void commit(@Nullable TableMetadata base, TableMetadata metadata) {
        if (base != refresh()) {
            throw new CommitFailedException("another writer has committed version %d", version);
        } else if (base == metadata) {
            return;
        }
        boolean isCompressed =
                metadata.property(TableProperties.METADATA_COMPRESSION, "").equalsIgnoreCase("gzip");
        int next = version + 1;
        isStale = true;
        try {
            TableStorage.createIfAbsent(
                    metadataFileLocation("v" + next + SUFFIXES.get(isCompressed ? 1 : 0)),
                    bytes(metadata, isCompressed));
        } catch (FileAlreadyExistsException e) {
            throw new CommitFailedException(e, "another writer has committed version %d", next);
        } catch (IOException e) {
            throw new CommitStateUnknownException(e);
        }
        try {
            TableStorage.replace(
                    metadataFileLocation(HINT), Integer.toString(next).getBytes(StandardCharsets.UTF_8));
            CatalogUtil.deleteRemovedMetadataFiles(io, base, metadata);
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(DirectoryOperations.class).warn("{} of {} was not updated", HINT, location, e);
        }
    }

    private static byte[] bytes(TableMetadata metadata, boolean isCompressed) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = isCompressed ? new GZIPOutputStream(bytes) : bytes) {
            out.write(TableMetadataParser.toJson(metadata).getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Override
    public FileIO io() {
        return io;
    }

    @Override
    public String metadataFileLocation(String fileName) {
        return location + "/metadata/" + fileName;
    }

    @Override
    public LocationProvider locationProvider() {
        TableMetadata metadata = Objects.requireNonNull(current == null ? uncommitted : current);
        return LocationProviders.locationsFor(metadata.location(), metadata.properties());
    }
}
