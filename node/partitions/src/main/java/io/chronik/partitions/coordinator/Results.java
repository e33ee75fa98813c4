package io.chronik.partitions.coordinator;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Joins the results of a request's parts.
public final class Results {
    private Results() {}

    /// Completes when all of `parts` have: with their results in order, or with the failure of one.
    public static <T> CompletableFuture<List<T>> ofAll(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(_ -> parts.stream().map(CompletableFuture::resultNow).toList());
    }
}
