package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.log.LivePage;
import io.evenkeel.internal.event.log.LivePageFactory;

/** Creates a site for each session that requests one. Stateless. */
public final class LiveSites implements LivePageFactory {

    /** For the service loader. */
    public LiveSites() {}

    @Override
    public LivePage open(int port, String token) {
        return LiveSite.open(port, token);
    }
}
