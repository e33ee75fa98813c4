package io.chronik.metadata.link;

/// Where an [AccessEntry] of a link's source stands in this cluster.
///
/// @param clusterId of the cluster in which a copy was first made; otherwise empty
public record AccessOrigin(Kind kind, String clusterId) {
    public static final AccessOrigin OWN = new AccessOrigin(Kind.OWN, "");
    public static final AccessOrigin REMOVED = new AccessOrigin(Kind.REMOVED, "");
    public static final AccessOrigin FORGOTTEN = new AccessOrigin(Kind.FORGOTTEN, "");

    public enum Kind {
        /// The link removes it when the source does.
        COPY,
        /// This cluster has it of its own. The link only reports when the source removes it.
        OWN,
        /// The source has it from this cluster, which has removed it since. The link does not bring it back.
        REMOVED,
        /// Appears only in a command: the link no longer knows it.
        FORGOTTEN
    }

    public static AccessOrigin copiedFrom(String clusterId) {
        return new AccessOrigin(Kind.COPY, clusterId);
    }

    public boolean isCopy() {
        return kind == Kind.COPY;
    }
}
