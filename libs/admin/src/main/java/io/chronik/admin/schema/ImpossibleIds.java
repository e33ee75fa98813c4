package io.chronik.admin.schema;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.schemas.wire.SchemaId;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;

/// Binary data that starts with a zero byte can name another schema id in every record. This saves the lookups of ids
/// far above the registry's highest. If the registry does not tell that, every id is looked up. Thread-safe.
public final class ImpossibleIds {
    private static final Cap MISSES_UNTIL_ASKED = Cap.of("schemas.misses", 4, 1);
    private static final long TTL_MS = 1_000;

    /// More ids than a registry can assign within [#TTL_MS].
    private static final long HEADROOM = 10_000;

    private final RegistryClient client;
    private final LongSupplier nowMs;
    private long misses;
    private long lastPossible;
    private long expiresMs = Long.MIN_VALUE;

    public ImpossibleIds(RegistryClient client, LongSupplier nowMs) {
        this.client = client;
        this.nowMs = nowMs;
    }

    public synchronized void onMiss() {
        misses++;
    }

    /// Has the highest id fetched again, after an import for example.
    synchronized void forget() {
        expiresMs = Long.MIN_VALUE;
    }

    /// It may ask the registry.
    public synchronized boolean contains(SchemaId id) {
        if (!(id instanceof SchemaId.Id(int number)) || !MISSES_UNTIL_ASKED.isReachedBy(misses)) return false;
        long now = nowMs.getAsLong();
        if (now >= expiresMs) {
            lastPossible = fetchLastPossible();
            expiresMs = now + TTL_MS;
        }
        return number > lastPossible;
    }

    private long fetchLastPossible() {
        try {
            return client.maxId() + HEADROOM;
        } catch (Failure | KafkaException e) {
            return e instanceof Failure failure && RegistryConnection.isUnsupported(failure) ? 0 : Long.MAX_VALUE;
        }
    }
}
