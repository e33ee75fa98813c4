package io.chronik.simulator.queues.model;

/// What some seeds must run into, or a check would pass because it never applies.
public enum Situation {
    REDELIVERED,
    BACKED_OFF,
    DELAYED,
    RENEWED,
    ATTEMPT_RETURNED,
    ACKNOWLEDGEMENT_REJECTED,
    ABORTED_RECORD_SKIPPED,
    DEAD_LETTER,
    REDRIVEN,
    DELETED_WHILE_UNFINISHED,
    LOADED_UNFINISHED_RECORDS,
    STATE_WRITE_FAILED,
    STATE_TOPIC_PRUNED,
    REPLACED_LEADER_DELIVERED
}
