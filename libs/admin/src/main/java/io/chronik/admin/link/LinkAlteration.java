package io.chronik.admin.link;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Changes to a link's [definition][LinkSpec]. What is empty stays as it is.
///
/// @param source another address of the same cluster
/// @param properties replace all of the link's properties
/// @param topics a mirror topic that no longer matches is paused
public record LinkAlteration(
        Optional<String> source,
        Optional<SourceProperties> properties,
        Optional<List<String>> topics,
        Optional<List<String>> excludedTopics,
        Optional<Long> throttleBytesPerSecond,
        Optional<Set<Synced>> synced) {
    public static LinkAlteration ofProperties(Map<String, String> values) {
        return new LinkAlteration(
                Optional.empty(),
                Optional.of(new SourceProperties(values)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public LinkAlteration mapProperties(UnaryOperator<Map<String, String>> change) {
        return new LinkAlteration(
                source,
                properties.map(given -> new SourceProperties(change.apply(given.values()))),
                topics,
                excludedTopics,
                throttleBytesPerSecond,
                synced);
    }
}
