package io.chronik.bench.load;

import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.identity.IdentityRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Creates users and ACLs on a broker.
public final class UsersAndAcls implements AutoCloseable {
    public static final String APPLICATION = "application";

    private static final String PREFIX = "bench-";
    private static final int OTHER_RULES = 1_000;
    private static final int TIMEOUT_SECONDS = 60;
    private static final int HASH_ROUNDS = 4096;

    private final Target target;
    private final Admin admin;

    /// `target` lets everybody do everything.
    public UsersAndAcls(Target target) {
        this.target = target;
        this.admin = admin(target);
    }

    /// Runs `work` while [#APPLICATION] may use the benchmark's topics and groups, among many ACLs of other users.
    public static <T> T withApplication(Target target, Supplier<T> work) {
        String user = "User:" + APPLICATION;
        List<AclBinding> rules = new ArrayList<>();
        for (int i = 0; i < OTHER_RULES; i++)
            rules.add(rule("User:team-" + i, AclOperation.READ, "team-" + i + "-", PatternType.PREFIXED));
        rules.add(rule(user, AclOperation.WRITE, PREFIX, PatternType.PREFIXED));
        rules.add(rule(user, AclOperation.READ, PREFIX, PatternType.PREFIXED));
        rules.add(new AclBinding(
                new ResourcePattern(ResourceType.GROUP, PREFIX, PatternType.PREFIXED),
                new AccessControlEntry(user, "*", AclOperation.READ, AclPermissionType.ALLOW)));
        try (UsersAndAcls acls = new UsersAndAcls(target)) {
            acls.add(rules);
            try {
                return work.get();
            } finally {
                acls.remove(rules);
            }
        }
    }

    private static Admin admin(Target target) {
        return Admin.create(target.settings(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap())));
    }

    public void addUser(String name, String password) {
        ScramCredentialInfo kind = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, HASH_ROUNDS);
        get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(name, kind, password)))
                .all());
    }

    /// Only for Chronik.
    public void addMember(String name, List<String> groups) {
        try (var client = new ExtensionClient(
                target.settings(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap())))) {
            for (String group : groups) {
                var _ = client.send(
                        IdentityRequest.extension(),
                        new IdentityRequest.AlterUserGroup(group, List.of(name), List.of()));
            }
        }
    }

    /// For each group, an ACL on a prefix of its own, and one on the topic that does not allow writing.
    public static List<AclBinding> ofGroups(List<String> groups, String topic) {
        List<AclBinding> rules = new ArrayList<>();
        for (String group : groups) {
            rules.add(rule("Group:" + group, AclOperation.ALL, group + "-", PatternType.PREFIXED));
            rules.add(rule("Group:" + group, AclOperation.DESCRIBE_CONFIGS, topic, PatternType.LITERAL));
        }
        return rules;
    }

    /// Lets `user` write to the topic through an ACL of `principal`, and checks that it could not before.
    public void allowWriting(Target user, String principal, String topic) {
        try (Admin own = admin(user)) {
            if (sees(own, topic)) throw new IllegalStateException(principal + " may see " + topic + " without a rule");
            add(List.of(rule(principal, AclOperation.WRITE, topic, PatternType.LITERAL)));
            Topics.await(() -> sees(own, topic));
        }
    }

    private static boolean sees(Admin admin, String topic) {
        try {
            var asked = admin.describeTopics(List.of(topic)).allTopicNames();
            return asked.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).containsKey(topic);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicAuthorizationException) return false;
            throw new IllegalStateException(e);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /// Rules of other users about topics whose names begin like `topic`, half of them for all that begin so.
    public static List<AclBinding> ofOthers(int count, String topic) {
        List<AclBinding> rules = new ArrayList<>();
        for (int i = 0; i < count / 2; i++) {
            rules.add(rule("User:other-" + i, AclOperation.WRITE, topic + "-" + i, PatternType.LITERAL));
            rules.add(rule(
                    "User:other-" + i,
                    AclOperation.READ,
                    topic.substring(0, topic.length() - 1),
                    PatternType.PREFIXED));
        }
        return rules;
    }

    private static AclBinding rule(String principal, AclOperation operation, String topic, PatternType pattern) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    /// Returns when they are in force.
    public void add(Collection<AclBinding> rules) {
        get(admin.createAcls(rules).all());
        awaitOnEveryNode(all -> all.containsAll(rules));
    }

    /// Returns when they are no longer in force.
    public void remove(Collection<AclBinding> rules) {
        get(admin.deleteAcls(rules.stream().map(AclBinding::toFilter).toList()).all());
        awaitOnEveryNode(all -> rules.stream().noneMatch(all::contains));
    }

    private void awaitOnEveryNode(Predicate<Set<AclBinding>> condition) {
        for (Node node : get(admin.describeCluster().nodes()))
            Topics.await(() -> aclsOf(node).filter(condition).isPresent());
    }

    /// The admin client would ask any node. Empty if this one is too busy to respond.
    private static Optional<Set<AclBinding>> aclsOf(Node node) {
        try {
            var response = (DescribeAclsResponse) SingleRequest.send(
                    node.host() + ":" + node.port(), new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build());
            response.error().error().maybeThrow();
            return Optional.of(Set.copyOf(DescribeAclsResponse.aclBindings(response.acls())));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
