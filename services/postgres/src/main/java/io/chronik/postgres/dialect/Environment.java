package io.chronik.postgres.dialect;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// What a query can find out about its session and the catalog before it runs.
public interface Environment {
    String database();

    String user();

    int processId();

    Optional<String> setting(String name);

    /// The schemas of the search path that exist, in order.
    List<String> schemas();

    /// Empty if there is no such object.
    ///
    /// @param kind `regclass`, `regtype` or `regnamespace`
    OptionalInt oidOf(String kind, String name);
}
