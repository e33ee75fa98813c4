package io.chronik.security.identity;

import io.chronik.base.Principals;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.security.AccountChanges;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.protocol.DidYouMean;
import io.chronik.protocol.identity.IdentityResponse.RevokedUser;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.server.api.configs.DeadLetterOwner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Says what could give a revoked user access again, and what stops working without it.
///
/// @param image from before the revocation
/// @param isInJaas whether a listener's JAAS configuration has a password for the user
/// @param hasOtherTokens whether `sasl.oauthbearer.*` is in use
record LeavingNotes(
        String user,
        ClusterImage image,
        AuthorizationState state,
        Optional<String> providerPrefix,
        boolean isInJaas,
        boolean hasOtherTokens) {
    List<String> all() {
        List<String> notes = new ArrayList<>();
        Set<String> known = knownNames();
        if (known.stream().noneMatch(name -> Accounts.isSameUser(user, name))
                && !isInJaas
                && !image.security().accounts().effectiveRevocationOf(user).isBlocked())
            notes.add("The cluster has no password, login, group or ACL for this name. Check its spelling"
                    + suggestion(known));
        addWaysIn(notes, known);
        addWaysBack(notes);
        for (String group : DeadLetterOwner.ownedBy(image, user).keySet())
            notes.add(
                    "The share group " + group
                            + " writes dead letters as this user. They wait until someone else sets its dead-letter topic again.");
        return notes;
    }

    private String suggestion(Set<String> known) {
        String near = DidYouMean.among(known, user);
        return near.isEmpty() ? "." : near;
    }

    private void addWaysIn(List<String> notes, Set<String> known) {
        if (!state.enabled())
            notes.add("Authorization is not enabled, so any client that can connect may do everything.");
        else if (state.exemptsAnonymous())
            notes.add("Plaintext clients need no credentials until you run `chronik security finish`.");
        if (hasOtherTokens)
            notes.add(
                    "Tokens for sasl.oauthbearer.* name their user by its subject claim. If this person gets them under another name, revoke that too.");
        for (String other : similarNames(known)) notes.add(RevokedUser.similarNameNote(other));
        for (DelegationToken token : image.security().tokens().values()) {
            if (token.renewers().stream().anyMatch(this::isUser)
                    && !isUser(token.owner())
                    && !isUser(token.requester()))
                notes.add("As a renewer, the user could read the delegation token " + token.id() + " of "
                        + token.owner() + ". Expire it.");
        }
        if (state.policy().superUserEntry(Principals.user(user)).isPresent())
            notes.add(
                    "This was a super user. Remove it from super.users, and replace the secrets that it had, such as the CA's key.");
    }

    private void addWaysBack(List<String> notes) {
        new TreeMap<>(image.security().accounts().groups()).forEach((group, members) -> {
            if (members.stream().anyMatch(name -> Accounts.isSameUser(user, name))
                    && AccountChanges.isDenied(image.security(), group))
                notes.add("The user stays in the group " + group + ", because a DENY ACL applies to it. If the user is"
                        + " reinstated, all ACLs of that group apply again.");
        });
        for (Link link : image.links().links().values()) {
            if (link.synced().contains(Link.Synced.ACLS) && link.state() != Link.State.PROMOTED)
                notes.add(
                        "The link " + link.name()
                                + " copies the ACLs of its source. Remove the user's there too: they would apply again if the user is reinstated.");
        }
        if (isInJaas)
            notes.add(
                    "A listener's JAAS configuration has a password for the user. Remove it: it would work again if the user is reinstated.");
        if (providerPrefix.filter(user::startsWith).isPresent())
            notes.add(
                    "Disable the account at the identity provider too: under a new name, it would get the rights of its groups again.");
        notes.add(
                "A cluster that is restored from an earlier backup has the user again, and so does one to which an old file is applied. Other clusters have their own users, and get the revocation only through a link that copies ACLs.");
    }

    private Set<String> knownNames() {
        SecurityImage security = image.security();
        Set<String> known = new TreeSet<>(security.credentials().keySet());
        security.accounts().groups().values().forEach(known::addAll);
        security.logins().values().forEach(login -> known.add(login.user().getName()));
        String type = KafkaPrincipal.USER_TYPE + ":";
        Stream.concat(
                        security.acls().stream().map(acl -> acl.entry().principal()),
                        state.policy().superUsers().stream())
                .filter(principal -> principal.startsWith(type))
                .forEach(principal -> known.add(principal.substring(type.length())));
        return known;
    }

    /// A person's password, certificate and provider account have different names.
    private List<String> similarNames(Set<String> known) {
        String own = personOf(user);
        return known.stream()
                .filter(name -> !Accounts.isSameUser(user, name)
                        && personOf(name).equalsIgnoreCase(own)
                        && !image.security()
                                .accounts()
                                .effectiveRevocationOf(name)
                                .isBlocked())
                .toList();
    }

    private String personOf(String name) {
        return name.substring(providerPrefix
                        .filter(name::startsWith)
                        .map(String::length)
                        .orElse(0))
                .replaceFirst("^(?:.*,)?CN=([^,]*).*", "$1")
                .replaceFirst("@.*", "");
    }

    private boolean isUser(KafkaPrincipal principal) {
        return Principals.withoutGroups(principal).equals(Principals.user(user));
    }
}
