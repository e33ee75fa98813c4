package io.chronik.metadata;

import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// The metadata versions that a release supports. The version increases when a release adds a command, a version of
/// a command, or anything else that all nodes must understand.
///
/// A cluster stays at its finalized version, the feature [#FEATURE], until an operator raises it with
/// UpdateFeatures. That requires all nodes to support the new version, and nothing of it is written earlier. So
/// nodes can be upgraded one by one, and rolled back, as long as the version has not been raised.
///
/// @param requiredVersion the version that a command requires, in the form in which it is written
public record MetadataVersions(Supported supported, ToIntFunction<Command> requiredVersion) {
    public static final String FEATURE = "chronik.metadata.version";

    /// The version of a cluster that has never raised it.
    public static final short FIRST = 1;

    /// Adds no command, but logs that track open transactions. An older node would treat their records as
    /// committed.
    public static final short TRANSACTIONS = 2;

    /// Credentials, ACLs, delegation tokens and quotas.
    public static final short SECURITY = 3;

    /// Adds no command, but the schema registry's topic. An older node could not serve it as its leader, and would
    /// let clients write to it.
    public static final short SCHEMA_REGISTRY = 4;

    /// Cluster links, the trash for deleted topics, and the state of automatic balancing.
    public static final short OPERATIONS = 5;

    /// Share groups, streams groups, client metrics subscriptions, and their settings. An older node could not serve
    /// as their coordinator.
    public static final short QUEUES = 6;

    /// Tiered storage and backup. An older node would take its local log for the whole partition.
    public static final short TIERS = 7;

    /// Eligible leader replicas, and elections that compare logs. An older leader would commit records that those
    /// replicas lack. Also cuts and merged objects in backups, more notations of due times, what links
    /// remember, and the topics that await their groups.
    public static final short FAULT_TOLERANCE = 8;

    /// The former data directories of nodes, Raft's epochs in snapshots, the gaps of mirrors, and certificates that
    /// nodes renew. An older node would present a node's issuer as part of its chain. Also user groups, logins and
    /// revocations, which it would not enforce.
    public static final short LONG_ABSENCES = 9;

    /// The record of lost history, and formats in which a copy of a log has all that its source knew. An older node
    /// could not read them. Also users whose groups are unknown, to whom it would apply no DENY ACL of a group.
    public static final short WHOLE_COPIES = 10;

    // A version can bring several features. Code tests the name of its own.
    public static final short BALANCING = OPERATIONS;
    public static final short TRASH = OPERATIONS;
    public static final short LINKS = OPERATIONS;
    public static final short CLUSTER_RECOVERY = OPERATIONS;
    public static final short JOURNAL_SECTORS = OPERATIONS;

    public static final short CLIENT_METRICS = QUEUES;

    public static final short SEARCH = TIERS;
    public static final short ADOPTED_PRODUCERS = TIERS;

    public static final short ELIGIBLE_LEADERS = FAULT_TOLERANCE;
    public static final short HAND_OVERS = FAULT_TOLERANCE;
    public static final short LEASES = FAULT_TOLERANCE;
    public static final short AWAITED_GROUPS = FAULT_TOLERANCE;
    public static final short JOURNAL_OVERLAP = FAULT_TOLERANCE;
    public static final short LINK_CREDENTIALS = FAULT_TOLERANCE;
    public static final short LINK_OFFSETS = FAULT_TOLERANCE;
    public static final short MIRROR_COMPARISON = FAULT_TOLERANCE;
    public static final short DUE_TIME_NOTATIONS = FAULT_TOLERANCE;
    public static final short TIERED_QUEUES = FAULT_TOLERANCE;
    public static final short BACKFILL = FAULT_TOLERANCE;
    public static final short BACKUP_CUTS = FAULT_TOLERANCE;
    public static final short OBJECT_CHECKS = FAULT_TOLERANCE;
    public static final short MERGED_OBJECTS = FAULT_TOLERANCE;
    public static final short QUERY_CUTS = FAULT_TOLERANCE;

    public static final short FORMER_DIRECTORIES = LONG_ABSENCES;
    public static final short RAFT_EPOCHS = LONG_ABSENCES;
    public static final short MIRROR_GAPS = LONG_ABSENCES;
    public static final short CERTIFICATE_RENEWAL = LONG_ABSENCES;
    public static final short IDENTITIES = LONG_ABSENCES;
    public static final short LOGINS = LONG_ABSENCES;
    public static final short ICEBERG_FORMAT_2 = LONG_ABSENCES;
    public static final short TRASHED_MIRROR_GAPS = WHOLE_COPIES;
    public static final short LOST_HISTORY = WHOLE_COPIES;

    /// Share state has the keys of waiting records, and the redrive ledger gives its letters in pages.
    public static final short WHOLE_QUEUES = WHOLE_COPIES;
    public static final short UNKNOWN_GROUPS = WHOLE_COPIES;
    public static final short SUBJECT_BASES = WHOLE_COPIES;
    public static final short RESTORE_SOURCES = WHOLE_COPIES;
    public static final short EMPTY_MIRRORS = WHOLE_COPIES;
    public static final short SHARED_ACCESS = WHOLE_COPIES;

    public static final MetadataVersions OF_THIS_RELEASE =
            new MetadataVersions(new Supported(FIRST, WHOLE_COPIES), MetadataVersions::requiredBy);

    /// A release that adds a command, or a version of one, assigns it the next metadata version here. Each
    /// command is listed, so that a new one does not compile without its version.
    private static int requiredBy(Command command) {
        if (Command.hasElr(command)) return ELIGIBLE_LEADERS;
        return switch (command) {
            case Command.AddFormerDirectory _, Command.RemoveFormerDirectory _ -> FORMER_DIRECTORIES;
            case RecoveryCommand.RecordLoss _ -> LOST_HISTORY;
            case Command.RaftEpoch _ -> RAFT_EPOCHS;
            case Command.AwaitGroups _ -> AWAITED_GROUPS;
            case Command.SetConfig set ->
                set.resource().type() == ConfigResource.Type.CLIENT_METRICS ? CLIENT_METRICS : FIRST;
            case Command.Noop _,
                    Command.CreateTopic _,
                    Command.AddPartitions _,
                    Command.DeleteTopic _,
                    Command.AllocateProducerIds _,
                    Command.AddNode _,
                    Command.RemoveNode _,
                    Command.FenceNode _,
                    Command.UnfenceNode _,
                    Command.BeginShutdown _,
                    Command.DrainNode _,
                    Command.RecordNodeIndexes _,
                    Command.SetFeature _,
                    Command.AssignPartition _,
                    Command.SetPartitionLeader _,
                    Command.UpdateIsr _ -> FIRST;
            case SecurityCommand.SetMembers _, SecurityCommand.SetRevocation _ -> IDENTITIES;
            case SecurityCommand.AddLogin _, SecurityCommand.RemoveLogin _ -> LOGINS;
            case SecurityCommand.SetToken set -> set.token().groups().isEmpty() ? SECURITY : IDENTITIES;
            case SecurityCommand.SetCredential _,
                    SecurityCommand.RemoveCredential _,
                    SecurityCommand.AddAcls _,
                    SecurityCommand.RemoveAcls _,
                    SecurityCommand.RemoveToken _,
                    SecurityCommand.SetQuotas _ -> SECURITY;
            case LinkCommand.SetMirrorGaps _ -> MIRROR_GAPS;
            case LinkCommand.TrackAccess _, LinkCommand.SetAccessTerm _ -> SHARED_ACCESS;
            case LinkCommand.TrackLinkOffsets _ -> LINK_OFFSETS;
            case LinkCommand.SetMirror set when !set.mirror().emptyPartitions().isEmpty() -> EMPTY_MIRRORS;
            case LinkCommand.SetMirror set -> set.mirror().state().hasComparison() ? MIRROR_COMPARISON : LINKS;
            case LinkCommand.SetLink _,
                    LinkCommand.RemoveLink _,
                    LinkCommand.SetLinkProblems _,
                    LinkCommand.TrackLinkAcls _,
                    LinkCommand.UntrackLinkAcls _,
                    LinkCommand.TrackLinkQuotas _ -> LINKS;
            case BalancingCommand.SetRebalance _, BalancingCommand.BeginResize _, BalancingCommand.EndResize _ ->
                BALANCING;
            case TierCommand.SetTopicOrigin set -> set.origin().sourceIds().isEmpty() ? TIERS : RESTORE_SOURCES;
            case TierCommand.SetRemoteLog _, TierCommand.SetStoreClaim _, TierCommand.SetClusterRestore _ -> TIERS;
            case RecoveryCommand.RecordRecovery _, RecoveryCommand.BeginRegrowth _, RecoveryCommand.EndRegrowth _ ->
                CLUSTER_RECOVERY;
            case TrashCommand.TrashTopic _,
                    TrashCommand.SetTrashedPartitions _,
                    TrashCommand.RestoreTopic _,
                    TrashCommand.PurgeTopic _,
                    TrashCommand.DropTrashedReplicas _,
                    TrashCommand.RecordTransactionOutcome _,
                    TrashCommand.AddTrashedTopic _,
                    TrashCommand.AddTopicDeletion _ -> TRASH;
        };
    }

    /// The range of versions that a node supports.
    public record Supported(short oldest, short newest) {
        public static final Supported FIRST_ONLY = new Supported(FIRST, FIRST);

        public boolean contains(short level) {
            return level >= oldest && level <= newest;
        }

        @Override
        public String toString() {
            return oldest == newest ? "version " + oldest : "versions " + oldest + " to " + newest;
        }
    }

    public static short finalized(ClusterImage image) {
        return image.features().getOrDefault(FEATURE, FIRST);
    }

    /// True in a new cluster until its first node registers, which chooses the version.
    public static boolean isUndecided(ClusterImage image) {
        return image.nodes().isEmpty() && !image.features().containsKey(FEATURE);
    }

    /// @throws UnsupportedVersionException if `command` requires a newer version than the cluster's
    public void check(Command command, ClusterImage image) {
        require(image, requiredVersion.applyAsInt(command), command.getClass().getSimpleName());
    }

    /// @param feature the subject of the error message, such as "The schema registry"
    /// @throws UnsupportedVersionException if the cluster has not been finalized at `version` or later
    public static void require(ClusterImage image, int version, String feature) {
        if (finalized(image) < version) throw new UnsupportedVersionException(notFinalized(image, version, feature));
    }

    /// Explains that `feature` needs `version`, and how to get there.
    public static String notFinalized(ClusterImage image, int version, String feature) {
        return feature + " needs metadata version " + version + ", and the cluster is at version " + finalized(image)
                + ". When all nodes run this release and you will not roll back, run `chronik cluster upgrade"
                + " finalize`.";
    }

    /// What users get with `version`. Empty if this release does not know it.
    public static Optional<String> features(int version) {
        return Optional.ofNullable(
                switch (version) {
                    case FIRST -> "topics, configs and nodes";
                    case TRANSACTIONS -> "transactions";
                    case SECURITY -> "users, ACLs, quotas and delegation tokens";
                    case SCHEMA_REGISTRY -> "the schema registry and schema validation";
                    case OPERATIONS -> "cluster links, the trash for deleted topics, and automatic balancing";
                    case QUEUES -> "share groups, streams groups and client metrics subscriptions";
                    case TIERS -> "tiered storage and backup to an object store";
                    case FAULT_TOLERANCE ->
                        "eligible leader replicas, consistent backup points, and encrypted link credentials";
                    case LONG_ABSENCES ->
                        "data directories that return, certificates that nodes renew, new Iceberg formats, user groups"
                                + " and logins";
                    case WHOLE_COPIES ->
                        "a new format of producer snapshots, the record of lost history, and links that copy user groups and revocations";
                    default -> null;
                });
    }
}
