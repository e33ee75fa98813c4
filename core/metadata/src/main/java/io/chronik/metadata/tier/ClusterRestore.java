package io.chronik.metadata.tier;

import java.util.List;

/// The restore from a backup that this cluster began with.
///
/// @param url of the store that has the backup
/// @param pointKey names the backup point, so that every controller continues with the same one
/// @param recoveryPointMs the backup has everything that was committed at this time; -1 if it was incomplete
/// @param wasProtected whether the source had ACLs or TLS
/// @param isComplete false while topics are still being created. No node serves clients until then.
/// @param notes sentences for the operator about what was left out or changed
public record ClusterRestore(
        String url,
        String pointKey,
        String sourceClusterId,
        long recoveryPointMs,
        long startedMs,
        boolean wasProtected,
        boolean isComplete,
        List<String> notes) {
    public ClusterRestore {
        notes = List.copyOf(notes);
    }

    public ClusterRestore completed() {
        return new ClusterRestore(
                url, pointKey, sourceClusterId, recoveryPointMs, startedMs, wasProtected, true, notes);
    }
}
