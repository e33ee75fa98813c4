package io.chronik.objectstore;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request to an object store has failed. The message is for the operator: what failed, on which object, why, and
/// what to do about it.
public final class StoreFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Kind {
        NO_SUCH_OBJECT,
        /// The object is shorter than expected, or its content is wrong.
        DAMAGED_OBJECT,
        NO_SUCH_BUCKET,
        WRONG_REGION,
        /// Credentials are missing or wrong.
        AUTHENTICATION,
        EXPIRED_CREDENTIALS,
        ACCESS_DENIED,
        TLS,
        THROTTLED,
        TIMEOUT,
        UNREACHABLE,
        /// The response ended early.
        TRUNCATED,
        /// An error of the store, also one inside a response with status 200.
        SERVER_ERROR,
        /// The [Content] could not be read.
        CONTENT
    }

    private final Kind kind;

    public StoreFailure(Kind kind, String message) {
        this(kind, message, null);
    }

    public StoreFailure(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /// Whether `thrown` is, or was caused by, a failure of one of `kinds`.
    public static boolean is(Throwable thrown, Kind... kinds) {
        return in(thrown)
                .filter(failure -> List.of(kinds).contains(failure.kind))
                .isPresent();
    }

    /// The failure that `thrown` is or was caused by, such as the cause of a `CompletionException`.
    public static Optional<StoreFailure> in(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof StoreFailure failure) return Optional.of(failure);
        }
        return Optional.empty();
    }
}
