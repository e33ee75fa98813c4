package io.chronik.metadata.security;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/// The users, ACLs, delegation tokens and quotas in the metadata. Immutable. An update shares structure with the
/// previous image, so a part that is the same object has not changed.
///
/// @param credentials by user name
/// @param acls without duplicates
/// @param tokens by id, including expired tokens that have not been removed yet
/// @param quotas the quota values by entity
/// @param logins by id, including expired ones
public record SecurityImage(
        PMap<String, PMap<ScramMechanism, ScramKeys>> credentials,
        PSet<AclBinding> acls,
        PMap<String, DelegationToken> tokens,
        PMap<ClientQuotaEntity, PMap<String, Double>> quotas,
        Accounts accounts,
        PMap<String, Login> logins) {

    public static final SecurityImage EMPTY = new SecurityImage(
            HashTreePMap.empty(),
            HashTreePSet.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            Accounts.EMPTY,
            HashTreePMap.empty());

    public Optional<ScramKeys> credential(String user, ScramMechanism mechanism) {
        return Optional.ofNullable(credentialsOf(user).get(mechanism));
    }

    public PMap<ScramMechanism, ScramKeys> credentialsOf(String user) {
        PMap<ScramMechanism, ScramKeys> known = credentials.get(user);
        return known == null ? HashTreePMap.empty() : known;
    }

    public PMap<String, Double> quotasOf(ClientQuotaEntity entity) {
        PMap<String, Double> known = quotas.get(entity);
        return known == null ? HashTreePMap.empty() : known;
    }

    /// Removing a user's last credential removes the user.
    public SecurityImage withCredentials(String user, PMap<ScramMechanism, ScramKeys> ofUser) {
        PMap<String, PMap<ScramMechanism, ScramKeys>> changed =
                ofUser.isEmpty() ? credentials.minus(user) : credentials.plus(user, ofUser);
        return new SecurityImage(changed, acls, tokens, quotas, accounts, logins);
    }

    public SecurityImage withAcls(PSet<AclBinding> changed) {
        return new SecurityImage(credentials, changed, tokens, quotas, accounts, logins);
    }

    public SecurityImage withTokens(PMap<String, DelegationToken> changed) {
        return new SecurityImage(credentials, acls, changed, quotas, accounts, logins);
    }

    public SecurityImage withQuotas(ClientQuotaEntity entity, Map<String, Double> ofEntity) {
        PMap<ClientQuotaEntity, PMap<String, Double>> changed =
                ofEntity.isEmpty() ? quotas.minus(entity) : quotas.plus(entity, HashTreePMap.from(ofEntity));
        return new SecurityImage(credentials, acls, tokens, changed, accounts, logins);
    }

    public SecurityImage withAccounts(Accounts changed) {
        return new SecurityImage(credentials, acls, tokens, quotas, changed, logins);
    }

    public SecurityImage withLogins(PMap<String, Login> changed) {
        return new SecurityImage(credentials, acls, tokens, quotas, accounts, changed);
    }

    /// The oldest first. Visits all logins.
    public List<Login> loginsOf(String user) {
        return logins.values().stream()
                .filter(login -> login.user().getName().equals(user))
                .sorted(Comparator.comparingLong(Login::issuedMs).thenComparing(Login::id))
                .toList();
    }
}
