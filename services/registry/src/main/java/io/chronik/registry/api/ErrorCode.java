package io.chronik.registry.api;

/// Confluent's error codes. The HTTP status is the first three digits.
enum ErrorCode {
    BAD_REQUEST(400),
    NO_ROUTE(404),
    METHOD_NOT_ALLOWED(405),
    UNPROCESSABLE(422),
    FORBIDDEN(40301),
    SUBJECT_NOT_FOUND(40401),
    VERSION_NOT_FOUND(40402),
    SCHEMA_NOT_FOUND(40403),
    SUBJECT_SOFT_DELETED(40404),
    SUBJECT_NOT_SOFT_DELETED(40405),
    VERSION_SOFT_DELETED(40406),
    VERSION_NOT_SOFT_DELETED(40407),
    CONFIG_NOT_FOUND(40408),
    MODE_NOT_FOUND(40409),
    INCOMPATIBLE(40901),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_LEVEL(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    STILL_REFERENCED(42206),
    ID_MISMATCH(42207),
    INVALID_SUBJECT(42208),
    SCHEMA_TOO_LARGE(42209),
    INVALID_RULE_SET(42210),
    CONTEXT_NOT_EMPTY(42211);

    private final int code;

    ErrorCode(int code) {
        this.code = code;
    }

    Rejection because(String message) {
        return new Rejection(code, message);
    }
}
