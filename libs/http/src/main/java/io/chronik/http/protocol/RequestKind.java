package io.chronik.http.protocol;

/// Each kind has connections of its own, so that it is served however many requests of the others are in progress.
public enum RequestKind {
    PROBE,
    MONITORING,
    OTHER
}
