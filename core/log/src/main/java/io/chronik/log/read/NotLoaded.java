package io.chronik.log.read;

import java.util.concurrent.CompletableFuture;

/// A lookup needs data from the object store. It can be repeated when [#ready()] has completed, normally or not. It has
/// no stack trace, because it is an ordinary outcome.
public final class NotLoaded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<?> ready;

    public NotLoaded(CompletableFuture<?> ready) {
        super("the data is being downloaded", null, false, false);
        this.ready = ready;
    }

    public CompletableFuture<?> ready() {
        return ready;
    }
}
