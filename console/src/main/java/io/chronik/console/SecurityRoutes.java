package io.chronik.console;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.JsonObject;
import io.chronik.admin.security.ListedAcl;
import io.chronik.admin.security.UserAdmin;
import io.chronik.metadata.security.AclHost;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Users and rules.
final class SecurityRoutes {
    private record User(String user, List<String> mechanisms) {}

    /// The host of an ACL that applies to no client.
    private record UnmatchedHost(String host, String reason) {}

    private SecurityRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.of("GET /v1/security", Route.Kind.READS, SecurityRoutes::list),
                Route.of("PUT /v1/security/users/{user}", Route.Kind.CHANGES, SecurityRoutes::setUser),
                Route.of("DELETE /v1/security/users/{user}", Route.Kind.CHANGES, SecurityRoutes::deleteUser),
                Route.of("POST /v1/security/acls", Route.Kind.CHANGES, SecurityRoutes::addRule),
                Route.of("DELETE /v1/security/acls", Route.Kind.CHANGES, SecurityRoutes::removeRule));
    }

    private static Object list(Call call) {
        List<User> users = UserAdmin.all(call.admin()).stream()
                .map(user -> new User(
                        user.name(),
                        user.credentialInfos().stream()
                                .map(known -> known.mechanism().mechanismName())
                                .toList()))
                .sorted(Comparator.comparing(User::user))
                .toList();
        List<ListedAcl> acls = ListedAcl.sorted(ListedAcl.acls(call.admin()));
        List<UnmatchedHost> unmatched = acls.stream()
                .map(ListedAcl::host)
                .distinct()
                .flatMap(host -> AclHost.whyNeverMatches(host).map(why -> new UnmatchedHost(host, why)).stream())
                .toList();
        return Map.of("users", users, "acls", acls, "unmatchedHosts", unmatched, "may", call.mayOnCluster());
    }

    private static Object setUser(Call call) {
        Authenticator.requirePrivate(call.request());
        String password = call.given().text("password");
        if (password.isEmpty()) throw new Failure("the password is empty");
        UserAdmin.replace(
                call.admin(),
                call.given().text("user"),
                List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512),
                password);
        return Map.of();
    }

    private static Object deleteUser(Call call) {
        String user = call.given().text("user");
        List<ScramMechanism> known = UserAdmin.mechanisms(call.admin(), user);
        if (known.isEmpty()) throw new Refusal(404, "there is no user " + user);
        known.forEach(mechanism -> AdminResults.await(UserAdmin.delete(call.admin(), user, mechanism)));
        return Map.of();
    }

    private static Object addRule(Call call) {
        String host = host(call.given());
        if (AclHost.rejection(host).isPresent())
            throw new Failure("host: " + AclHost.whyNeverMatches(host).orElse(host));
        AdminResults.await(call.admin()
                .createAcls(List.of(rule(call.given(), AclHost.canonical(host))))
                .all());
        return Map.of();
    }

    /// An address is looked for as given, and otherwise as [#addRule] stores it.
    private static Object removeRule(Call call) {
        String host = host(call.given());
        if (!remove(call, host) && !remove(call, AclHost.canonical(host)))
            throw new Refusal(404, "there is no such rule");
        return Map.of();
    }

    private static boolean remove(Call call, String host) {
        return !AdminResults.await(call.admin()
                        .deleteAcls(List.of(rule(call.given(), host).toFilter()))
                        .all())
                .isEmpty();
    }

    private static String host(JsonObject given) {
        return given.find("host").orElse(AclHost.ANY);
    }

    /// By the fields that it is listed with.
    private static AclBinding rule(JsonObject given, String host) {
        ResourceType resource = ResourceType.fromString(given.text("resource"));
        AclOperation operation = AclOperation.fromString(given.text("operation"));
        if (resource.isUnknown() || resource == ResourceType.ANY)
            throw new Failure("there is no resource " + given.text("resource"));
        if (operation.isUnknown() || operation == AclOperation.ANY)
            throw new Failure("there is no operation " + given.text("operation"));
        return new AclBinding(
                new ResourcePattern(
                        resource,
                        given.text("name"),
                        PatternType.valueOf(given.oneOf("pattern", "LITERAL", "PREFIXED"))),
                new AccessControlEntry(
                        given.text("principal"),
                        host,
                        operation,
                        AclPermissionType.valueOf(given.oneOf("permission", "ALLOW", "DENY"))));
    }
}
