package io.chronik.server.wiring;

import io.chronik.base.Invariant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the first failure after which the node must not continue. The process must then end, and acknowledge
/// nothing more. Any thread.
final class FatalFailure {
    private static final Logger LOG = LoggerFactory.getLogger(FatalFailure.class);

    private final Consumer<Throwable> onFatal;
    private final AtomicBoolean failed = new AtomicBoolean();

    FatalFailure(Consumer<Throwable> onFatal) {
        this.onFatal = onFatal;
    }

    void fail(String what, Throwable cause) {
        if (!failed.compareAndSet(false, true)) return;
        LOG.atError()
                .setCause(cause)
                .log("fatal: {}; the process stops and acknowledges nothing more", describe(what, cause));
        onFatal.accept(cause);
    }

    static String describe(String what, Throwable cause) {
        return Invariant.violationIn(cause)
                .map(violation -> what + ": invariant violated: " + violation.getMessage())
                .orElse(what);
    }

    boolean hasFailed() {
        return failed.get();
    }
}
