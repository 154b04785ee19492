package io.evenkeel.internal.skew.page;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Serves a site to browsers of this machine, with the JDK's HTTP server. It is read-only, and rejects other requests. A
 * request must name this machine as its host, which prevents DNS rebinding.
 *
 * <p>Thread-safe; its threads keep no JVM alive.
 */
final class SiteServer implements AutoCloseable {

    private static final int THREADS = 4;

    /** Any port: it may be another one at the other end of a tunnel. */
    private static final Pattern LOCAL_HOST = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:[0-9]{1,5})?");

    private static final String OWN_CONTENT =
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
                    + " img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final HttpServer server;
    private final ExecutorService threads;

    private SiteServer(HttpServer server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /**
     * Starts a server.
     *
     * @param port the port; if it is 0 or in use, any free port is chosen
     * @param token required of every request; empty for no authentication
     */
    static SiteServer start(int port, String token, Function<Request, Answer> site) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS, task -> {
            Thread thread = new Thread(task, "evenkeel-page");
            thread.setDaemon(true);
            return thread;
        });
        try {
            HttpServer server = bind(port);
            AccessToken access = new AccessToken(token);
            server.setExecutor(threads);
            server.createContext("/", exchange -> answer(exchange, access, site));
            startAsDaemon(server);
            return new SiteServer(server, threads);
        } catch (IOException e) {
            threads.shutdown();
            throw new EngineException(ErrorCode.INTERNAL, "the web UI cannot listen on a port: " + e.getMessage(), e);
        }
    }

    private static HttpServer bind(int port) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try {
            return HttpServer.create(new InetSocketAddress(here, port), 0);
        } catch (IOException e) {
            if (port == 0) {
                throw e;
            }
            return HttpServer.create(new InetSocketAddress(here, 0), 0);
        }
    }

    /** The server's thread is a daemon only if the thread that starts it is one. */
    private static void startAsDaemon(HttpServer server) {
        Thread starter = new Thread(server::start, "evenkeel-page-start");
        starter.setDaemon(true);
        starter.start();
        try {
            starter.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    private static void answer(HttpExchange exchange, AccessToken access, Function<Request, Answer> site)
            throws IOException {
        try (exchange) {
            Answer answer = answer(exchange.getRequestMethod(), exchange, access, site);
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", answer.type());
            headers.set("Cache-Control", "no-store");
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cross-Origin-Resource-Policy", "same-origin");
            if (!answer.isAlone()) {
                headers.set("Content-Security-Policy", OWN_CONTENT);
            }
            boolean hasBody = !exchange.getRequestMethod().equals("HEAD") && answer.body().length > 0;
            exchange.sendResponseHeaders(answer.status(), hasBody ? answer.body().length : -1);
            if (hasBody) {
                try (OutputStream out = exchange.getResponseBody()) {
                    out.write(answer.body());
                }
            }
        }
    }

    private static Answer answer(
            String method, HttpExchange exchange, AccessToken access, Function<Request, Answer> site) {
        String host = exchange.getRequestHeaders().getFirst("Host");
        if (host == null || !LOCAL_HOST.matcher(host).matches()) {
            return Answer.refusal(403, "The web UI only accepts requests for localhost or 127.0.0.1.");
        }
        if (!access.permits(exchange.getRequestHeaders().getFirst("Authorization"))) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"Evenkeel\", charset=\"UTF-8\"");
            return Answer.refusal(
                    401,
                    "Authentication required. Send the value of evenkeel.ui.token as a bearer token,"
                            + " or as the password of any user name.");
        }
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return Answer.refusal(405, "The web UI is read-only.");
        }
        try {
            return site.apply(Request.of(exchange.getRequestURI()));
        } catch (EngineException e) {
            return Answer.refusal(500, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return Answer.refusal(400, "Malformed request.");
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(SiteServer.class)
                    .warn("The request for {} failed", exchange.getRequestURI().getRawPath(), e);
            return Answer.refusal(500, "Internal error. See the log for details.");
        }
    }

    /** Idempotent. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
