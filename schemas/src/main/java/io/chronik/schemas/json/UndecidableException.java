package io.chronik.schemas.json;

/// A validation or a comparison cannot be finished. The message is a clause that says why. Unchecked, because it
/// passes through networknt's validator.
final class UndecidableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UndecidableException(String reason) {
        super(reason, null, false, false);
    }
}
