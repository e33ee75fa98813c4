package io.chronik.security.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Tags;
import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.codec.CommandCodec;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.security.AccountChanges;
import io.chronik.metadata.controller.security.LoginChanges;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityResponse.Done;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.server.api.configs.DeadLetterOwner;
import io.chronik.server.extension.ControllerDecision;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;

/// What a node asks the controller to do with logins, groups and revocations. Each can be repeated safely.
public sealed interface IdentityChange {
    ControllerDecision<IdentityChange, Done> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_IDENTITY, "user groups and logins", IdentityChange.class, Done.class),
            IdentityChange::decide);

    /// Changes nothing. Once it is complete, the node's image has every change that was acknowledged before.
    record CatchUp() implements IdentityChange {}

    /// @param command an encoded [SecurityCommand.AddLogin]
    record Add(String command, long epoch) implements IdentityChange {
        static Add of(Login login, long epoch) {
            return new Add(new String(CommandCodec.encode(new SecurityCommand.AddLogin(login)), UTF_8), epoch);
        }

        Login login() {
            return ((SecurityCommand.AddLogin) CommandCodec.decode(command.getBytes(UTF_8))).login();
        }
    }

    /// A client's request, which the node has authorized.
    record Requested(IdentityRequest request) implements IdentityChange {}

    private static Decision<Done> decide(IdentityChange change, ControllerRequest.Context context) {
        SecurityImage image = context.newest().security();
        var admission =
                new MetadataAdmission(context.newest(), context.settings().memory());
        return switch (change) {
            case CatchUp() -> done(List.of());
            case Add add -> done(LoginChanges.add(image, add.login(), add.epoch(), admission));
            case Requested(IdentityRequest.AlterUserGroup(var group, var added, var removed)) -> {
                List<Command> commands = AccountChanges.alterGroup(image, group, added, removed);
                admission.admitSecurity(commands);
                yield done(commands);
            }
            case Requested(IdentityRequest.RevokeLogins request) ->
                done(LoginChanges.revoke(
                        image, IdentityViews.selected(image.logins().values(), request), request.user()));
            case Requested(IdentityRequest.RevokeUser request) -> {
                List<Command> commands = new ArrayList<>(AccountChanges.revoke(image, request.user(), context.nowMs()));
                commands.addAll(DeadLetterOwner.revoke(context.newest(), request.user()));
                yield done(commands);
            }
            case Requested(IdentityRequest.ReinstateUser(var user)) ->
                done(AccountChanges.reinstate(image, user, context.nowMs()));
            case Requested(IdentityRequest.RevokeCertificates(var user, long beforeMs)) ->
                done(AccountChanges.revokeCertificates(image, user, beforeMs, context.nowMs()));
            case Requested _ -> throw new InvalidRequestException("This request changes nothing.");
        };
    }

    private static Decision<Done> done(List<Command> commands) {
        return new Decision<>(commands, new Done());
    }
}
