package io.chronik.quorum;

import java.net.InetSocketAddress;
import java.util.List;

/// The settings of the metadata quorum on this node.
///
/// @param address where other nodes reach `listener`, as it is written into the voter set: never a wildcard or port
///     0
/// @param bootstrap where to look for the cluster while the log names no voters, without this node's own address
/// @param autoJoin whether the node adds itself as a voter. A directory does so only once, so a removed voter stays
///     out
public record RaftSettings(
        String listener,
        InetSocketAddress address,
        List<InetSocketAddress> bootstrap,
        boolean autoJoin,
        Times times,
        Sizes sizes) {

    public RaftSettings {
        bootstrap = List.copyOf(bootstrap);
    }

    /// All in milliseconds.
    ///
    /// @param appendLinger how long a proposal may wait for others to share its fsync
    /// @param election the shortest election timeout; the library adds a random jitter of up to the same length
    /// @param electionBackoff with three voters, the second in the election order waits half of this
    /// @param fetch a follower that gets no response for this long starts an election, and a leader that gets no
    ///     fetches from a majority for 1.5 times as long resigns. It must exceed `fetchWait` plus the disk's
    ///     latency
    /// @param fetchWait how long the leader holds a fetch when there is nothing new
    public record Times(
            int appendLinger, int election, int electionBackoff, int fetch, int fetchWait, int request, int retry) {
        public static final Times DEFAULT = new Times(0, 300, 100, 1_000, 200, 1_000, 20);

        public Times {
            if (fetchWait >= fetch) {
                throw new IllegalArgumentException("the leader may keep a fetch for " + fetchWait
                        + " ms, and a follower gives the leader up after " + fetch + " ms");
            }
        }
    }

    /// @param snapshotEntries the number of entries between two snapshots
    /// @param segmentBytes the size of a log segment, which holds whole batches of up to 8 MiB
    /// @param retentionBytes how much log and how many older snapshots are kept before the newest one, for lagging
    ///     peers
    /// @param fetchBytes how much log a follower requests at a time
    /// @param fetchSnapshotBytes how much of a snapshot a follower requests at a time
    public record Sizes(
            long snapshotEntries, int segmentBytes, long retentionBytes, int fetchBytes, int fetchSnapshotBytes) {
        public static final Sizes DEFAULT = new Sizes(20_000, 16 << 20, 32L << 20);

        public Sizes(long snapshotEntries, int segmentBytes, long retentionBytes) {
            this(snapshotEntries, segmentBytes, retentionBytes, 8 << 20, 8 << 20);
        }

        public Sizes withFetch(int bytes, int snapshotBytes) {
            return new Sizes(snapshotEntries, segmentBytes, retentionBytes, bytes, snapshotBytes);
        }
    }

    /// The settings for a node that is alone, or knows no other node yet.
    public static RaftSettings defaults(String listener, InetSocketAddress address) {
        return new RaftSettings(listener, address, List.of(), false, Times.DEFAULT, Sizes.DEFAULT);
    }

    public RaftSettings withTimes(Times changed) {
        return new RaftSettings(listener, address, bootstrap, autoJoin, changed, sizes);
    }

    public RaftSettings withSizes(Sizes changed) {
        return new RaftSettings(listener, address, bootstrap, autoJoin, times, changed);
    }

    public RaftSettings withBootstrap(List<InetSocketAddress> members, boolean joins) {
        return new RaftSettings(listener, address, members, joins, times, sizes);
    }
}
