package io.chronik.protocol.cost;

import io.chronik.protocol.identity.IdentityResponse.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;

/// A change that a client considers.
public sealed interface Proposal {
    /// The proposals of one request are judged together.
    sealed interface OfAccess extends Proposal {}

    /// @param name of a topic, a group or a node; empty for all nodes
    record Configure(ConfigResource.Type type, String name, Map<String, String> set, List<String> reset)
            implements Proposal {
        public ConfigResource resource() {
            return new ConfigResource(type, name);
        }
    }

    record AddPartitions(String topic) implements Proposal {}

    /// @param startOffsets the first offset to keep, by partition
    record Trim(String topic, Map<Integer, Long> startOffsets) implements Proposal {}

    record DeleteTopic(String topic, boolean purges) implements Proposal {}

    /// A topic returns from the trash with other settings.
    record Restore(Uuid id, Configure settings) implements Proposal {}

    record DeleteGroup(String group) implements Proposal {}

    record DeleteOffsets(String group, Set<String> topics) implements Proposal {}

    record AddAcl(Rule acl) implements OfAccess {}

    record RemoveAcl(Rule acl) implements OfAccess {}

    record AddMembers(String group, List<String> users) implements OfAccess {}

    record RemoveMembers(String group, List<String> users) implements OfAccess {}

    /// An absent value resets its setting.
    static Configure configure(ConfigResource.Type type, String name, Map<String, Optional<String>> values) {
        Map<String, String> set = new TreeMap<>();
        values.forEach((setting, value) -> value.ifPresent(text -> set.put(setting, text)));
        List<String> reset = values.keySet().stream()
                .filter(setting -> !set.containsKey(setting))
                .toList();
        return new Configure(type, name, set, reset);
    }

    static Proposal adding(AclBinding acl) {
        return new AddAcl(Rule.of(acl));
    }

    static Proposal removing(AclBinding acl) {
        return new RemoveAcl(Rule.of(acl));
    }
}
