package io.chronik.security.sasl;

import io.chronik.security.sasl.Jwt.Malformed;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The issuer's keys, read again when they are old and when a token names one that is not there. While they can't be
/// read those from before count. Any thread; may wait for the source.
final class JwksCache {
    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);
    /// Whoever sends tokens with made-up keys makes us ask no more often than that.
    private static final long MIN_BETWEEN_READS_MS = 1_000;

    /// Where the keys are.
    interface Source {
        byte[] read() throws IOException;

        /// Whether it is known to have others than at the last [#read]. Cheap.
        boolean hasChanged();
    }

    /// When to read them again, in milliseconds: after `refresh`, and after a failure between `retry` and `maxRetry`.
    record Pauses(long refresh, long retry, long maxRetry) {}

    private record Known(List<VerificationKey> keys, long readMs) {}

    private final Source source;
    private final Pauses pauses;
    private final LongSupplier nowMs;
    private final ReentrantLock reading = new ReentrantLock();
    private volatile Known known = new Known(List.of(), Long.MIN_VALUE / 2);
    private volatile long nextReadMs = Long.MIN_VALUE / 2;
    private int failures;

    /// `nowMs` is monotonic.
    JwksCache(Source source, Pauses pauses, LongSupplier nowMs) {
        this.source = source;
        this.pauses = pauses;
        this.nowMs = nowMs;
    }

    /// Those that a token with this header can be signed with.
    List<VerificationKey> of(String algorithm, String keyId) {
        Known before = known;
        long now = nowMs.getAsLong();
        boolean old = now - before.readMs() >= pauses.refresh() || source.hasChanged();
        if (old && now >= nextReadMs && reading.tryLock()) {
            try {
                read(now);
            } finally {
                reading.unlock();
            }
        }
        List<VerificationKey> fitting = fitting(algorithm, keyId);
        return fitting.isEmpty() ? newest(algorithm, keyId) : fitting;
    }

    /// The same after reading the keys again, unless they have just been read.
    List<VerificationKey> newest(String algorithm, String keyId) {
        reading.lock(); // Whoever reads them at this moment may find it.
        try {
            if (nowMs.getAsLong() >= nextReadMs) read(nowMs.getAsLong());
            return fitting(algorithm, keyId);
        } finally {
            reading.unlock();
        }
    }

    private List<VerificationKey> fitting(String algorithm, String keyId) {
        return known.keys().stream().filter(key -> key.fits(algorithm, keyId)).toList();
    }

    private void read(long now) {
        try {
            List<VerificationKey> keys = VerificationKey.parseSet(source.read());
            known = new Known(keys, now);
            failures = 0;
            nextReadMs = nowMs.getAsLong() + MIN_BETWEEN_READS_MS;
            LOG.atInfo().addKeyValue("keys", keys.size()).log("keys of the issuer of tokens read");
        } catch (IOException | Malformed e) {
            long pauseMs = Math.min(pauses.maxRetry(), pauses.retry() << Math.min(failures++, 20));
            nextReadMs = nowMs.getAsLong() + pauseMs;
            LOG.atWarn()
                    .addKeyValue("source", source)
                    .addKeyValue("reason", e.getMessage())
                    .log("can't read the keys of the issuer of tokens; those from before count");
        }
    }
}
