package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads the keys that one listener's settings name, and reloads them when the files change. If the new files are
/// invalid, the previous keys stay in use and the reason is logged once.
public final class WatchedKeys {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedKeys.class);

    /// Receives new keys, and throws if it cannot use them.
    @FunctionalInterface
    public interface KeyConsumer {
        void use(KeyMaterial keys) throws InvalidKeysException;
    }

    private final String listener;
    private final KeyFiles files;
    private final KeyConsumer user;
    private final CertificateMeter meter;
    /// The content that was read last, whether or not it was valid.
    private KeyFiles.Content seen;
    private String lastProblem = "";

    /// Reads the files: blocks on the disk. `settings` are all of the node's.
    public WatchedKeys(NodeSettings settings, String listener, KeyConsumer user, CertificateMeter meter)
            throws InvalidKeysException {
        this.meter = meter;
        this.listener = listener;
        this.files = new KeyFiles(settings.ofListener(listener).set());
        this.user = user;
        KeyMaterial keys;
        try {
            this.seen = files.read();
            keys = files.material(seen);
        } catch (InvalidKeysException bad) {
            throw new InvalidKeysException(bad.getMessage() + " (listener " + listener + ")", bad);
        }
        use(keys);
        for (String line : files.overridden(seen))
            LOG.atWarn().addKeyValue("listener", listener).log(line);
        files.secrets().forEach(WatchedKeys::warnIfOthersRead);
    }

    /// Reloads the keys if the files have changed and are valid. Blocks on the disk; one caller at a time.
    public void refresh() {
        try {
            KeyFiles.Content now = files.read();
            if (now.same(seen)) return;
            seen = now;
            KeyMaterial renewed = files.material(now);
            use(renewed);
            lastProblem = "";
            LOG.atInfo()
                    .addKeyValue("listener", listener)
                    .addKeyValue("certificate", renewed.certificate().getSubjectX500Principal())
                    .addKeyValue("validUntil", renewed.expiry())
                    .log("new TLS certificate in use");
        } catch (InvalidKeysException bad) {
            String problem = String.valueOf(bad.getMessage());
            if (!lastProblem.equals(problem))
                LOG.atWarn()
                        .addKeyValue("listener", listener)
                        .addKeyValue("reason", problem)
                        .log("cannot use the changed TLS files; keeping the previous certificate");
            lastProblem = problem;
        }
    }

    private void use(KeyMaterial keys) throws InvalidKeysException {
        user.use(keys);
        meter.onCertificate(listener, keys.expiries());
        if (keys.expiry().isBefore(Instant.now()))
            LOG.atWarn()
                    .addKeyValue("listener", listener)
                    .addKeyValue("validUntil", keys.expiry())
                    .log("the TLS certificate has expired, so clients reject it; renew it");
    }

    private static void warnIfOthersRead(Path file) {
        try {
            if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ))
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .log("this secret file is readable by all users of this machine; restrict it with chmod 600");
        } catch (IOException | UnsupportedOperationException unknown) {
            LOG.atDebug().setCause(unknown).log("cannot read the file's permissions");
        }
    }
}
