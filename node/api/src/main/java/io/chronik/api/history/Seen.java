package io.chronik.api.history;

/// What a follower that keeps a copy of records has already taken into account, so that [Fate] tells it only what is
/// new. [LogFacts#seen] gives the value to store.
///
/// @param topic the name by which it knows the topic
/// @param startOffset it has no record below this offset
/// @param purgedEndOffset it has no record that a tombstone or marker below this offset had removed
/// @param lossCount the partition's losses that it has handled; 0 for state of an older release
public record Seen(String topic, long startOffset, long purgedEndOffset, int lossCount) {}
