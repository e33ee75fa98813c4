package io.chronik.cli.apply;

import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.cli.apply.file.DeclaredState.UserEntry;
import io.chronik.cli.apply.file.Place;
import io.chronik.cli.security.quota.QuotaOwner;
import io.chronik.protocol.trash.TrashResponse.TrashEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;

/// One change of a cluster, and the place that asks for it. An absent value of a setting resets it.
sealed interface PlannedChange {
    Place place();

    record CreateTopic(Place place, NewTopic topic) implements PlannedChange {}

    /// The topic keeps its owner.
    ///
    /// @param retention the entry's settings that say how long records are kept; an absent value resets one
    record Restore(Place place, TrashEntry topic, Map<String, Optional<String>> retention) implements PlannedChange {
        /// What the restore itself sets, before the topic's old retention can delete what the entry keeps. It cannot
        /// reset a limit, so it lifts that until the second plan does.
        Map<String, String> configs() {
            Map<String, String> configs = new TreeMap<>();
            retention.forEach((name, value) -> value.or(
                            () -> Optional.of("-1").filter(_ -> name.startsWith("retention.")))
                    .ifPresent(text -> configs.put(name, text)));
            return configs;
        }
    }

    record Adopt(Place place, String topic, Optional<String> before, String owner) implements PlannedChange {}

    record Configure(
            Place place, ConfigResource resource, Map<String, String> before, Map<String, Optional<String>> values)
            implements PlannedChange {}

    record AddPartitions(Place place, String topic, int before, int count) implements PlannedChange {}

    /// @param minInSync what an earlier change will have set
    record Resize(Place place, String topic, Optional<Integer> before, int replicas, Optional<Integer> minInSync)
            implements PlannedChange {}

    record Trash(Place place, String topic, boolean canBeUndone) implements PlannedChange {}

    record ConfigureSubject(
            Place place, String subject, Map<String, String> before, Map<String, Optional<String>> values)
            implements PlannedChange {}

    /// @param version the number that it is expected to get
    record Register(Place place, String subject, int version, SchemaDefinition schema) implements PlannedChange {}

    record SetQuota(Place place, QuotaOwner owner, Map<String, String> before, Map<String, Optional<String>> values)
            implements PlannedChange {}

    record AddAcl(Place place, AclBinding acl) implements PlannedChange {}

    record RemoveAcl(Place place, AclBinding acl) implements PlannedChange {}

    record Members(Place place, String group, List<String> users, boolean areAdded) implements PlannedChange {}

    record SetPassword(Place place, UserEntry user, List<ScramMechanism> mechanisms, boolean isNew)
            implements PlannedChange {}
}
