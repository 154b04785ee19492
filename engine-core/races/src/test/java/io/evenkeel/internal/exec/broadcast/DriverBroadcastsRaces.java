package io.evenkeel.internal.exec.broadcast;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.id.BroadcastId;
import java.util.List;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.L_Result;

/** Who asks for a value gets it, or hears where it was destroyed. */
public final class DriverBroadcastsRaces {

    private DriverBroadcastsRaces() {}

    /** An executor fetches a value while the program destroys it. */
    @JCStressTest
    @Outcome(
            id = {"value", "destroyed"},
            expect = Expect.ACCEPTABLE,
            desc = "before or after")
    @Outcome(expect = Expect.FORBIDDEN, desc = "it is neither there nor destroyed")
    @State
    public static class ThereOrDestroyed {

        private static final BroadcastId ID = new BroadcastId(1, 1);
        private static final BroadcastValue VALUE = new BroadcastValue("none", 0, List.of());

        private final DriverBroadcasts broadcasts = new DriverBroadcasts(Configuration.empty());

        public ThereOrDestroyed() {
            broadcasts.add(ID, VALUE);
        }

        @Actor
        public void destroys() {
            broadcasts.destroy(ID, "here");
        }

        @Actor
        public void fetches(L_Result result) {
            try {
                result.r1 = broadcasts.fetch(ID, "there").equals(VALUE) ? "value" : "another value";
            } catch (EngineException e) {
                result.r1 = e.toString().contains("destroyed by here") ? "destroyed" : e.toString();
            }
        }
    }
}
