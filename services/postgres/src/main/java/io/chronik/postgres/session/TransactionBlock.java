package io.chronik.postgres.session;

import io.chronik.postgres.syntax.PgCommand;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A transaction, as far as a read-only session has one: it decides how long settings and portals last, and rejects
/// statements after an error. It gives no snapshot.
final class TransactionBlock {
    private static final int MAX_SAVEPOINTS = 1_000;
    private static final int MAX_NAME_LENGTH = 256;

    /// The size of a savepoint, with two copies of the settings.
    private static final long SAVEPOINT_BYTES = 6 << 10;

    /// @param committed the settings after a commit, which lack those of SET LOCAL
    private record Savepoint(String name, SessionSettings current, SessionSettings committed) {}

    /// Empty outside a transaction. The first stands for BEGIN.
    private final List<Savepoint> savepoints = new ArrayList<>();

    /// Counts released savepoints until the next one is made, or the transaction ends.
    private final SessionMemory.Account memory;

    private SessionSettings current;
    private SessionSettings committed;
    private boolean hasFailed;

    TransactionBlock(SessionSettings settings, SessionMemory.Account memory) {
        this.memory = memory;
        current = settings;
        committed = settings;
    }

    SessionSettings settings() {
        return current;
    }

    boolean isOpen() {
        return !savepoints.isEmpty();
    }

    /// The status, as in ReadyForQuery.
    char status() {
        return hasFailed ? 'E' : isOpen() ? 'T' : 'I';
    }

    /// Returns a warning if the setting has no effect.
    Optional<String> set(String name, String value, boolean isLocal) {
        if (isLocal && !isOpen()) return Optional.of("SET LOCAL has no effect outside a transaction");
        SessionSettings.Change change = current.with(name, value);
        current = change.settings();
        if (!isLocal) committed = committed.with(name, value).settings();
        return change.warning();
    }

    void reset(SessionSettings settings) {
        current = settings;
        committed = settings;
    }

    void begin() {
        if (!isOpen()) savepoints.add(new Savepoint("", current, committed));
    }

    /// Returns whether it was committed.
    boolean end(boolean commits) {
        boolean isCommitted = commits && !hasFailed;
        reset(isCommitted || !isOpen() ? committed : savepoints.getFirst().committed());
        savepoints.clear();
        memory.set(0);
        hasFailed = false;
        return isCommitted;
    }

    void onError() {
        hasFailed = isOpen();
    }

    void admit(PgCommand command) {
        if (hasFailed
                && !(command instanceof PgCommand.End
                        || command instanceof PgCommand.RollbackTo
                        || command instanceof PgCommand.Empty))
            throw new PgError(
                    SqlState.FAILED_TRANSACTION, "a statement of this transaction has failed; send ROLLBACK first");
    }

    void save(String name) {
        requireOpen("SAVEPOINT");
        if (savepoints.size() > MAX_SAVEPOINTS || name.length() > MAX_NAME_LENGTH)
            throw new PgError(
                    SqlState.LIMIT_EXCEEDED,
                    "a transaction can have " + MAX_SAVEPOINTS + " savepoints, with names of up to " + MAX_NAME_LENGTH
                            + " characters");
        memory.set(SAVEPOINT_BYTES * savepoints.size());
        savepoints.add(new Savepoint(name, current, committed));
    }

    void release(String name) {
        savepoints.subList(find(name), savepoints.size()).clear();
    }

    void rollBackTo(String name) {
        savepoints.subList(find(name) + 1, savepoints.size()).clear();
        current = savepoints.getLast().current();
        committed = savepoints.getLast().committed();
        hasFailed = false;
    }

    void requireOpen(String what) {
        if (!isOpen())
            throw new PgError(SqlState.NO_ACTIVE_TRANSACTION, what + " needs a transaction; send BEGIN first");
    }

    private int find(String name) {
        requireOpen("a savepoint");
        for (int i = savepoints.size() - 1; i > 0; i--)
            if (savepoints.get(i).name().equals(name)) return i;
        throw new PgError(SqlState.UNKNOWN_SAVEPOINT, "there is no savepoint " + name);
    }
}
