package io.chronik.admin.link;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// The definition of a new link.
///
/// @param source the source's bootstrap servers, separated by commas
/// @param topics [patterns][TopicPatterns] of the topics to mirror; empty for all
/// @param throttleBytesPerSecond for the whole link; 0 for no limit
public record LinkSpec(
        String source,
        SourceProperties properties,
        List<String> topics,
        List<String> excludedTopics,
        long throttleBytesPerSecond,
        Set<Synced> synced) {

    /// Mirrors and syncs everything, without a throttle.
    public static LinkSpec of(String source, Map<String, String> properties) {
        return new LinkSpec(source, new SourceProperties(properties), List.of(), List.of(), 0, Set.of(Synced.values()));
    }

    public LinkSpec withTopics(List<String> included, List<String> excluded) {
        return new LinkSpec(source, properties, included, excluded, throttleBytesPerSecond, synced);
    }

    public LinkSpec withProperties(Map<String, String> changed) {
        return new LinkSpec(
                source, new SourceProperties(changed), topics, excludedTopics, throttleBytesPerSecond, synced);
    }

    public LinkSpec withThrottle(long bytesPerSecond) {
        return new LinkSpec(source, properties, topics, excludedTopics, bytesPerSecond, synced);
    }

    public LinkSpec withSynced(Set<Synced> changed) {
        return new LinkSpec(source, properties, topics, excludedTopics, throttleBytesPerSecond, changed);
    }
}
