package io.chronik.quorum.directory;

/// This node must not use the data directory, and has changed nothing in it. The message is one line that tells the
/// operator what to do.
public final class UnusableDataDirectory extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnusableDataDirectory(String message) {
        super(message);
    }

    public UnusableDataDirectory(String message, Throwable cause) {
        super(message, cause);
    }
}
