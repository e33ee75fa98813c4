package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.security.AclPrincipals;
import io.chronik.metadata.security.SecurityMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Tells whether a change of ACLs could take the permission Alter on the cluster from those who have it. With that
/// permission they can repair everything else.
final class AdminAccess {

    private final ClusterImage image;
    private final Map<String, String> settings;
    private final List<AclBinding> onCluster;
    /// The ACLs in `onCluster` that the link has not added.
    private final List<AclBinding> own;

    AdminAccess(ClusterImage image, ControllerSettings controller, Predicate<AclBinding> isCopy) {
        this.image = image;
        this.settings = new HashMap<>(controller.brokerProperties());
        settings.putAll(image.configOf(ClusterImage.ALL_NODES));
        this.onCluster = image.security().acls().stream()
                .filter(AdminAccess::isOnCluster)
                .toList();
        this.own = onCluster.stream().filter(isCopy.negate()).toList();
    }

    static boolean isOnCluster(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        if (pattern.resourceType() != ResourceType.CLUSTER) return false;
        return pattern.patternType() == PatternType.PREFIXED
                ? Resource.CLUSTER_NAME.startsWith(pattern.name())
                : pattern.name().equals(Resource.CLUSTER_NAME) || pattern.name().equals("*");
    }

    /// A cluster with TLS, but without users, enables authorization as soon as it has an ACL.
    boolean firstAclEnablesAuthorization() {
        return !SecurityMode.of(settings).equals(SecurityMode.OFF)
                && setting("authorizer.class.name").isEmpty()
                && !hasSuperUsers()
                && image.security().credentials().isEmpty()
                && image.security().acls().isEmpty();
    }

    Optional<String> whyLockedOutBy(Collection<AclBinding> acls) {
        List<AclBinding> added = acls.stream().filter(AdminAccess::isOnCluster).toList();
        if (!added.isEmpty()
                && onCluster.isEmpty()
                && Boolean.parseBoolean(setting("allow.everyone.if.no.acl.found"))) {
            return Optional.of("they would end the access that allow.everyone.if.no.acl.found gives here; grant your"
                    + " administrators All on the cluster first");
        }
        return added.stream()
                .filter(acl -> isAboutAlter(acl, AclPermissionType.DENY))
                .map(acl -> acl.entry().principal())
                .filter(this::mayBeOwnAdmin)
                .sorted()
                .findFirst()
                .map(principal ->
                        "they deny Alter to " + principal + ", who may be or include an administrator of this cluster");
    }

    /// Whether the change removes the last ACL that lets anyone administer the cluster.
    boolean loseAccessWithout(List<AclBinding> removed, List<AclBinding> added) {
        return !hasSuperUsers()
                && isAuthorizationOn()
                && removed.stream().anyMatch(AdminAccess::allowsAlter)
                && Stream.concat(onCluster.stream().filter(acl -> !removed.contains(acl)), added.stream())
                        .noneMatch(AdminAccess::allowsAlter);
    }

    /// Whether a revocation of `user` could cover a super user, or someone whom this cluster lets administer it.
    boolean mayBeAdministrator(String user) {
        KafkaPrincipal principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user);
        return Stream.concat(
                        Stream.of(setting("super.users").split(";", -1)).map(String::strip),
                        own.stream()
                                .filter(AdminAccess::allowsAlter)
                                .map(acl -> acl.entry().principal()))
                .anyMatch(admin -> admin.equals(principal.toString())
                        || image.security().accounts().isDeniedAs(principal, admin));
    }

    private boolean mayBeOwnAdmin(String principal) {
        return own.stream()
                .filter(AdminAccess::allowsAlter)
                .map(acl -> acl.entry().principal())
                .anyMatch(admin -> AclPrincipals.mayOverlap(admin, principal));
    }

    private static boolean allowsAlter(AclBinding acl) {
        return isOnCluster(acl) && isAboutAlter(acl, AclPermissionType.ALLOW);
    }

    private static boolean isAboutAlter(AclBinding acl, AclPermissionType permission) {
        AclOperation operation = acl.entry().operation();
        return acl.entry().permissionType() == permission
                && (operation == AclOperation.ALTER || operation == AclOperation.ALL);
    }

    private boolean isAuthorizationOn() {
        return !SecurityMode.of(settings).equals(SecurityMode.OFF)
                || !setting("authorizer.class.name").isEmpty();
    }

    private boolean hasSuperUsers() {
        return !setting("super.users").isEmpty();
    }

    private String setting(String name) {
        return settings.getOrDefault(name, "").strip();
    }
}
