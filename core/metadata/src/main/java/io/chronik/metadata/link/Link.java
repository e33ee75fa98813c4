package io.chronik.metadata.link;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/// A cluster link: the cluster that it copies from, and what it copies.
///
/// @param id distinguishes links that had the same name, and a retried creation from a second one
/// @param topics patterns of the topics to mirror; empty for all
/// @param excludedTopics patterns of the topics to leave out
/// @param throttleBytesPerSecond for the whole link, over all nodes; 0 for no limit
/// @param synced what follows the source besides records and partitions
public record Link(
        String name,
        Uuid id,
        LinkSource source,
        List<String> topics,
        List<String> excludedTopics,
        long throttleBytesPerSecond,
        Set<Synced> synced,
        State state) {

    public enum Synced {
        CONFIGS,
        GROUPS,
        ACLS,
        QUOTAS
    }

    public enum State {
        ACTIVE,
        /// Nothing follows the source until the link is resumed.
        PAUSED,
        /// The whole link was promoted. Only the offsets of groups that have not moved yet still follow.
        PROMOTED
    }

    public Link {
        topics = List.copyOf(topics);
        excludedTopics = List.copyOf(excludedTopics);
        synced = Collections.unmodifiableSet(new TreeSet<>(synced));
    }

    public Link with(State changed) {
        return new Link(name, id, source, topics, excludedTopics, throttleBytesPerSecond, synced, changed);
    }

    public Link syncing(Set<Synced> parts) {
        return new Link(name, id, source, topics, excludedTopics, throttleBytesPerSecond, parts, state);
    }
}
