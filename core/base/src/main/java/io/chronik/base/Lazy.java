package io.chronik.base;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that is built once, by the first thread that needs it. Thread-safe.
///
/// [#close()] closes the value if it was built and is `AutoCloseable`. A value that is first needed after that is
/// built and closed at once, so a late caller sees the same as if the value had been there all along.
public final class Lazy<T> implements Supplier<T>, AutoCloseable {
    private final Supplier<? extends T> builder;
    private volatile @Nullable T value;
    private boolean closed;

    /// If `builder` throws, the caller of [#get()] gets the exception and the next caller tries again.
    public Lazy(Supplier<? extends T> builder) {
        this.builder = builder;
    }

    @Override
    public T get() {
        T known = value;
        return known != null ? known : build();
    }

    private synchronized T build() {
        T known = value;
        if (known != null) return known;
        T built = builder.get();
        if (closed) close(built);
        value = built;
        return built;
    }

    /// The value, without building it.
    public Optional<T> ifBuilt() {
        return Optional.ofNullable(value);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) return;
            closed = true;
            if (value == null) return;
        }
        close(get());
    }

    private static void close(Object built) {
        if (!(built instanceof AutoCloseable closeable)) return;
        try {
            closeable.close();
        } catch (Exception failure) {
            throw new IllegalStateException(
                    "could not close " + built.getClass().getName(), failure);
        }
    }
}
