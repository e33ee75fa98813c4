package io.chronik.simulator.tiers;

import io.chronik.objectstore.ObjectStore;
import io.chronik.simulator.ClientApis;
import io.chronik.tiers.collect.BackupRoots;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.store.WriteAccess;

/// The backup, as the simulated tiers see it.

public interface StoreUser {
    /// Adds it to a process. Returns what that process's collector must keep.
    BackupRoots install(ClientApis.Context node, ObjectStore store, WriteAccess access, Copier copier);

    /// Just before the change takes effect.
    void onPut(String key, byte[] bytes);

    void onDelete(String key);

    /// Whether an object that no topic needs may stay.
    boolean keeps(String key);
}
