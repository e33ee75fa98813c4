package io.chronik.admin.link;

import java.util.List;
import java.util.Optional;
import java.util.Set;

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
        Optional<Set<Synced>> synced) {}
