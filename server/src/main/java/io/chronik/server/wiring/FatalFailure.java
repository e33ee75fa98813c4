package io.chronik.server.wiring;

/// Told what can't go on: the process must end, and acknowledge nothing more.
@FunctionalInterface
public interface FatalFailure {
    void fail(String what, Throwable cause);
}
