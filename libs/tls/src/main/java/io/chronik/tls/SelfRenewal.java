package io.chronik.tls;

import io.chronik.tls.renewal.NodeIssuer;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns the certificates that a node was given into the chain that it presents. With a [NodeIssuer] among them,
/// the node presents a certificate of its own making, which is never stored: any start makes a valid one. Guarded
/// by [ClusterTls].
final class SelfRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(SelfRenewal.class);

    private record Active(NodeIssuer issuer, KeyMaterial presented) {}

    /// The issuer's keys. They are worthless, and only in memory, until the CA certifies them.
    private @Nullable KeyPair keys;

    private @Nullable Active active;

    void restore(Optional<KeyPair> stored) {
        keys = stored.orElse(null);
    }

    /// The key that the CA can certify as this node's issuer.
    PublicKey issuerKey() {
        if (keys == null) keys = NodeKey.generate();
        return keys.getPublic();
    }

    /// The issuer's keys, if they must be stored.
    Optional<KeyPair> keysInUse() {
        return active == null ? Optional.empty() : Optional.ofNullable(keys);
    }

    /// Returns what to present from now on. If `given` withdraws the issuer, its key is forgotten.
    KeyMaterial onGiven(KeyMaterial given, Instant now) {
        X509Certificate certified = NodeIssuer.among(given.chain()).orElse(null);
        List<X509Certificate> chain = new ArrayList<>(given.chain());
        chain.removeIf(NodeIssuer::isIssuer);
        if (certified != null && keys != null && certified.getPublicKey().equals(keys.getPublic())) {
            NodeIssuer issuer = new NodeIssuer(keys.getPrivate(), certified, given.certificate());
            chain.add(1, certified);
            return issue(issuer, new KeyMaterial(given.key(), chain, given.authorities()), now);
        }
        if (certified != null)
            LOG.atWarn().log("this node lacks the key to renew its certificate; run `chronik security renew`");
        if (active != null) keys = null;
        active = null;
        return new KeyMaterial(given.key(), chain, given.authorities());
    }

    /// What to present instead, if a renewal is due.
    Optional<KeyMaterial> renewed(Instant now) {
        return Optional.ofNullable(active)
                .filter(own -> own.issuer.isDue(own.presented.certificate(), now))
                .map(own -> issue(own.issuer, own.presented, now));
    }

    private KeyMaterial issue(NodeIssuer issuer, KeyMaterial before, Instant now) {
        List<X509Certificate> chain = new ArrayList<>(before.chain());
        chain.set(0, issuer.issue(now));
        KeyMaterial presented = new KeyMaterial(before.key(), chain, before.authorities());
        active = new Active(issuer, presented);
        LOG.atInfo().addKeyValue("validUntil", presented.expiry()).log("renewed this node's TLS certificate");
        return presented;
    }
}
