package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.console.client.ClientPool;
import io.chronik.console.client.DryRunPermissions;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityRequest.AlterUserGroup;
import io.chronik.protocol.identity.IdentityRequest.DescribeDirectory;
import io.chronik.protocol.identity.IdentityRequest.DescribeIdentity;
import io.chronik.protocol.identity.IdentityRequest.ListLogins;
import io.chronik.protocol.identity.IdentityRequest.ReinstateUser;
import io.chronik.protocol.identity.IdentityRequest.RevokeLogins;
import io.chronik.protocol.identity.IdentityRequest.RevokeUser;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.protocol.identity.IdentityResponse.Directory;
import io.chronik.protocol.identity.IdentityResponse.Identity;
import io.chronik.protocol.identity.IdentityResponse.LoginList;
import io.chronik.protocol.identity.IdentityResponse.RevokedUser;
import java.util.List;
import java.util.Optional;

/// Groups of users, logins, and revoked users.
public record IdentityRoutes(ClientPool clients) {
    private static final String MEMBERS = "/v1/security/groups/{group}/members";
    private static final Parameter USER =
            Parameter.text("user", "The user name.").required();
    private static final Parameter GROUP =
            Parameter.text("group", "The name of the user group.").required();

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/security/whoami", READ, "Returns the current user's principal, groups and ACLs.")
                        .json(Identity.class, call -> (Identity) send(call, new DescribeIdentity(Optional.empty()))),
                Route.get("/v1/security/groups", READ, "Lists the cluster's user groups, and the revoked users.")
                        .json(Directory.class, call -> (Directory) send(call, new DescribeDirectory())),
                Route.post(MEMBERS, WRITE, "Adds a user to a user group.")
                        .with(GROUP, USER)
                        .dryRun(this::previewAddition)
                        .costs(call -> clients.costs(call, new Proposal.AddMembers(group(call), List.of(user(call)))))
                        .action(call -> alterGroup(call, List.of(user(call)), List.of())),
                Route.delete(MEMBERS, WRITE, "Removes a user from a user group.")
                        .with(GROUP, USER)
                        .dryRun(this::previewRemoval)
                        .costs(call ->
                                clients.costs(call, new Proposal.RemoveMembers(group(call), List.of(user(call)))))
                        .action(call -> alterGroup(call, List.of(), List.of(user(call)))),
                Route.get("/v1/security/logins", READ, "Lists logins: without DESCRIBE on the cluster, one's own.")
                        .json(LoginList.class, call -> (LoginList) send(call, new ListLogins())),
                Route.delete("/v1/security/logins/{login}", WRITE, "Revokes a login.")
                        .with(Parameter.text("login", "The id of the login.").required())
                        .echoing(IdentityResponse.ListedLogin.class)
                        .dryRun(this::previewRevocation)
                        .action(this::revokeLogin),
                Route.post("/v1/security/users/{user}/revoke", WRITE, "Blocks a user, and ends all of its access.")
                        .with(USER, Route.DRY_RUN)
                        .json(RevokedUser.class, this::revokeUser),
                Route.post("/v1/security/users/{user}/reinstate", WRITE, "Unblocks a revoked user.")
                        .with(USER)
                        .action(call -> send(call, new ReinstateUser(user(call)))));
    }

    private void alterGroup(Call call, List<String> added, List<String> removed) {
        send(call, new AlterUserGroup(group(call), added, removed));
    }

    private List<String> previewAddition(Call call) {
        return isMember(call) ? List.of() : List.of("add " + user(call) + " to the group " + group(call));
    }

    private List<String> previewRemoval(Call call) {
        return isMember(call) ? List.of("remove " + user(call) + " from the group " + group(call)) : List.of();
    }

    private boolean isMember(Call call) {
        DryRunPermissions.requireAlterOnCluster(clients, call);
        Directory directory = (Directory) send(call, new DescribeDirectory());
        return directory.groups().getOrDefault(group(call), List.of()).contains(user(call));
    }

    private List<String> previewRevocation(Call call) {
        String id = call.parameters().text("login");
        IdentityResponse.ListedLogin login = ((LoginList) send(call, new ListLogins()))
                .logins().stream()
                        .filter(each -> each.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new HttpError(404, "there is no login " + id));
        if (!login.user().equals(call.principal().getName())) DryRunPermissions.requireAlterOnCluster(clients, call);
        return List.of("end the login " + id + " of " + login.user() + ", and close its connections");
    }

    private static String group(Call call) {
        return call.parameters().text("group").replaceFirst("^Group:", "");
    }

    private void revokeLogin(Call call) {
        send(call, new RevokeLogins(List.of(call.parameters().text("login")), Optional.empty()));
    }

    private RevokedUser revokeUser(Call call) {
        return (RevokedUser) send(call, new RevokeUser(user(call), Route.DRY_RUN.isSet(call)));
    }

    private static String user(Call call) {
        return call.parameters().text("user").replaceFirst("^User:", "");
    }

    private IdentityResponse send(Call call, IdentityRequest request) {
        return clients.send(call, IdentityRequest.extension(), request);
    }
}
