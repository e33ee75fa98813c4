package io.chronik.iceberg.state;

/// Going on would lose or double rows, so an operator must act. The message is a clause with the cause and the remedy.
public final class TableStopped extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TableStopped(String message) {
        super(message);
    }

    public static TableStopped missing(String url) {
        return diverged("the table's file " + url + " is missing, and it cannot go on unless that is restored");
    }

    /// The failure for a drop that could destroy another table.
    public static TableStopped mayBeInUse(String cause) {
        return new TableStopped(
                cause + ", so its files may still be in use; if they are not, repeat the drop with --force");
    }

    /// The failure for a table that no longer follows from its topic.
    public static TableStopped diverged(String cause) {
        return new TableStopped(
                cause + "; set " + TableSettings.NAME + " to start another table, which keeps this one");
    }

    /// The failure for a table that can go on, if the operator accepts that it differs from its topic.
    public static TableStopped resumable(String cause) {
        return new TableStopped(cause + "; chronik iceberg resume keeps its rows and continues with the present log");
    }

    /// @param decoded names what was decoded
    public static TableStopped misread(String decoded) {
        return needsAnotherTable(decoded
                + " with another schema than the topic's context and aliases give it now; change those back, or");
    }

    /// @param reason ends so that an instruction can follow
    public static TableStopped needsAnotherTable(String reason) {
        return new TableStopped(
                reason + " set " + TableSettings.NAME + " to start another table, which keeps this one");
    }
}
