package io.chronik.security.acl;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/// Evaluates an [AclPolicy] with Kafka's own `StandardAuthorizer`, so that ACLs mean exactly what they mean in
/// Kafka. One thread updates it; any thread may query it.
public final class AclAuthorizer {
    private final StandardAuthorizer authorizer = new StandardAuthorizer();
    private final Map<AclBinding, Uuid> known = new HashMap<>();

    public AclAuthorizer() {
        authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
        authorizer.completeInitialLoad();
    }

    /// Applies the difference to the previous policy. A concurrent query can see a partial update. New ACLs are
    /// added before old ones are removed, so replacing one DENY by another never leaves a gap.
    public void update(AclPolicy policy) {
        authorizer.configure(Map.of(
                StandardAuthorizer.SUPER_USERS_CONFIG,
                String.join(";", policy.superUsers()),
                StandardAuthorizer.ALLOW_EVERYONE_IF_NO_ACL_IS_FOUND_CONFIG,
                Boolean.toString(policy.allowIfNoAcl())));
        Set<AclBinding> gone = new HashSet<>(known.keySet());
        if (known.isEmpty()) load(policy.acls());
        else
            for (AclBinding acl : policy.acls())
                if (!gone.remove(acl)) authorizer.addAcl(idOf(acl), StandardAcl.fromAclBinding(acl));
        for (AclBinding acl : gone) {
            Uuid id = known.remove(acl);
            if (id != null) authorizer.removeAcl(id);
        }
    }

    private void load(Collection<AclBinding> acls) {
        Map<Uuid, StandardAcl> all = new HashMap<>();
        for (AclBinding acl : acls) all.put(idOf(acl), StandardAcl.fromAclBinding(acl));
        authorizer.loadSnapshot(all);
    }

    private Uuid idOf(AclBinding acl) {
        return known.computeIfAbsent(acl, _ -> Uuid.randomUuid());
    }

    public boolean allows(AuthorizableRequestContext request, AclOperation operation, ResourceType type, String name) {
        ResourcePattern resource = new ResourcePattern(type, name, PatternType.LITERAL);
        Action action = new Action(operation, resource, 1, false, false); // Logged by AuditLog.
        return authorizer.authorize(request, List.of(action)).getFirst() == AuthorizationResult.ALLOWED;
    }

    /// Whether `operation` is allowed on at least one possible resource of this type.
    public boolean allowsAny(AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
        return authorizer.authorizeByResourceType(request, operation, type) == AuthorizationResult.ALLOWED;
    }
}
