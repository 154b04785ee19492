package io.evenkeel.internal.scheduler.spark.cluster;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** Serves the files of a directory over HTTP, as a stand-in for a store that all machines of a cluster can read. */
public final class FileServer {

    private FileServer() {}

    /** Arguments: address, port and directory. */
    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[2]);
        HttpServer server = HttpServer.create(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Path file = root.resolve(exchange.getRequestURI().getPath().substring(1))
                        .normalize();
                if (file.startsWith(root) && Files.isRegularFile(file)) {
                    exchange.sendResponseHeaders(200, Files.size(file));
                    Files.copy(file, exchange.getResponseBody());
                } else {
                    exchange.sendResponseHeaders(404, -1);
                }
            }
        });
        server.start();
    }
}
