package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.log.LivePage;
import io.evenkeel.internal.event.log.LivePageFactory;

/** Gives each session that asks for it a site of its own. Stateless. */
public final class LiveSites implements LivePageFactory {

    /** For the service loader. */
    public LiveSites() {}

    @Override
    public LivePage open(int port, String token) {
        return LiveSite.open(port, token);
    }
}
