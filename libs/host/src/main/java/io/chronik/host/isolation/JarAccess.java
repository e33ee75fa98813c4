package io.chronik.host.isolation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Reads resources and services of the class path on a platform thread, because a virtual thread that does so can
/// deadlock the JVM (`docs/design/runtime.md`).
public final class JarAccess {
    @FunctionalInterface
    public interface Lookup<T> {
        T run() throws IOException;
    }

    private JarAccess() {}

    /// Blocks. Not for a class initializer, for whose end the other thread could wait.
    public static <T> T read(Lookup<T> lookup) {
        if (!Thread.currentThread().isVirtual()) return unchecked(lookup);
        try {
            return CompletableFuture.supplyAsync(
                            () -> unchecked(lookup),
                            Thread.ofPlatform().name("chronik-jars").daemon()::start)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static <T> T unchecked(Lookup<T> lookup) {
        try {
            return lookup.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
