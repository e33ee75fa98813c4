package io.chronik.quorum.startup;

import io.chronik.base.Lane;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The reason why the node is not serving clients, as `/readyz` reports it. Written by the thread that starts or
/// stops the node; read by any thread.
public final class Readiness {
    private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
    private static final long REMIND_MS = 10_000;

    private volatile Supplier<Optional<String>> obstacle = () -> Optional.of("starting");

    public void waitsFor(String what) {
        obstacle = () -> Optional.of(what);
    }

    /// `now` is asked each time; empty means that nothing is in the way.
    public void dependsOn(Supplier<Optional<String>> now) {
        obstacle = now;
    }

    public Optional<String> obstacle() {
        return obstacle.get();
    }

    /// A start that takes long says why in the log too, until nothing is in the way.
    public void remind(Lane lane) {
        lane.after(REMIND_MS, () -> {
            Optional<String> why = obstacle();
            if (why.isEmpty()) return;
            LOG.atInfo().addKeyValue("reason", why.get()).log("not ready yet");
            remind(lane);
        });
    }
}
