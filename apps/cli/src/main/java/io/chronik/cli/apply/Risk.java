package io.chronik.cli.apply;

/// What a change does to the records of a topic. The components are part of the JSON output.
///
/// @param topic a name, or `group:ID` for those topics of a share group that the caller may not describe
/// @param records how many it affects, counted by offsets, or [#UNKNOWN]
/// @param flag the option that permits it
record Risk(String topic, long records, String text, String flag) {
    static final String DATA_LOSS = "--allow-data-loss";
    static final String REPARTITION = "--allow-repartition";
    static final String PRUNE = "--prune";
    static final String OF_GROUP = "group:";
    static final long UNKNOWN = -1;

    /// Such as `topic orders`.
    String subject() {
        return topic.startsWith(OF_GROUP) ? "group " + topic.substring(OF_GROUP.length()) : "topic " + topic;
    }
}
