package io.chronik.cli.apply;

/// What a change does to the records of a topic. The components are part of the JSON output.
///
/// @param records how many it affects, counted by offsets
/// @param flag the option that permits it
record Risk(String topic, long records, String text, String flag) {
    static final String DATA_LOSS = "--allow-data-loss";
    static final String REPARTITION = "--allow-repartition";
    static final String PRUNE = "--prune";
}
