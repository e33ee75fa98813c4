package io.chronik.protocol;

/// The cause of a [Failure] that is another server's HTTP error.
public interface HttpStatus {
    int status();
}
