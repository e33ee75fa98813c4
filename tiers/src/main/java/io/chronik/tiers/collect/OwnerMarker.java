package io.chronik.tiers.collect;

import io.chronik.objectstore.Content;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/// An object whose key says that a cluster has claimed the store. The marker with the highest generation names the
/// owner. Markers are never replaced, so a request that arrives late cannot undo a newer claim.
///
///     owners/GENERATION-TOKEN-RECOVERIES-CLUSTER_ID
///
/// @param recoveries how often the cluster had been recovered from a lost majority
record OwnerMarker(long generation, Uuid token, int recoveries, String clusterId) {
    static final String PREFIX = "owners/";

    private static final Pattern FORM =
            Pattern.compile(PREFIX + "(\\d{18})-([0-9a-f]{16})([0-9a-f]{16})-(\\d{1,9})-([^/]+)");

    static Optional<OwnerMarker> parse(String key) {
        Matcher parts = FORM.matcher(key);
        if (!parts.matches()) return Optional.empty();
        OwnerMarker marker = new OwnerMarker(
                Long.parseLong(parts.group(1)),
                new Uuid(HexFormat.fromHexDigitsToLong(parts.group(2)), HexFormat.fromHexDigitsToLong(parts.group(3))),
                Integer.parseInt(parts.group(4)),
                parts.group(5));
        return marker.key().equals(key) ? Optional.of(marker) : Optional.empty();
    }

    String key() {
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

    /// Only for people who browse the store.
    Content content() {
        return Content.of(("The Chronik cluster " + clusterId + " stores its data here. Do not delete this object.\n")
                .getBytes(StandardCharsets.UTF_8));
    }
}
