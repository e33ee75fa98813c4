package io.chronik.simulator.tiers;

/// Cases that the invariants are about. A set of seeds that never reaches one of them proves too little.
public enum Situation {
    REMOTE_FETCH,
    REMOTE_FETCH_FROM_FOLLOWER,
    REMOTE_ABORT_SKIPPED,
    /// A fetch from the store returned aborted records whose marker is in a later object, or only in the local log.
    ABORT_MARKER_ELSEWHERE,
    REMOTE_TIMESTAMP_FOUND,
    REMOTE_EPOCH_END,
    FAILED_READ,
    CORRUPTED_RESPONSE,
    TRUNCATED_RESPONSE,
    LATE_PUT,
    FAILED_PUT_TOOK_EFFECT,
    /// A node finished an upload for a partition that it no longer leads.
    DEPOSED_UPLOAD,
    ENABLED_WITH_DATA,
    ENABLED_AGAIN,
    BACKUP_COPY,
    MANIFEST_PAGE,
    RECORDS_DELETED,
    EXPIRED,
    DISK_PRESSURE,
    /// A leader recognized a retried batch that was never in its local log.
    RETRY_AFTER_TAIL_COPY,
    UNCLEAN_LEADER_BEHIND_COPY,
    SEGMENTS_MERGED,
    GARBAGE_COLLECTED
}
