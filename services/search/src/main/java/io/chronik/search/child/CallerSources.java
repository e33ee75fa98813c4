package io.chronik.search.child;

import io.chronik.admin.scan.TopicSource;
import io.chronik.api.child.ChildAccess;
import io.chronik.base.Cap;
import java.util.LinkedHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Keeps the connections of recent callers, because connecting costs more than a search. Thread-safe.
final class CallerSources {
    private static final Cap MAX_IDLE = Cap.of("search.idle.sources", 16, 1);

    /// [#closeUnused] is called about once a second.
    private static final int MAX_IDLE_CALLS = 60;

    private static final class Entry {
        final TopicSource source;
        int users;
        int idleCalls;

        Entry(TopicSource source) {
            this.source = source;
        }
    }

    private final Function<ChildAccess, TopicSource> connect;
    private final LinkedHashMap<ChildAccess, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /// @param connect must not block
    CallerSources(Function<ChildAccess, TopicSource> connect) {
        this.connect = connect;
    }

    <T> T using(ChildAccess access, Function<TopicSource, T> action) {
        Entry entry = acquire(access);
        try {
            return action.apply(entry.source);
        } finally {
            release(entry);
        }
    }

    void closeUnused() {
        closeIdle(entry -> ++entry.idleCalls > MAX_IDLE_CALLS);
    }

    private synchronized Entry acquire(ChildAccess access) {
        Entry entry = entries.computeIfAbsent(access, _ -> new Entry(connect.apply(access)));
        entry.users++;
        entry.idleCalls = 0;
        return entry;
    }

    private void release(Entry entry) {
        synchronized (this) {
            entry.users--;
        }
        closeIdle(_ -> MAX_IDLE.isReachedBy(entries.size()));
    }

    /// Tests the entries that are not in use, the oldest first.
    private synchronized void closeIdle(Predicate<Entry> isExpired) {
        for (var all = entries.values().iterator(); all.hasNext(); ) {
            Entry entry = all.next();
            if (entry.users > 0 || !isExpired.test(entry)) continue;
            all.remove();
            entry.source.close();
        }
    }
}
