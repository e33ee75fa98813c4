package io.chronik.admin.redrive;

import io.chronik.base.BoundedCache;

/// Keeps the letters that each [Redrive] has returned between its requests, so that it recognizes their later copies.
/// A pass that is not known here continues like one that was interrupted. Thread-safe.
public final class PausedRedrives {
    private static final long ENTRY_BYTES = 512;

    private record Key(String pass, Redrive.Cursor at) {}

    private final BoundedCache<Key, Redrive.Memory> paused =
            new BoundedCache<>(Runtime.getRuntime().maxMemory() / 64);

    /// @param pass equal only for the same user, group, dead-letter topic, filter and `dryRun`
    public synchronized Redrive resume(
            String pass,
            Redrive.Cursor at,
            RedriveCluster cluster,
            String group,
            RedriveFilter filter,
            boolean dryRun) {
        Key key = new Key(pass, at);
        Redrive.Memory memory = paused.get(key);
        paused.remove(key);
        return new Redrive(cluster, group, filter, dryRun, memory == null ? new Redrive.Memory() : memory);
    }

    /// Do not use `redrive` afterwards.
    public synchronized void pause(String pass, Redrive.Cursor at, Redrive redrive) {
        long sizeBytes = ENTRY_BYTES + 2L * pass.length() + redrive.memory.sizeBytes();
        paused.put(new Key(pass, at), redrive.memory, sizeBytes);
    }
}
