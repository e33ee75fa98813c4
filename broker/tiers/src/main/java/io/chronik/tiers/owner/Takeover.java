package io.chronik.tiers.owner;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An object whose key says that a cluster has taken the store over. The former owner may be alive, and need objects
/// that no backup point names. So nothing of an earlier generation is deleted for the backup's retention.
///
///     takeovers/GENERATION-UNTIL_MS
///
/// @param untilMs by the clock of the new owner, which is the one that deletes
public record Takeover(long generation, long untilMs) {
    private static final String PREFIX = "takeovers/";
    private static final Pattern FORM = Pattern.compile(PREFIX + "(\\d{1,18})-(\\d{1,18})");
    private static final long MAX_RETENTION_MS = Duration.ofDays(1_000_000).toMillis();

    /// Call it before the claim changes. The former owner's retention applies if it is the longer one.
    public static CompletableFuture<Void> record(ObjectStore store, long generation, long nowMs, long retentionMs) {
        return Heartbeat.read(store).thenCompose(former -> {
            long keptMs =
                    Math.max(retentionMs, former.map(Heartbeat::retentionMs).orElse(0L));
            return store.put(
                    new Takeover(generation, nowMs + Math.min(keptMs, MAX_RETENTION_MS)).key(),
                    Content.of(new byte[1]));
        });
    }

    public static CompletableFuture<List<Takeover>> list(ObjectStore store) {
        return store.listAll(PREFIX)
                .thenApply(entries -> entries.stream()
                        .map(entry -> FORM.matcher(entry.key()))
                        .filter(Matcher::matches)
                        .map(parts -> new Takeover(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))))
                        .toList());
    }

    /// Whether it applies to an object or a point of `writtenGeneration`.
    public boolean covers(long writtenGeneration) {
        return writtenGeneration < generation;
    }

    private String key() {
        return PREFIX + generation + "-" + untilMs;
    }
}
