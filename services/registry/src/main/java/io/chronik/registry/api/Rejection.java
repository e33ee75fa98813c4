package io.chronik.registry.api;

import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.protocol.RegistryResponse;

/// Ends a request with an error response. [RegistryApi] catches it; it never leaves this package.
final class Rejection extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int errorCode;

    Rejection(int errorCode, String message) {
        super(message, null, false, false);
        this.errorCode = errorCode;
    }

    static Rejection invalidSchema(InvalidSchemaException cause) {
        return ErrorCode.INVALID_SCHEMA.because("Invalid schema: " + cause.getMessage());
    }

    static Rejection subjectNotFound(SubjectName subject) {
        return ErrorCode.SUBJECT_NOT_FOUND.because("Subject '" + subject + "' not found.");
    }

    RegistryResponse response() {
        return RegistryResponse.error(errorCode, String.valueOf(getMessage()));
    }
}
