package io.chronik.metadata.codec;

/// The metadata log or a snapshot contains something that this release cannot decode. It is never skipped, because
/// a node that missed a change would diverge from the others for good.
public final class MalformedCommand extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedCommand(String message) {
        super(message);
    }

    MalformedCommand(String message, Throwable cause) {
        super(message, cause);
    }
}
