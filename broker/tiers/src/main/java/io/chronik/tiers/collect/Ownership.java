package io.chronik.tiers.collect;

import io.chronik.metadata.tier.StoreClaim;
import io.chronik.tiers.owner.OriginalCluster;
import io.chronik.tiers.owner.OwnerMarker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// What the markers in a store mean for one node. Pure.
///
/// @param problem for the operator; empty if there is none
record Ownership(Ownership.State state, String problem) {
    /// The previous token of a cluster's first claim. Nothing is written under that claim.
    static final Uuid NO_TOKEN = Uuid.ZERO_UUID;

    private static final String TAKE_OVER = " `chronik storage claim`.";

    enum State {
        /// The newest marker is that of the claim in the metadata.
        OWNED,
        /// It is that of the previous claim, and the controller has yet to write the next.
        ROTATING,
        /// Ours, but from before a recovery, which may have lost metadata that refers to objects.
        RECOVERED,
        /// Neither the metadata nor the store has a confirmed claim.
        UNCLAIMED,
        /// The store lacks the marker that the metadata says was written.
        NOT_SHARED,
        /// The newest marker has this cluster's id and a token that the metadata lacks.
        COPY,
        /// Another cluster's, or the store of this node is not the one that its cluster has claimed.
        FOREIGN
    }

    /// @param keys all keys under [OwnerMarker#PREFIX]
    static Ownership of(
            List<String> keys, Optional<StoreClaim> committed, String url, String clusterId, int recoveries) {
        Optional<StoreClaim> claim = committed.filter(it -> it.url().equals(url) || !isFirst(it));
        if (claim.isPresent() && !claim.get().url().equals(url)) {
            return new Ownership(
                    State.FOREIGN,
                    "This node has chronik.storage.url=" + url + ", but its cluster has claimed "
                            + claim.get().url()
                            + ", so the node uploads nothing. Set the same URL on all nodes. If you have"
                            + " copied all objects to the new URL, then run" + TAKE_OVER);
        }
        for (String key : keys) {
            if (OwnerMarker.parse(key).isEmpty()) {
                return new Ownership(
                        State.FOREIGN,
                        "The store " + url + " has the owner marker " + key + ", which this"
                                + " release cannot read, so nothing is uploaded or deleted. Use another prefix, or delete that"
                                + " object if no cluster has written it.");
            }
        }
        long newest = newestGeneration(keys);
        List<OwnerMarker> owners = OwnerMarker.newest(keys);
        for (OwnerMarker owner : owners) {
            // Once the next claim is committed, it settles a tie that arose after the last was confirmed.
            if (claim.isPresent()
                    && owner.token().equals(claim.get().previousToken())
                    && newest + 1 == claim.get().generation()) return ours(State.ROTATING, owner, url, recoveries);
        }
        if (claim.isPresent()
                && owners.size() == 1
                && owners.getFirst().token().equals(claim.get().token()))
            return ours(State.OWNED, owners.getFirst(), url, recoveries);
        for (OwnerMarker owner : owners) {
            if (owner.clusterId().equals(clusterId)) continue;
            return new Ownership(
                    State.FOREIGN,
                    "The store " + url + " belongs to another cluster, " + owner.clusterId()
                            + ", so this cluster uploads and deletes nothing. Give each cluster a prefix of its own in"
                            + " chronik.storage.url. If the other cluster is gone for good, see" + TAKE_OVER);
        }
        if (owners.isEmpty() && claim.map(Ownership::isFirst).orElse(true)) return new Ownership(State.UNCLAIMED, "");
        if (claim.isPresent() && newest < claim.get().generation()) return notShared(url);
        return new Ownership(
                State.COPY,
                "The store " + url + " was last claimed by a copy of this cluster, or this cluster"
                        + " was restored from older data directories, so it uploads and deletes nothing. Give a copy a prefix of"
                        + " its own. If this is the only cluster with the id " + clusterId + ", run" + TAKE_OVER);
    }

    static Ownership occupied(String url, String key) {
        return new Ownership(
                State.FOREIGN,
                "The store " + url + " has objects, such as " + key + ", but no owner, so this"
                        + " cluster uploads and deletes nothing. Set chronik.storage.url to an empty prefix, or run"
                        + TAKE_OVER);
    }

    static boolean isFirst(StoreClaim claim) {
        return claim.previousToken().equals(NO_TOKEN);
    }

    static Stream<OwnerMarker> markers(List<String> keys) {
        return keys.stream().flatMap(key -> OwnerMarker.parse(key).stream());
    }

    static long newestGeneration(List<String> keys) {
        return markers(keys).mapToLong(OwnerMarker::generation).max().orElse(0);
    }

    /// A recovered cluster writes only once its original is gone.
    Ownership given(OriginalCluster.State original, String url) {
        return switch (original) {
            case GONE -> this;
            case UNKNOWN -> new Ownership(State.COPY, problem);
            case ALIVE ->
                new Ownership(
                        State.COPY,
                        "The cluster that this one was recovered from still writes to the store " + url
                                + ", so this one uploads and deletes nothing. Give a copy a prefix of its own. If the"
                                + " original is gone for good, run" + TAKE_OVER);
        };
    }

    boolean allowsWriting() {
        return state == State.OWNED || state == State.ROTATING || state == State.RECOVERED;
    }

    /// Whether a node can see this for a moment only because its image and its listing are not equally recent.
    boolean mayBeTransient() {
        return state == State.COPY || state == State.NOT_SHARED || state == State.UNCLAIMED;
    }

    private static Ownership ours(State state, OwnerMarker marker, String url, int recoveries) {
        if (marker.recoveries() == recoveries) return new Ownership(state, "");
        return new Ownership(
                State.RECOVERED,
                "The cluster was recovered from a lost majority, and its metadata may lack"
                        + " the last uploads, so nothing in the store " + url
                        + " is deleted. When you have checked that no"
                        + " records are missing, run" + TAKE_OVER);
    }

    private static Ownership notShared(String url) {
        String cause = url.startsWith("file:")
                ? "The directory must be one that all nodes share, such as an NFS mount."
                : "Check that all nodes use the same endpoint.";
        return new Ownership(
                State.NOT_SHARED,
                "The store " + url + " lacks this cluster's owner marker, so this node" + " uploads nothing. " + cause
                        + " If the store was emptied or replaced, run" + TAKE_OVER);
    }
}
