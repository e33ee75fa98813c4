package io.chronik.host.config.loader;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The flags of `chronik start` that map to settings, with null for a flag that was not given. `http` is host:port
/// or `off`. `cluster` lists the initial voters as `id@host:port,...`, and `join` lists members of an existing
/// cluster, both by their internal addresses.
public record StartFlags(
        @Nullable Path dataDir,
        @Nullable String listen,
        @Nullable String internal,
        @Nullable String http,
        @Nullable Integer portOffset,
        @Nullable Integer nodeId,
        @Nullable String cluster,
        @Nullable String join) {
    public static final StartFlags NONE = new StartFlags(null, null, null, null, null, null, null, null);
}
