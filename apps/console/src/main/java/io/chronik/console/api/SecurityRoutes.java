package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.security.ListedAcl;
import io.chronik.admin.security.UserAdmin;
import io.chronik.base.SubjectAcls;
import io.chronik.console.client.ClientPool;
import io.chronik.console.client.DryRunPermissions;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.protocol.HttpError;
import io.chronik.metadata.security.AclHost;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.cost.Proposal;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// SCRAM users and ACLs.
public record SecurityRoutes(ClientPool clients) {
    private static final Parameter USER =
            Parameter.text("user", "The user name.").required();
    private static final Parameter MECHANISMS = Parameter.of(
            "mechanisms", Parameter.Type.JSON, "An array of `SCRAM-SHA-256` and `SCRAM-SHA-512`. Default: both.");
    private static final Parameter PERMISSION =
            Parameter.choice("permission", "The effect of the ACL.", "ALLOW", "DENY");
    private static final Parameter PATTERN =
            Parameter.choice("pattern", "How `name` is matched.", "LITERAL", "PREFIXED");

    /// The same fields as in a listed ACL.
    private static final List<Parameter> ACL = List.of(
            Parameter.text("principal", "The principal, such as `User:ann` or `Group:billing`.")
                    .required(),
            PERMISSION,
            Parameter.text("operation", "The operation, such as `READ`.").required(),
            Parameter.text("resource", "The resource type, such as `TOPIC` or `SUBJECT`.")
                    .required(),
            Parameter.text("name", "The resource name.").required(),
            PATTERN,
            Parameter.text("host", "The client's IP address or CIDR range. Default: `*`."));

    private record UserRow(String user, List<String> mechanisms) {}

    /// The host of an ACL that applies to no client.
    private record UnmatchedHost(String host, String reason) {}

    private record SecurityView(
            List<UserRow> users, List<ListedAcl> acls, List<UnmatchedHost> unmatchedHosts, Set<AclOperation> may) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/security", READ, "Lists users, ACLs, and the ACL hosts that match no client.")
                        .json(SecurityView.class, this::list),
                Route.put("/v1/security/users/{user}", WRITE, "Creates a SCRAM user, or changes the password.")
                        .with(
                                USER,
                                Parameter.text("password", "The new password.").required(),
                                MECHANISMS)
                        .dryRun(this::previewPassword)
                        .action(this::setUser),
                Route.delete("/v1/security/users/{user}", WRITE, "Deletes a user.")
                        .with(USER, MECHANISMS)
                        .dryRun(this::previewUserDeletion)
                        .action(this::deleteUser),
                Route.post("/v1/security/acls", WRITE, "Adds an ACL.")
                        .with(ACL)
                        .dryRun(this::previewAclAddition)
                        .costs(call -> clients.costs(call, Proposal.adding(newAcl(call))))
                        .action(call -> AdminResults.await(clients.admin(call)
                                .createAcls(List.of(newAcl(call)))
                                .all())),
                Route.delete("/v1/security/acls", WRITE, "Removes an ACL.")
                        .with(ACL)
                        .dryRun(this::previewAclRemoval)
                        .costs(call -> clients.costs(call, Proposal.removing(storedAcl(call))))
                        .action(this::removeAcl));
    }

    private SecurityView list(Call call) {
        Admin admin = clients.admin(call);
        List<UserRow> users = UserAdmin.all(admin).stream()
                .map(user -> new UserRow(
                        user.name(),
                        user.credentialInfos().stream()
                                .map(credential -> credential.mechanism().mechanismName())
                                .toList()))
                .sorted(Comparator.comparing(UserRow::user))
                .toList();
        List<ListedAcl> acls = ListedAcl.sorted(ListedAcl.acls(admin));
        List<UnmatchedHost> unmatched = acls.stream()
                .map(ListedAcl::host)
                .distinct()
                .flatMap(host -> AclHost.whyNeverMatches(host).map(why -> new UnmatchedHost(host, why)).stream())
                .toList();
        return new SecurityView(users, acls, unmatched, clients.clusterOperations(call));
    }

    private void setUser(Call call) {
        Authenticator.requirePrivate(call.request());
        String password = call.parameters().text("password");
        if (password.isEmpty()) throw new Failure("the password is empty");
        UserAdmin.replace(clients.admin(call), call.parameters().text("user"), namedMechanisms(call), password);
    }

    private static List<ScramMechanism> namedMechanisms(Call call) {
        List<ScramMechanism> named = JsonObject.scalars(
                        call.parameters().find(MECHANISMS.name()).orElse(""))
                .stream()
                .map(ScramMechanism::fromMechanismName)
                .distinct()
                .toList();
        if (named.contains(ScramMechanism.UNKNOWN))
            throw new Failure("mechanisms can have only SCRAM-SHA-256 and SCRAM-SHA-512");
        return named.isEmpty() ? List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512) : named;
    }

    private List<String> previewPassword(Call call) {
        DryRunPermissions.requireAlterOnCluster(clients, call);
        var _ = namedMechanisms(call);
        return List.of(UserAdmin.effectOfReplacing(
                clients.admin(call), call.parameters().text("user")));
    }

    private void deleteUser(Call call) {
        String user = call.parameters().text("user");
        for (ScramMechanism mechanism : mechanismsOf(call, user))
            AdminResults.await(UserAdmin.delete(clients.admin(call), user, mechanism));
    }

    private List<String> previewUserDeletion(Call call) {
        DryRunPermissions.requireAlterOnCluster(clients, call);
        String user = call.parameters().text("user");
        return mechanismsOf(call, user).stream()
                .map(mechanism -> "delete the " + mechanism.mechanismName() + " password of " + user)
                .toList();
    }

    private List<ScramMechanism> mechanismsOf(Call call, String user) {
        List<ScramMechanism> mechanisms = UserAdmin.mechanisms(clients.admin(call), user);
        if (mechanisms.isEmpty()) throw new HttpError(404, "there is no user " + user);
        List<ScramMechanism> named =
                mechanisms.stream().filter(namedMechanisms(call)::contains).toList();
        if (named.isEmpty()) throw new HttpError(404, user + " has no password for these mechanisms");
        return named;
    }

    private static AclBinding newAcl(Call call) {
        String host = host(call);
        if (AclHost.rejection(host).isPresent())
            throw new Failure("host: " + AclHost.whyNeverMatches(host).orElse(host));
        return acl(call, AclHost.canonical(host));
    }

    private List<String> previewAclAddition(Call call) {
        DryRunPermissions.requireAlterOnCluster(clients, call);
        return List.of("add " + text(newAcl(call)));
    }

    /// Looks for the host as given, and then in the form in which [#newAcl] stores it.
    private void removeAcl(Call call) {
        String host = host(call);
        if (!remove(call, host) && !remove(call, AclHost.canonical(host)))
            throw new HttpError(404, "there is no such ACL");
    }

    private List<String> previewAclRemoval(Call call) {
        DryRunPermissions.requireAlterOnCluster(clients, call);
        return List.of("remove " + text(storedAcl(call)));
    }

    private AclBinding storedAcl(Call call) {
        return Stream.of(host(call), AclHost.canonical(host(call)))
                .map(host -> clients.admin(call).describeAcls(acl(call, host).toFilter()))
                .flatMap(found -> AdminResults.await(found.values()).stream())
                .findFirst()
                .orElseThrow(() -> new HttpError(404, "there is no such ACL"));
    }

    private static String text(AclBinding binding) {
        ListedAcl acl = ListedAcl.of(binding);
        return "the %s of %s on the %s %s for %s"
                .formatted(acl.permission(), acl.operation(), acl.resource(), acl.name(), acl.principal());
    }

    private boolean remove(Call call, String host) {
        var removed = clients.admin(call).deleteAcls(List.of(acl(call, host).toFilter()));
        return !AdminResults.await(removed.all()).isEmpty();
    }

    private static String host(Call call) {
        return call.parameters().find("host").orElse(AclHost.ANY);
    }

    private static AclBinding acl(Call call, String host) {
        JsonObject parameters = call.parameters();
        ResourcePattern resource = resource(call);
        AclOperation operation = AclOperation.fromString(parameters.text("operation"));
        if (operation.isUnknown() || operation == AclOperation.ANY)
            throw new Failure("unknown operation " + parameters.text("operation"));
        return new AclBinding(
                resource,
                new AccessControlEntry(
                        parameters.text("principal"),
                        host,
                        operation,
                        AclPermissionType.valueOf(PERMISSION.chosen(call))));
    }

    private static ResourcePattern resource(Call call) {
        String type = call.parameters().text("resource");
        String name = call.parameters().text("name");
        PatternType pattern = PatternType.valueOf(PATTERN.chosen(call));
        if (type.equalsIgnoreCase("SUBJECT")) {
            if (name.isEmpty()) throw new Failure("the name of the subject is empty; * stands for all subjects");
            return name.equals(ResourcePattern.WILDCARD_RESOURCE)
                    ? new ResourcePattern(ResourceType.CLUSTER, SubjectAcls.PREFIX, PatternType.PREFIXED)
                    : new ResourcePattern(ResourceType.CLUSTER, SubjectAcls.resourceName(name), pattern);
        }
        ResourceType resource = ResourceType.fromString(type);
        if (resource.isUnknown() || resource == ResourceType.ANY) throw new Failure("unknown resource type " + type);
        return new ResourcePattern(resource, name, pattern);
    }
}
