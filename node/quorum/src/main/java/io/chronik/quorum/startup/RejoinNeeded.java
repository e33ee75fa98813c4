package io.chronik.quorum.startup;

/// A node that has no data yet has found that its cluster was recovered. Its start is repeated, to join the recovered
/// cluster.
public final class RejoinNeeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Runnable prepare;

    /// `prepare` changes the data directory, once everything of this start is closed.
    public RejoinNeeded(Runnable prepare) {
        super("the cluster was recovered; restart this node to join it");
        this.prepare = prepare;
    }

    public void prepare() {
        prepare.run();
    }
}
