package io.chronik.tls;

import io.chronik.base.Lane;
import io.chronik.host.config.NodeSettings;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls key files for changes while the node runs. It compares contents, not modification times, because
/// Kubernetes updates a mounted secret by changing the target of a symbolic link.
///
/// `workers` read the files, which may block.
public record KeyFileWatcher(Lane clock, Executor workers, CertificateMeter meter) {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFileWatcher.class);
    private static final long PAUSE_MS = 2_000;

    /// Gives `user` the keys that the node's `settings` name for `listener`, now and whenever they change. Blocks
    /// on the disk.
    public void watch(NodeSettings settings, String listener, WatchedKeys.KeyConsumer user)
            throws InvalidKeysException {
        poll(new WatchedKeys(settings, listener, user, meter)::refresh);
    }

    /// Runs `check` every two seconds from now on.
    void poll(Runnable check) {
        clock.after(
                PAUSE_MS,
                () -> workers.execute(() -> {
                    try {
                        check.run();
                    } catch (RuntimeException failure) {
                        LOG.atError().setCause(failure).log("failed to check for a new TLS certificate; retrying");
                    }
                    poll(check);
                }));
    }
}
