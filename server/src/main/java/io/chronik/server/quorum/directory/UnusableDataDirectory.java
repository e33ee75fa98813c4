package io.chronik.server.quorum.directory;

/// The data directory is not one that this node may use. The message is one line for the operator and says what to
/// do; nothing on disk was changed.
public final class UnusableDataDirectory extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnusableDataDirectory(String message) {
        super(message);
    }

    public UnusableDataDirectory(String message, Throwable cause) {
        super(message, cause);
    }
}
