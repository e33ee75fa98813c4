package io.chronik.metadata.security;

import java.util.List;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// A delegation token (KIP-48). It authenticates as `owner` until `expires`, which its renewers can extend up to
/// `ends`. Times are in milliseconds since the epoch. The token's password is not stored: it is derived from the id
/// and `delegation.token.secret.key`.
///
/// @param groups those that the identity provider had claimed for the owner
public record DelegationToken(
        String id,
        KafkaPrincipal owner,
        KafkaPrincipal requester,
        List<KafkaPrincipal> renewers,
        long issued,
        long expires,
        long ends,
        List<String> groups) {

    public DelegationToken {
        renewers = List.copyOf(renewers);
        groups = List.copyOf(groups);
    }

    /// Whether `principal` may renew or expire the token.
    public boolean isRenewedBy(KafkaPrincipal principal) {
        return owner.equals(principal) || renewers.contains(principal);
    }

    /// Whether `principal` may describe the token regardless of ACLs.
    public boolean concerns(KafkaPrincipal principal) {
        return isRenewedBy(principal) || requester.equals(principal);
    }

    public boolean isOver(long now) {
        return expires < now || ends < now;
    }

    public DelegationToken until(long newExpires) {
        return new DelegationToken(id, owner, requester, renewers, issued, newExpires, ends, groups);
    }
}
