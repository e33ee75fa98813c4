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
///     checks/heartbeat: version | generation | recoveries | intervalMs | retentionMs | nonce, in decimal
///
/// @param generation of the writer's claim. The heartbeat says nothing about the owner of a later one.
/// @param recoveries how often the writer's cluster has been recovered from a lost majority
/// @param intervalMs the writer's `chronik.backup.interval.ms`
/// @param retentionMs its `chronik.backup.retention.ms`
/// @param nonce differs from that of the previous heartbeat
public record Heartbeat(long generation, int recoveries, long intervalMs, long retentionMs, long nonce) {
    static final String KEY = "checks/heartbeat";

    /// A margin for a slow request, or the election of another controller.
    static final long MARGIN_MS = 5_000;

    private static final Pattern FORM = Pattern.compile("1 (\\d+) (\\d+) (\\d+) (\\d+) (-?\\d+)\n");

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
                    Integer.parseInt(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    Long.parseLong(parts.group(4)),
                    Long.parseLong(parts.group(5))));
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    public CompletableFuture<Void> write(ObjectStore store) {
        String text = "1 " + generation + " " + recoveries + " " + intervalMs + " " + retentionMs + " " + nonce + "\n";
        return store.put(KEY, Content.of(text.getBytes(StandardCharsets.US_ASCII)));
    }

    /// The writer counts as gone after this long without the next one.
    long patienceMs() {
        return 2 * periodMs() + MARGIN_MS;
    }

    /// The pause until the next one.
    long periodMs() {
        return Math.clamp(intervalMs / 4, 1_000, 10_000);
    }
}
