package io.chronik.it.history;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// What can happen to a log: the rows of the table. Each happens once with all nodes up, and once while a node is down.
enum Event {
    UNCLEAN_ELECTION(Effect.REWINDS, Outage.ONLY_REPLICA, LogEvents::uncleanElection),
    RECOVERY(Effect.REWINDS, Outage.MAJORITY, LogEvents::recovery),
    CLUSTER_RESTORE(Effect.REWINDS, Outage.ALL_DISKS, LogEvents::clusterRestore),
    FORCED_PROMOTION(Effect.REPLACES, Outage.SITE, LogEvents::promotion),
    FAILBACK(Effect.REPLACES, Outage.SITE_AND_BACK, LogEvents::promotion),
    UNCLEAN_INTERNAL_TOPICS(Effect.REREADS, Outage.ONLY_INTERNAL_REPLICA, ClientEvents::lostState),
    RESTORE_TO_TIME(Effect.REPLACES, TopicEvents::restoreToTime),

    COMPACTION(Effect.REMOVES, LogEvents::compaction),
    COMPACTION_ON_AND_OFF(Effect.REMOVES, LogEvents::compactionOnAndOff),
    EXPIRED_TOMBSTONE(Effect.REMOVES, LogEvents::expiredTombstone),
    SKIPPED_DAMAGE(Effect.REMOVES, LogEvents::skippedDamage),
    ABORTED_TRANSACTION(Effect.KEEPS, row -> LogEvents.longTransaction(row, false)),
    LONG_TRANSACTION(Effect.KEEPS, row -> LogEvents.longTransaction(row, true)),

    RETENTION(Effect.REMOVES, LogEvents::retention),
    DELETE_RECORDS(Effect.REMOVES, LogEvents::deleteRecords),
    EMPTIED(Effect.REMOVES, LogEvents::deleteAllRecords),
    TIERING_OFF_AND_ON(Effect.REMOVES, LogEvents::tieringOffAndOn),
    STORE_OUTAGE(Effect.KEEPS, LogEvents::storeOutage),
    LOST_OBJECT(Effect.KEEPS, LogEvents::lostObject),

    RECREATION(Effect.REPLACES, TopicEvents::recreation),
    RECREATION_EMPTY(Effect.REPLACES, TopicEvents::recreation),
    UNDELETE(Effect.INTERRUPTS, TopicEvents::undelete),
    UNDELETE_AS(Effect.COPIES, TopicEvents::undeleteAs),
    RESTORE(Effect.COPIES, TopicEvents::restore),
    RESTORE_AS(Effect.COPIES, TopicEvents::restoreAs),
    ADDED_PARTITION(Effect.KEEPS, TopicEvents::addedPartition),
    QUIET_PAST_EXPIRY(Effect.KEEPS, TopicEvents::quietPastExpiry),

    MOVED_REPLICAS(Effect.KEEPS, TopicEvents::movedReplicas),
    LOST_REPLICA(Effect.KEEPS, Outage.ONLY_REPLICA, TopicEvents::lostReplica),
    FULL_DISK(Effect.KEEPS, Outage.FULL_DISK, TopicEvents::moreRecords),
    UPGRADE_BEGUN(Effect.KEEPS, Outage.FIRST_UPGRADED, TopicEvents::moreRecords),
    UPGRADE_FINALIZED(Effect.KEEPS, Outage.LAST_UPGRADED, TopicEvents::moreRecords),

    NEW_SCHEMA_VERSION(Effect.KEEPS, row -> row.schemas()::addField),
    RENAMED_FIELD(Effect.KEEPS, row -> row.schemas()::renameField),
    DELETED_SCHEMA_VERSION(Effect.KEEPS, row -> row.schemas()::replaceVersion),
    LATE_SCHEMA(Effect.KEEPS, SchemaEvents::lateImport),
    SCHEMA_CONTEXT(Effect.KEEPS, SchemaEvents::context),
    SCHEMA_ALIAS(Effect.KEEPS, SchemaEvents::alias),

    THROTTLING(Effect.KEEPS, ClientEvents::throttling),
    DENIED_CLIENTS(Effect.KEEPS, ClientEvents::denial),
    GROUP_RESET(Effect.REREADS, ClientEvents::groupReset),
    GROUP_DELETION(Effect.REREADS, ClientEvents::groupDeletion);

    final Effect effect;
    final Outage outage;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<Row, Steps> steps;

    Event(Effect effect, Function<Row, Steps> steps) {
        this(effect, Outage.NODE, steps);
    }

    Event(Effect effect, Outage outage, Function<Row, Steps> steps) {
        this.effect = effect;
        this.outage = outage;
        this.steps = steps;
    }

    /// All but those that need an earlier release.
    static List<Event> ofThisBuild() {
        return Stream.of(values())
                .filter(event -> event != UPGRADE_BEGUN && event != UPGRADE_FINALIZED)
                .toList();
    }

    Steps stepsFor(Row row) {
        return steps.apply(row);
    }

    /// The followers are then compared twice: before and after more records are written.
    boolean leavesTopicEmpty() {
        return this == EMPTIED || this == RECREATION_EMPTY;
    }

    /// Such a topic cannot be tiered.
    boolean compacts() {
        return this == COMPACTION || this == COMPACTION_ON_AND_OFF || this == EXPIRED_TOMBSTONE;
    }
}
