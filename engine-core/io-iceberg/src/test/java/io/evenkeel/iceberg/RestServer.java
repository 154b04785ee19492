package io.evenkeel.iceberg;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.rest.CatalogHandlers;
import org.apache.iceberg.rest.RESTCatalogProperties;
import org.apache.iceberg.rest.RESTSerializers;
import org.apache.iceberg.rest.requests.CreateNamespaceRequest;
import org.apache.iceberg.rest.requests.CreateTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import org.apache.iceberg.rest.responses.ConfigResponse;
import org.apache.iceberg.rest.responses.ErrorResponse;
import org.apache.iceberg.rest.responses.LoadTableResponse;

/**
 * A REST catalog on loopback, which serves another catalog with the library's own handlers. It requires a token, names
 * a {@code FileIO} that the engine lacks, and answers the first commit to an existing table with a conflict. Its creator
 * closes it.
 */
final class RestServer implements Closeable {

    static final String TOKEN = "test-token";
    static final String FILE_IO = "com.example.VendorFileIO";

    private final AtomicInteger commits = new AtomicInteger();
    private final AtomicInteger reports = new AtomicInteger();
    private final Catalog catalog;
    private final HttpServer server;
    private final ObjectMapper json = new ObjectMapper()
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);

    RestServer(Catalog catalog) throws IOException {
        RESTSerializers.registerAll(json);
        this.catalog = catalog;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/", this::handle);
        server.start();
    }

    String uri() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    /** Returns the number of attempts to commit to an existing table. */
    int commits() {
        return commits.get();
    }

    /** Returns the number of metrics reports. */
    int reports() {
        return reports.get();
    }

    private void handle(HttpExchange exchange) throws IOException {
        Object answer;
        int status = 200;
        try {
            answer = answer(exchange);
        } catch (RuntimeException e) {
            boolean isMissing = e instanceof NoSuchTableException || e instanceof NoSuchNamespaceException;
            status = isMissing ? 404 : e instanceof CommitFailedException ? 409 : 400;
            answer = ErrorResponse.builder()
                    .responseCode(status)
                    .withType(e.getClass().getSimpleName())
                    .withMessage(e.toString())
                    .build();
        }
        byte[] body = json.writeValueAsBytes(answer);
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Paths are {@code /v1/namespaces/NAME/tables/NAME/metrics} and their prefixes. */
    private Object answer(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        InputStream body = exchange.getRequestBody();
        SupportsNamespaces namespaces = (SupportsNamespaces) catalog;
        if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            throw new IllegalArgumentException("the token is missing");
        } else if (path[2].equals("config")) {
            return ConfigResponse.builder().withOverride("io-impl", FILE_IO).build();
        } else if (path.length == 3) {
            return CatalogHandlers.createNamespace(namespaces, json.readValue(body, CreateNamespaceRequest.class));
        } else if (path.length == 4) {
            return CatalogHandlers.loadNamespace(namespaces, Namespace.of(path[3]));
        } else if (path.length == 5) {
            return CatalogHandlers.stageTableCreate(
                    catalog, Namespace.of(path[3]), json.readValue(body, CreateTableRequest.class));
        } else if (path.length > 6) {
            reports.incrementAndGet();
            return Map.of();
        }
        TableIdentifier table = TableIdentifier.of(path[3], path[5]);
        if (exchange.getRequestMethod().equals("GET")) {
            return LoadTableResponse.builder()
                    .withTableMetadata(CatalogHandlers.loadTable(catalog, table, RESTCatalogProperties.SnapshotMode.ALL)
                            .tableMetadata())
                    .addConfig("io-impl", FILE_IO)
                    .build();
        } else if (catalog.tableExists(table) && commits.incrementAndGet() == 1) {
            throw new CommitFailedException("another writer was first");
        }
        return CatalogHandlers.updateTable(catalog, table, json.readValue(body, UpdateTableRequest.class));
    }

    @Override
    public void close() throws IOException {
        server.stop(0);
        ((Closeable) catalog).close();
    }
}
