package io.chronik.schemas.json.graph;

/// A validation or a comparison cannot be finished. The message is a clause that says why. Unchecked, because it
/// passes through networknt's validator.
public final class UndecidableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UndecidableException(String reason) {
        super(reason, null, false, false);
    }
}
