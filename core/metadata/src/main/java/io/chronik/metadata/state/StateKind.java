package io.chronik.metadata.state;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.link.AccessEntry;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;

/// All that a cluster knows, and whether a backup and a link carry it. Each command and internal topic belongs to a
/// kind. A restore and the comparison of a link switch over the kinds without a default, so a new one does not compile
/// until both handle it. `docs/operations/disaster-recovery.md` has the table.
public enum StateKind {
    RECORDS("records", Carried.YES, Carried.YES),
    /// Which records are committed.
    TRANSACTIONS("transactions", Carried.YES, Carried.YES),
    TRANSACTIONAL_IDS("transactional ids", Carried.NO, Carried.NO, Topic.TRANSACTION_STATE_TOPIC_NAME),
    TOPIC_SETTINGS("topic settings", Carried.YES, Carried.PARTLY),
    GROUP_OFFSETS("group offsets", Carried.YES, Carried.YES, Topic.GROUP_METADATA_TOPIC_NAME),
    GROUP_SETTINGS("group settings", Carried.YES, Carried.NO),
    QUEUES("share groups", Carried.YES, Carried.NO, Topic.SHARE_GROUP_STATE_TOPIC_NAME, InternalTopics.REDRIVE),
    SCHEMAS("schemas", Carried.YES, Carried.NO, InternalTopics.SCHEMAS),
    /// Tables are in the object store, and are built again from the records.
    TABLES("Iceberg tables", Carried.PARTLY, Carried.NO),
    USERS("users", Carried.WITH_KEY, Carried.NO),
    TOKENS("delegation tokens", Carried.WITH_KEY, Carried.NO),
    LOGINS("logins", Carried.NO, Carried.NO),
    MEMBERS("user groups", Carried.YES, Carried.YES),
    ACLS("ACLs", Carried.YES, Carried.YES),
    REVOCATIONS("revocations", Carried.YES, Carried.YES),
    QUOTAS("quotas", Carried.YES, Carried.YES),
    CLUSTER_SETTINGS("cluster-wide settings", Carried.YES, Carried.NO),
    CLIENT_METRICS("client metrics subscriptions", Carried.YES, Carried.NO),
    FEATURES("feature levels", Carried.YES, Carried.NO),
    TRASH("the trash", Carried.NO, Carried.NO),
    LINKS("cluster links", Carried.NO, Carried.NO),
    /// The nodes, with their settings, replicas and ids, and the history of their failures.
    NODES("nodes", Carried.NO, Carried.NO);

    public enum Carried {
        YES,
        /// If the backup has a key.
        WITH_KEY,
        PARTLY,
        NO
    }

    private final String text;
    private final Carried byBackup;
    private final Carried byLink;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> topics;

    StateKind(String text, Carried byBackup, Carried byLink, String... topics) {
        this.text = text;
        this.byBackup = byBackup;
        this.byLink = byLink;
        this.topics = List.of(topics);
    }

    /// The kind's name in a message.
    public String text() {
        return text;
    }

    public Carried byBackup() {
        return byBackup;
    }

    public Carried byLink() {
        return byLink;
    }

    /// What the records of the topic hold.
    public static StateKind ofTopic(String name) {
        if (!InternalTopics.contains(name)) return RECORDS;
        return Stream.of(values())
                .filter(kind -> kind.topics.contains(name))
                .findFirst()
                .orElseThrow();
    }

    public static StateKind of(AccessEntry entry) {
        return switch (entry) {
            case AccessEntry.Acl _ -> ACLS;
            case AccessEntry.Member _ -> MEMBERS;
            case AccessEntry.Block _ -> REVOCATIONS;
            case AccessEntry.Quota _ -> QUOTAS;
        };
    }

    public static StateKind of(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> TOPIC_SETTINGS;
            case GROUP -> GROUP_SETTINGS;
            case CLIENT_METRICS -> CLIENT_METRICS;
            case BROKER, BROKER_LOGGER, UNKNOWN -> resource.equals(ClusterImage.ALL_NODES) ? CLUSTER_SETTINGS : NODES;
        };
    }

    public static StateKind of(Command command) {
        return switch (command) {
            case Command.CreateTopic _,
                    Command.AddPartitions _,
                    Command.DeleteTopic _,
                    TierCommand.SetRemoteLog _,
                    TierCommand.SetTopicOrigin _ -> RECORDS;
            case Command.AwaitGroups _ -> QUEUES;
            case Command.SetConfig set -> of(set.resource());
            case Command.SetFeature feature -> feature.name().equals(MetadataVersions.FEATURE) ? NODES : FEATURES;
            case Command.AllocateProducerIds _ -> TRANSACTIONAL_IDS;
            case SecurityCommand.SetCredential _, SecurityCommand.RemoveCredential _ -> USERS;
            case SecurityCommand.SetToken _, SecurityCommand.RemoveToken _ -> TOKENS;
            case SecurityCommand.AddLogin _, SecurityCommand.RemoveLogin _ -> LOGINS;
            case SecurityCommand.SetMembers _ -> MEMBERS;
            case SecurityCommand.AddAcls _, SecurityCommand.RemoveAcls _ -> ACLS;
            case SecurityCommand.SetRevocation _ -> REVOCATIONS;
            case SecurityCommand.SetQuotas _ -> QUOTAS;
            case TrashCommand _ -> TRASH;
            case LinkCommand _ -> LINKS;
            case Command.Noop _,
                    Command.RaftEpoch _,
                    Command.AddNode _,
                    Command.RemoveNode _,
                    Command.AddFormerDirectory _,
                    Command.RemoveFormerDirectory _,
                    Command.FenceNode _,
                    Command.UnfenceNode _,
                    Command.BeginShutdown _,
                    Command.DrainNode _,
                    Command.RecordNodeIndexes _,
                    Command.AssignPartition _,
                    Command.SetPartitionLeader _,
                    Command.UpdateIsr _,
                    BalancingCommand _,
                    RecoveryCommand _,
                    TierCommand.SetStoreClaim _,
                    TierCommand.SetClusterRestore _ -> NODES;
        };
    }
}
