package io.evenkeel.tables;

import static io.evenkeel.file.Condition.column;

import com.sun.net.httpserver.HttpServer;
import io.delta.kernel.internal.deletionvectors.Base85Codec;
import io.evenkeel.avro.AvroCompression;
import io.evenkeel.avro.AvroFiles;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergCatalog;
import io.evenkeel.iceberg.IcebergTables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.roaringbitmap.RoaringBitmap;

/** Writes and reads each table format in the directory that it takes, and fails on a wrong row. */
public final class TablesProgram {

    static final String PASSED = "all tables have the right rows";

    private static final Pattern SOURCE_FILE = Pattern.compile("\\w+\\.java\\b");
    private static final int ROWS = 3_000;
    private static final int PORTABLE_BITMAP_MAGIC = 1681511377;

    /** Nine of ten are placed on the same day. */
    public record Order(long id, Instant placed, String status) {
        static Order of(long id, String status) {
            return new Order(id, Instant.ofEpochSecond(id % 10 == 0 ? (1 + id % 3) * 86_400 : id), status);
        }
    }

    private final EngineSession session;

    private TablesProgram(EngineSession session) {
        this.session = session;
    }

    public static void main(String[] arguments) throws IOException {
        String root = Files.createDirectories(Path.of(arguments[0])).toString();
        Set<String> callers = ConcurrentHashMap.newKeySet();
        try (EngineSession session = EngineSession.builder().build()) {
            session.addListener(event ->
                    SOURCE_FILE.matcher(event.toString()).results().forEach(file -> callers.add(file.group())));
            TablesProgram program = new TablesProgram(session);
            String database = "jdbc:sqlite:" + root + "/catalog.db";
            program.iceberg(Map.of("type", "jdbc", "uri", database, "warehouse", root + "/jdbc"), 2);
            program.iceberg(Map.of("type", "hadoop", "warehouse", root + "/hadoop"), 3);
            program.rest(Path.of(root, "hadoop/shop/orders/metadata/v1.metadata.json"));
            program.delta(root + "/delta");
            program.deletionVector(root + "/vector");
            program.avro(root + "/avro");
        }
        if (!callers.equals(Set.of("TablesProgram.java"))) {
            throw new IllegalStateException("the call sites of the jobs are in " + callers);
        }
        System.out.println(PASSED);
    }

    private Dataset<Order> orders(long from, long to, String status) {
        return session.range(from, to).map(id -> Order.of(id, status));
    }

    private static Stream<Order> expected(long from, long to, String status) {
        return LongStream.range(from, to).mapToObj(id -> Order.of(id, status));
    }

    private static void check(String what, Dataset<Order> read, Stream<Order> expected) {
        List<Order> rows =
                read.collect().stream().sorted(Comparator.comparing(Order::id)).toList();
        if (!rows.equals(expected.toList())) {
            throw new IllegalStateException(what + " has wrong rows, " + rows.size() + " in all");
        }
    }

    private void iceberg(Map<String, String> properties, int formatVersion) {
        IcebergCatalog lake = IcebergCatalog.of("lake", properties);
        String table = "shop.orders";
        IcebergTables.write(orders(0, ROWS, "placed"), lake, table)
                .partitionBy("day(placed)")
                .tableProperty("format-version", String.valueOf(formatVersion))
                .saveRecords(Order.class);
        IcebergTables.write(orders(100, ROWS + 10, "shipped"), lake, table)
                .upsertBy("id")
                .saveRecords(Order.class);
        IcebergTables.write(orders(0, 0, "none"), lake, table)
                .overwriteWhere(column("id").lessThan(7))
                .saveRecords(Order.class);
        check(
                "Iceberg version " + formatVersion,
                IcebergTables.read(session, lake, table).records(Order.class),
                Stream.concat(expected(7, 100, "placed"), expected(100, ROWS + 10, "shipped")));
    }

    /** The server has one table, with this metadata. */
    private void rest(Path metadata) throws IOException {
        String table = "{\"metadata-location\":\"" + metadata + "\",\"metadata\":" + Files.readString(metadata) + "}";
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/", exchange -> {
            byte[] body = (exchange.getRequestURI().getPath().endsWith("/orders") ? table : "{}")
                    .getBytes(StandardCharsets.UTF_8);
            try (exchange) {
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        try {
            String uri = "http://localhost:" + server.getAddress().getPort();
            check(
                    "the table in a REST catalog",
                    IcebergTables.read(
                                    session,
                                    IcebergCatalog.of("rest", Map.of("type", "rest", "uri", uri)),
                                    "shop.orders")
                            .where(column("id").atLeast(10))
                            .records(Order.class),
                    expected(10, ROWS, "placed"));
        } finally {
            server.stop(0);
        }
    }

    private void delta(String table) throws IOException {
        for (long from = 0; from < 30; from += 10) {
            DeltaTables.write(orders(from, from + 10, "a b"), table)
                    .mode(SaveMode.APPEND)
                    .partitionBy("status")
                    .tableProperty("delta.checkpointInterval", "2")
                    .saveRecords(Order.class);
        }
        Files.delete(Path.of(table, "_delta_log/00000000000000000000.json"));
        check(
                "the Delta checkpoint",
                DeltaTables.read(session, table)
                        .where(column("status").equalTo("a b").and(column("id").atLeast(5)))
                        .records(Order.class),
                expected(5, 30, "a b"));
    }

    /** Gives the only file of a new table an inline deletion vector of its first two rows. */
    private void deletionVector(String table) throws IOException {
        DeltaTables.write(orders(0, 10, "placed").coalesce(1), table)
                .tableProperty("delta.enableDeletionVectors", "true")
                .saveRecords(Order.class);
        RoaringBitmap rows = RoaringBitmap.bitmapOf(0, 1);
        ByteBuffer bytes =
                ByteBuffer.allocate(16 + rows.serializedSizeInBytes()).order(ByteOrder.LITTLE_ENDIAN);
        rows.serialize(bytes.putInt(PORTABLE_BITMAP_MAGIC).putLong(1).putInt(0));
        String vector = "\"deletionVector\":{\"storageType\":\"i\",\"cardinality\":2,\"sizeInBytes\":"
                + bytes.capacity() + ",\"pathOrInlineDv\":\"" + Base85Codec.encodeBytes(bytes.array()) + "\"},";
        Path commit = Path.of(table, "_delta_log/00000000000000000000.json");
        Files.writeString(commit, Files.readString(commit).replace("{\"add\":{", "{\"add\":{" + vector));
        check("the deletion vector", DeltaTables.read(session, table).records(Order.class), expected(2, 10, "placed"));
    }

    private void avro(String directory) {
        long written = 0;
        for (AvroCompression codec : AvroCompression.values()) {
            AvroFiles.write(orders(written, written + 10, "placed"), directory)
                    .mode(SaveMode.APPEND)
                    .compression(codec)
                    .saveRecords(Order.class);
            written += 10;
        }
        check("Avro", AvroFiles.read(session, directory).records(Order.class), expected(0, written, "placed"));
    }
}
