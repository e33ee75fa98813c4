package io.chronik.tiers.owner;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the controller of a cluster with a backup writes to its store every few seconds, to show that it is alive.
/// Earlier releases ignore all keys under `checks/`.
///
///     checks/heartbeat: version | generation | intervalMs | retentionMs | nonce, as decimal numbers with spaces
///
/// @param generation of the writer's claim. The heartbeat says nothing about the owner of a later one.
/// @param intervalMs the writer's `chronik.backup.interval.ms`
/// @param retentionMs its `chronik.backup.retention.ms`
/// @param nonce differs from that of the previous heartbeat
public record Heartbeat(long generation, long intervalMs, long retentionMs, long nonce) {
    static final String KEY = "checks/heartbeat";

    private static final Pattern FORM = Pattern.compile("1 (\\d+) (\\d+) (\\d+) (-?\\d+)\n");

    /// Empty if there is none that this release can read.
    public static CompletableFuture<Optional<Heartbeat>> read(ObjectStore store) {
        return store.find(KEY).thenApply(found -> found.flatMap(Heartbeat::decode));
    }

    private static Optional<Heartbeat> decode(byte[] bytes) {
        Matcher parts = FORM.matcher(new String(bytes, StandardCharsets.US_ASCII));
        if (!parts.matches()) return Optional.empty();
        try {
            return Optional.of(new Heartbeat(
                    Long.parseLong(parts.group(1)),
                    Long.parseLong(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    Long.parseLong(parts.group(4))));
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    public CompletableFuture<Void> write(ObjectStore store) {
        String text = "1 " + generation + " " + intervalMs + " " + retentionMs + " " + nonce + "\n";
        return store.put(KEY, Content.of(text.getBytes(StandardCharsets.US_ASCII)));
    }

    /// The pause until the next one.
    long periodMs() {
        return Math.clamp(intervalMs / 4, 1_000, 10_000);
    }
}
