package io.chronik.admin.security;

import io.chronik.base.SubjectAcls;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.ResourceType;

/// An ACL as a row of a list.
public record ListedAcl(
        String principal,
        String permission,
        String operation,
        String resource,
        String name,
        String pattern,
        String host) {
    public static ListedAcl of(AclBinding acl) {
        return new ListedAcl(
                acl.entry().principal(),
                acl.entry().permissionType().name(),
                acl.entry().operation().name(),
                resourceOf(acl.pattern().resourceType(), acl.pattern().name()),
                nameOf(acl.pattern().resourceType(), acl.pattern().name()),
                acl.pattern().patternType().name(),
                acl.entry().host());
    }

    /// The resource type for people: a [subject][SubjectAcls] is stored as a cluster resource.
    public static String resourceOf(ResourceType type, String name) {
        return subjectOf(type, name).isPresent() ? "SUBJECT" : type.name();
    }

    /// The resource name for people, with `*` for all subjects.
    public static String nameOf(ResourceType type, String name) {
        return subjectOf(type, name)
                .map(subject -> subject.isEmpty() ? "*" : subject)
                .orElse(name);
    }

    private static Optional<String> subjectOf(ResourceType type, String name) {
        return type == ResourceType.CLUSTER ? SubjectAcls.subjectOf(name) : Optional.empty();
    }

    /// Sorted by principal and resource. DENY comes before ALLOW, because it takes precedence.
    public static List<ListedAcl> sorted(Collection<AclBinding> acls) {
        return acls.stream()
                .map(ListedAcl::of)
                .sorted(Comparator.comparing(ListedAcl::principal)
                        .thenComparing(ListedAcl::resource)
                        .thenComparing(ListedAcl::name)
                        .thenComparing(ListedAcl::permission, Comparator.reverseOrder())
                        .thenComparing(ListedAcl::toString))
                .toList();
    }

    /// All ACLs. Empty if the cluster has no authorizer.
    public static Collection<AclBinding> acls(Admin admin) {
        try {
            return AdminResults.await(admin.describeAcls(AclBindingFilter.ANY).values());
        } catch (Failure e) {
            if (e.getCause() instanceof SecurityDisabledException) return List.of();
            throw e;
        }
    }
}
