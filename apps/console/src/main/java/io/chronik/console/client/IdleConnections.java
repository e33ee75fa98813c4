package io.chronik.console.client;

import io.chronik.base.Cap;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Lends connections that serve one thread at a time, and keeps a few between uses. Thread-safe.
final class IdleConnections<C> implements AutoCloseable {
    private static final Cap MAX_IDLE = Cap.of("console.idle.connections", 2, 0);

    private final Supplier<C> opener;
    private final Consumer<C> closer;
    private final ArrayDeque<C> idle = new ArrayDeque<>();
    private boolean isClosed;

    IdleConnections(Supplier<C> opener, Consumer<C> closer) {
        this.opener = opener;
        this.closer = closer;
    }

    <T> T with(Function<C, T> work) {
        C connection = take();
        try {
            return work.apply(connection);
        } finally {
            giveBack(connection);
        }
    }

    private synchronized C take() {
        return idle.isEmpty() ? opener.get() : idle.pop();
    }

    private synchronized void giveBack(C connection) {
        if (isClosed || MAX_IDLE.isReachedBy(idle.size())) closer.accept(connection);
        else idle.push(connection);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        while (!idle.isEmpty()) closer.accept(idle.pop());
    }
}
