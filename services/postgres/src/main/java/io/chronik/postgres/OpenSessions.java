package io.chronik.postgres;

import io.chronik.postgres.session.ClientSession;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;

/// The sessions of the port, by the secret key with which a client cancels its statement. Thread-safe.
final class OpenSessions {
    record Key(int processId, int secret) {}

    private final int maxCount;
    private final SecureRandom random = new SecureRandom();
    private final Map<Key, ClientSession> sessions = new HashMap<>();

    OpenSessions(int maxCount) {
        this.maxCount = maxCount;
    }

    Key newKey() {
        return new Key(random.nextInt(1, Integer.MAX_VALUE), random.nextInt());
    }

    synchronized void add(Key key, ClientSession session) {
        if (sessions.size() >= maxCount)
            throw PgError.fatal(
                    SqlState.TOO_MANY_CONNECTIONS,
                    "too many connections: the limit is " + maxCount + " (chronik.sql.postgres.max.connections)");
        sessions.put(key, session);
    }

    synchronized void remove(Key key) {
        sessions.remove(key);
    }

    /// A wrong key gets no response, like a right one.
    synchronized void cancel(Key key) {
        ClientSession session = sessions.get(key);
        if (session != null) session.cancel();
    }
}
