package io.chronik.server.scrub;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// The keys whose latest value differs between replicas, as far as their logs have been merged. Replicas that are
/// compacted differently differ for a while, until the record comes that has replaced a value. Replicas are numbered
/// from 0. Not thread-safe.
final class DifferingKeys {
    /// The key is deleted, or has the value that all replicas had earlier.
    static final long NO_VALUE = -1;

    private final int replicaCount;
    private final int maxKeys;
    /// Keyed by hash: the offset of the latest value on each replica.
    private final Map<Long, long[]> latest = new HashMap<>();

    DifferingKeys(int replicaCount, int maxKeys) {
        this.replicaCount = replicaCount;
        this.maxKeys = maxKeys;
    }

    /// Applies the next record, which only the `holders` have. Returns false if there was no room for its key.
    ///
    /// @param mayAdd whether a key counts that does not differ yet
    boolean add(KeyPage.Key record, BitSet holders, boolean mayAdd) {
        if (holders.cardinality() == replicaCount) {
            latest.remove(record.hash());
            return true;
        }
        long[] offsets = latest.get(record.hash());
        if (offsets == null) {
            if (!mayAdd || record.isTombstone()) return true;
            if (latest.size() == maxKeys) return false;
            offsets = new long[replicaCount];
            Arrays.fill(offsets, NO_VALUE);
            latest.put(record.hash(), offsets);
        }
        for (int replica : holders.stream().toArray())
            offsets[replica] = record.isTombstone() ? NO_VALUE : record.offset();
        if (Arrays.stream(offsets).distinct().count() == 1) latest.remove(record.hash());
        return true;
    }

    /// Retention has deleted the values below `startOffset` on some replica.
    void forgetBelow(long startOffset) {
        latest.values()
                .removeIf(offsets -> Arrays.stream(offsets)
                                .map(offset -> offset < startOffset ? NO_VALUE : offset)
                                .distinct()
                                .count()
                        == 1);
    }

    /// For each key, the offset of its value on each replica.
    Collection<long[]> values() {
        return latest.values();
    }
}
