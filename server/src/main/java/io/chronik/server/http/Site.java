package io.chronik.server.http;

import io.chronik.server.http.HttpServer.Content;
import java.util.Optional;

/// Pages beside the node's own, which decide themselves who sees them. Any thread; may block.
@FunctionalInterface
public interface Site {
    Site NONE = (_, _) -> Optional.empty();

    /// Empty for a path that is not its own. `isSafeHost`: it was asked under a name that no other site can take.
    Optional<Content> answer(Request request, boolean isSafeHost);
}
