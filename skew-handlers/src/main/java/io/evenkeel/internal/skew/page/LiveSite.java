package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.event.log.LineSink;
import io.evenkeel.internal.event.log.LivePage;
import java.net.URI;
import java.util.function.Function;

/** The site of a session that runs in this process. Thread-safe. */
final class LiveSite implements LivePage {

    private final LiveApplication application;
    private final SiteServer server;

    private LiveSite(LiveApplication application, SiteServer server) {
        this.application = application;
        this.server = server;
    }

    static LiveSite open(int port, String token) {
        LiveApplication application = new LiveApplication();
        return new LiveSite(application, SiteServer.start(port, token, new Site(application)));
    }

    @Override
    public URI address() {
        return server.address();
    }

    @Override
    public LineSink lines() {
        return application;
    }

    @Override
    public void takeThreadDumpsFrom(Function<String, ThreadDump> executors) {
        application.takeThreadDumpsFrom(executors);
    }

    @Override
    public void close() {
        server.close();
    }
}
