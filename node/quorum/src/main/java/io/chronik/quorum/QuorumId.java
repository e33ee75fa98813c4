package io.chronik.quorum;

import org.apache.kafka.common.Uuid;

/// Identifies a cluster between its nodes. Until the cluster is recovered from a lost majority, its text is just the
/// cluster id. Each recovery changes it, while clients go on seeing the same cluster id. Nodes send the text wherever
/// the protocol has a cluster id, so a node from before a recovery is rejected like one of another cluster, whichever
/// release it runs (`docs/design/membership.md`).
///
/// @param generation how often the cluster has been recovered
/// @param recoveryId tells apart two recoveries from the same generation
public record QuorumId(String clusterId, int generation, Uuid recoveryId) {
    private static final String SEPARATOR = "+recovery-";

    /// The id of a cluster that has never been recovered.
    public static QuorumId original(String clusterId) {
        return new QuorumId(clusterId, 0, Uuid.ZERO_UUID);
    }

    /// The inverse of [#toString]. Any text without a valid suffix is a cluster id.
    public static QuorumId parse(String text) {
        int at = text.lastIndexOf(SEPARATOR);
        String[] parts =
                at < 0 ? new String[0] : text.substring(at + SEPARATOR.length()).split("-", 2);
        if (parts.length < 2 || !parts[0].matches("[1-9][0-9]{0,8}") || !parts[1].matches("[\\w-]{22}"))
            return original(text);
        QuorumId parsed = new QuorumId(text.substring(0, at), Integer.parseInt(parts[0]), Uuid.fromString(parts[1]));
        return parsed.toString().equals(text) ? parsed : original(text);
    }

    /// The id after the next recovery.
    public QuorumId recovered(Uuid newRecoveryId) {
        return new QuorumId(clusterId, generation + 1, newRecoveryId);
    }

    /// Whether this is the same cluster as `other` after a later recovery.
    public boolean supersedes(QuorumId other) {
        return clusterId.equals(other.clusterId) && generation > other.generation;
    }

    /// Whether two survivors were recovered apart from each other, so that neither supersedes the other.
    public boolean rivals(QuorumId other) {
        return clusterId.equals(other.clusterId) && generation == other.generation && !equals(other);
    }

    @Override
    public String toString() {
        return generation == 0 ? clusterId : clusterId + SEPARATOR + generation + "-" + recoveryId;
    }
}
