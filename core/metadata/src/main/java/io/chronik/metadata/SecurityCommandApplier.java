package io.chronik.metadata;

import io.chronik.base.Invariant;
import io.chronik.metadata.security.SecurityImage;
import org.apache.kafka.clients.admin.ScramMechanism;

/// Applies a [SecurityCommand] to the security part of the image.
final class SecurityCommandApplier {
    private SecurityCommandApplier() {}

    static SecurityImage to(SecurityImage image, SecurityCommand command) {
        return switch (command) {
            case SecurityCommand.SetCredential set ->
                image.withCredentials(
                        set.user(), image.credentialsOf(set.user()).plus(set.mechanism(), set.keys()));
            case SecurityCommand.RemoveCredential(String user, ScramMechanism mechanism) -> {
                Invariant.check(image.credential(user, mechanism).isPresent(), "a removed credential must exist");
                yield image.withCredentials(user, image.credentialsOf(user).minus(mechanism));
            }
            case SecurityCommand.AddAcls add -> image.withAcls(image.acls().plusAll(add.acls()));
            case SecurityCommand.RemoveAcls remove ->
                image.withAcls(image.acls().minusAll(remove.acls()));
            case SecurityCommand.SetToken set ->
                image.withTokens(image.tokens().plus(set.token().id(), set.token()));
            case SecurityCommand.RemoveToken(String id) -> {
                Invariant.check(image.tokens().containsKey(id), "a removed token must exist");
                yield image.withTokens(image.tokens().minus(id));
            }
            case SecurityCommand.SetMembers(String group, var added, var removed) ->
                image.withAccounts(image.accounts()
                        .withMembers(
                                group,
                                image.accounts()
                                        .membersOf(group)
                                        .minusAll(removed)
                                        .plusAll(added)));
            case SecurityCommand.SetRevocation set ->
                image.withAccounts(image.accounts().withRevocation(set.user(), set.revocation()));
            case SecurityCommand.AddLogin(var login) ->
                image.withLogins(image.logins().plus(login.id(), login));
            case SecurityCommand.RemoveLogin(String id) ->
                image.withLogins(image.logins().minus(id));
            case SecurityCommand.SetQuotas set ->
                image.withQuotas(
                        set.entity(),
                        image.quotasOf(set.entity()).minusAll(set.removed()).plusAll(set.set()));
        };
    }
}
