package io.chronik.host.isolation;

import io.chronik.host.logging.RateLimitedLogger;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/// Decides what a failure of one optional feature costs. Thread-safe.
///
/// | failure | cost |
/// |---|---|
/// | a [linkage error][Causes#isLinkage], anywhere | the feature is disabled until the node restarts |
/// | anything else in its own work ([#run], [#build]), which may leave its state half changed | the same |
/// | anything else in a request ([#onRequestFailed]), which a client may have caused | that request |
/// | its child process cannot start ([#onUnavailable]) | a finding, until a later attempt succeeds |
public final class FeatureGuard {
    /// The guard for the core and for required features, whose failures [#run] and [#build] pass on. It is never
    /// disabled.
    public static final FeatureGuard REQUIRED = new FeatureGuard("required", false);

    private static final Logger LOG = LoggerFactory.getLogger(FeatureGuard.class);

    private final String name;
    private final boolean isOptional;
    private final RateLimitedLogger failedRequests =
            new RateLimitedLogger(LoggerFactory.getLogger(FeatureGuard.class), Level.ERROR);

    /// Completes with the message for clients.
    private final CompletableFuture<String> disabled = new CompletableFuture<>();

    private volatile @Nullable String unavailable;

    public FeatureGuard(String name) {
        this(name, true);
    }

    private FeatureGuard(String name, boolean isOptional) {
        this.name = name;
        this.isOptional = isOptional;
    }

    public String name() {
        return name;
    }

    public boolean isOptional() {
        return isOptional;
    }

    public boolean isDisabled() {
        return disabled.isDone();
    }

    /// @throws FeatureFailure if the feature is disabled
    public void requireEnabled() {
        if (isDisabled()) throw rejection();
    }

    /// Runs work of the feature's own, such as the body of a thread. It does so even if the feature is disabled,
    /// because a request may be waiting for the work.
    public void run(Runnable work) {
        try {
            work.run();
        } catch (Throwable failure) {
            if (!isOptional) throw failure;
            disable(failure);
        }
    }

    /// Builds a part that all requests share.
    ///
    /// @throws FeatureFailure if that fails
    public <T> T build(Supplier<T> builder) {
        try {
            return builder.get();
        } catch (Throwable failure) {
            if (!isOptional) throw failure;
            disable(failure);
            throw rejection();
        }
    }

    /// Logs the unexpected failure of work for one request, and returns what to tell its client.
    public FeatureFailure onRequestFailed(Throwable failure) {
        if (failure instanceof FeatureFailure known) return known;
        if (Causes.isLinkage(failure)) disable(failure);
        if (isDisabled()) return rejection();
        failedRequests.line().addKeyValue("feature", name).setCause(failure).log("a request failed unexpectedly");
        return new FeatureFailure("internal error in the feature " + name + ": " + Causes.describe(failure), false);
    }

    public void disable(Throwable cause) {
        disable(Causes.describe(cause), LOG.atError().setCause(cause));
    }

    public void disable(String cause) {
        disable(Causes.oneLine(cause), LOG.atError());
    }

    private void disable(String cause, LoggingEventBuilder line) {
        String message = "the feature " + name + " has failed and is disabled on this node: " + cause
                + "; check the node's log and installation, then restart it";
        if (isOptional && disabled.complete(message))
            line.addKeyValue("feature", name)
                    .addKeyValue("reason", cause)
                    .log("an optional feature has failed and is disabled until the node restarts");
    }

    /// Runs `release` on a thread of its own when the feature is disabled. It ends the feature's threads and child
    /// processes, and must delete no data.
    public void onDisabled(Runnable release) {
        if (!isOptional) return;
        var _ = disabled.thenRunAsync(release, Thread::startVirtualThread).whenComplete((_, failure) -> {
            if (failure != null)
                LOG.atWarn().addKeyValue("feature", name).setCause(failure).log("a disabled feature did not stop");
        });
    }

    /// The feature cannot work for a reason that may pass, such as a full disk, and keeps trying.
    public void onUnavailable(String cause) {
        unavailable = "the feature " + name + " is unavailable on this node: " + Causes.oneLine(cause);
    }

    public void onAvailable() {
        unavailable = null;
    }

    /// What health reports.
    public Optional<String> finding() {
        return Optional.ofNullable(isDisabled() ? disabled.join() : unavailable);
    }

    private FeatureFailure rejection() {
        return new FeatureFailure(disabled.join(), true);
    }
}
