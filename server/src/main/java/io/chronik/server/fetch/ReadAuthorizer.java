package io.chronik.server.fetch;

import io.chronik.server.net.ClientRequest;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which topics a client may read. A fetch session outlives changes to the ACLs, so the fetch handler
/// checks each topic on every fetch.
@FunctionalInterface
public interface ReadAuthorizer {
    /// Allows everything.
    ReadAuthorizer ALL = _ -> null;

    /// A test for topic names, or null if the sender may read everything. It can be used on any thread until the
    /// request is completed.
    @Nullable
    Predicate<String> of(ClientRequest request);
}
