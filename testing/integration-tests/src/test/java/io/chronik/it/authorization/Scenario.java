package io.chronik.it.authorization;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/// A client that has every permission but one. ACLs can match a client's address, so each scenario connects from
/// its own loopback address, and all ACLs exist from the start. The permission is missing on the topics, groups and
/// transactional ids whose names start with `hidden` or `fresh`.
///
/// @param name the missing permission, such as `READ TOPIC`; with `, CLUSTER`, all permissions on the cluster are
///     missing too
/// @param acls the ACLs for this address only
record Scenario(String name, String address, List<AclCreation> acls) {
    /// Addresses that are allowed everything by a wildcard.
    private static final String WITH_WILDCARD = "127.0.0.0/22";

    static final String ADMINISTRATOR = "127.0.0.1";
    private static final List<String> PREFIXES = List.of("hidden", "fresh");
    private static final Map<ResourceType, Set<AclOperation>> OPERATIONS = new java.util.TreeMap<>(Map.of(
            ResourceType.TOPIC,
            Set.of(
                    AclOperation.READ,
                    AclOperation.WRITE,
                    AclOperation.CREATE,
                    AclOperation.DELETE,
                    AclOperation.ALTER,
                    AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.GROUP,
            Set.of(
                    AclOperation.READ,
                    AclOperation.DESCRIBE,
                    AclOperation.DELETE,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.CLUSTER,
            Set.of(
                    AclOperation.CREATE,
                    AclOperation.DELETE,
                    AclOperation.ALTER,
                    AclOperation.DESCRIBE,
                    AclOperation.CLUSTER_ACTION,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS,
                    AclOperation.IDEMPOTENT_WRITE),
            ResourceType.TRANSACTIONAL_ID,
            Set.of(AclOperation.DESCRIBE, AclOperation.WRITE, AclOperation.TWO_PHASE_COMMIT)));

    /// A client that lacks nothing; one for each permission; the same without permissions on the cluster; one that
    /// lacks everything; and two that are allowed only named prefixes.
    static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        all.add(new Scenario("nothing", "127.0.1.1", List.of()));
        all.add(onHost("everything", "127.0.1.2", AclOperation.ALL, List.of(ResourceType.values())));
        all.add(onHost("CLUSTER", "127.0.1.3", AclOperation.ALL, List.of(ResourceType.CLUSTER)));
        int host = 4;
        for (var kind : OPERATIONS.entrySet()) {
            for (AclOperation operation : kind.getValue().stream().sorted().toList()) {
                String missing = operation + " " + kind.getKey();
                all.add(onHost(missing, "127.0.1." + host, operation, List.of(kind.getKey())));
                if (kind.getKey() != ResourceType.CLUSTER) {
                    Scenario both = onHost(missing + ", CLUSTER", "127.0.2." + host, operation, List.of(kind.getKey()));
                    both.acls.add(
                            acl(ResourceType.CLUSTER, "*", PatternType.LITERAL, both.address, AclOperation.ALL, false));
                    all.add(both);
                }
                host++;
            }
        }
        all.add(byPrefix("a wildcard", "127.0.4.1", List.of("open", "hidden", "fresh")));
        all.add(byPrefix("any ACL", "127.0.4.2", List.of("open")));
        return all;
    }

    /// A client without a wildcard, and without permissions on the cluster. It is denied when a broker authorizes
    /// another name than the resource's, which a wildcard would allow.
    private static Scenario byPrefix(String name, String host, List<String> prefixes) {
        List<AclCreation> allowed = new ArrayList<>();
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID))
            prefixes.forEach(
                    prefix -> allowed.add(acl(type, prefix, PatternType.PREFIXED, host, AclOperation.ALL, true)));
        return new Scenario(name, host, allowed);
    }

    private static Scenario onHost(String name, String host, AclOperation operation, List<ResourceType> types) {
        List<AclCreation> denied = new ArrayList<>();
        for (ResourceType type : types) {
            if (type == ResourceType.ANY || type == ResourceType.UNKNOWN) {
                continue;
            }
            if (type == ResourceType.CLUSTER || operation == AclOperation.ALL) {
                denied.add(acl(type, "*", PatternType.LITERAL, host, operation, false));
            } else {
                PREFIXES.forEach(prefix -> denied.add(acl(type, prefix, PatternType.PREFIXED, host, operation, false)));
            }
        }
        return new Scenario(name, host, denied);
    }

    /// The wildcards, then each scenario's own ACLs.
    static CreateAclsRequestData aclRequest(List<Scenario> scenarios) {
        CreateAclsRequestData request = new CreateAclsRequestData();
        for (ResourceType type : ResourceType.values()) {
            if (type != ResourceType.ANY && type != ResourceType.UNKNOWN) {
                request.creations().add(acl(type, "*", PatternType.LITERAL, WITH_WILDCARD, AclOperation.ALL, true));
            }
        }
        scenarios.forEach(scenario -> request.creations().addAll(scenario.acls));
        return request;
    }

    private static AclCreation acl(
            ResourceType type, String name, PatternType pattern, String host, AclOperation operation, boolean allow) {
        return new AclCreation()
                .setResourceType(type.code())
                .setResourceName(type == ResourceType.CLUSTER ? "kafka-cluster" : name)
                .setResourcePatternType(pattern.code())
                .setPrincipal("User:ANONYMOUS")
                .setHost(host)
                .setOperation(operation.code())
                .setPermissionType((allow ? AclPermissionType.ALLOW : AclPermissionType.DENY).code());
    }
}
