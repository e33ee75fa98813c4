package io.chronik.tiers.owner;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/// An object whose key says that a cluster has claimed the store. The marker with the highest generation names the
/// owner. Markers are never replaced, so a request that arrives late cannot undo a newer claim.
///
///     owners/GENERATION-TOKEN-RECOVERIES-CLUSTER_ID
///
/// @param recoveries how often the cluster had been recovered from a lost majority
public record OwnerMarker(long generation, Uuid token, int recoveries, String clusterId) {
    public static final String PREFIX = "owners/";

    private static final Pattern FORM =
            Pattern.compile(PREFIX + "(\\d{18})-([0-9a-f]{16})([0-9a-f]{16})-(\\d{1,9})-([^/]+)");

    public static Optional<OwnerMarker> parse(String key) {
        Matcher parts = FORM.matcher(key);
        if (!parts.matches()) return Optional.empty();
        OwnerMarker marker = new OwnerMarker(
                Long.parseLong(parts.group(1)),
                new Uuid(HexFormat.fromHexDigitsToLong(parts.group(2)), HexFormat.fromHexDigitsToLong(parts.group(3))),
                Integer.parseInt(parts.group(4)),
                parts.group(5));
        return marker.key().equals(key) ? Optional.of(marker) : Optional.empty();
    }

    /// The markers among `keys` that name the owner: one, unless the store is unclaimed or contested.
    public static List<OwnerMarker> newest(List<String> keys) {
        List<OwnerMarker> all =
                keys.stream().flatMap(key -> parse(key).stream()).toList();
        long newest = all.stream().mapToLong(OwnerMarker::generation).max().orElse(0);
        return all.stream().filter(marker -> marker.generation == newest).toList();
    }

    /// The cluster ids of the [#newest] markers.
    public static CompletableFuture<List<String>> owners(ObjectStore store) {
        return store.listAll(PREFIX)
                .thenApply(entries -> newest(
                                entries.stream().map(ObjectStore.Entry::key).toList())
                        .stream()
                        .map(OwnerMarker::clusterId)
                        .toList());
    }

    public String key() {
        return String.format(
                Locale.ROOT,
                "%s%018d-%016x%016x-%d-%s",
                PREFIX,
                generation,
                token.getMostSignificantBits(),
                token.getLeastSignificantBits(),
                recoveries,
                clusterId);
    }

    /// The content is only for people who browse the store.
    public Content content() {
        return Content.of(("The Chronik cluster " + clusterId + " stores its data here. Do not delete this object.\n")
                .getBytes(StandardCharsets.UTF_8));
    }
}
