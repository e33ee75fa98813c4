package io.chronik.admin.link;

import java.util.List;

/// What a new link copies, and what it does not.
///
/// @param topics the topics that are mirrored
/// @param skippedTopics the topics that match, but cannot be mirrored
/// @param groups how many consumer groups the source has, if their offsets are synced; likewise `acls` and `quotas`
/// @param notes everything else that does not carry over
public record LinkPlan(
        String name,
        String source,
        String sourceClusterId,
        List<Topic> topics,
        List<SkippedTopic> skippedTopics,
        int groups,
        int acls,
        int quotas,
        List<Note> notes)
        implements LinkResponse {

    /// @param replicationFactor in this cluster
    public record Topic(String topic, int partitions, int replicationFactor) {}

    /// @param kind `setting`, `replication`, `user`, `token`, `group`, `share-group`, `transactional-id`, `acl`,
    ///     `quota`, `schemas` or `topics`
    /// @param subject the names that the note is about, abbreviated if there are many
    /// @param text what does not carry over, and what to do about it
    public record Note(String kind, String subject, String text) {}
}
