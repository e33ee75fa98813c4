package io.chronik.api.child;

import io.chronik.api.authorization.Caller;
import io.chronik.api.client.Impersonation;
import io.chronik.api.client.InternalClient;
import io.chronik.host.config.HostPort;
import io.chronik.net.tls.Encryption;
import io.chronik.tls.InterNodeTls;
import io.chronik.tls.KeyMaterial;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a child process needs to be a Kafka client of its node's cluster, in the name of one principal. It is sent with
/// each request, because the node's keys and its use of TLS change while it runs.
///
/// @param clientId an encoded [Impersonation]
/// @param keys present if nodes require TLS of each other
public record ChildAccess(String host, int port, String clientId, Optional<Keys> keys) {
    /// All in Base64: the key as PKCS #8, and the certificates as DER.
    public record Keys(String algorithm, String privateKey, List<String> chain, List<String> authorities) {
        @Override
        public String toString() {
            return "Keys[" + algorithm + "]";
        }
    }

    /// @param clientId the client id that quotas and the audit log see
    public static ChildAccess of(InternalClient client, Caller caller, String clientId) {
        return of(client, new Impersonation(caller.principal(), caller.address(), clientId));
    }

    public static ChildAccess of(InternalClient client, Impersonation impersonation) {
        Optional<Keys> keys = client.tls().mode() == Encryption.Mode.REQUIRED
                ? Optional.of(encode(client.tls().keys()))
                : Optional.empty();
        return new ChildAccess(client.own().host(), client.own().port(), impersonation.clientId(), keys);
    }

    /// The properties of an admin client, a consumer or a `ClusterSource`.
    public Map<String, Object> clientProperties() {
        InterNodeTls tls = new InterNodeTls();
        try {
            if (keys.isPresent()) tls.useForKafkaClients(decode(keys.get()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot use the node's keys", e);
        }
        Map<String, Object> properties =
                new InternalClient(new HostPort(host, port), tls).clientProperties(Impersonation.OF_NODE);
        properties.put("client.id", clientId);
        return properties;
    }

    private static Keys encode(KeyMaterial keys) {
        return new Keys(
                keys.key().getAlgorithm(),
                Base64.getEncoder().encodeToString(keys.key().getEncoded()),
                keys.chain().stream().map(ChildAccess::encode).toList(),
                keys.authorities().stream().map(ChildAccess::encode).toList());
    }

    private static String encode(X509Certificate certificate) {
        try {
            return Base64.getEncoder().encodeToString(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encode a certificate that is in use", e);
        }
    }

    private static KeyMaterial decode(Keys keys) throws GeneralSecurityException {
        var key = new PKCS8EncodedKeySpec(Base64.getDecoder().decode(keys.privateKey()));
        return new KeyMaterial(
                KeyFactory.getInstance(keys.algorithm()).generatePrivate(key),
                decode(keys.chain()),
                decode(keys.authorities()));
    }

    private static List<X509Certificate> decode(List<String> encoded) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (String each : encoded) {
            var der = new ByteArrayInputStream(Base64.getDecoder().decode(each));
            certificates.add(
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(der));
        }
        return certificates;
    }
}
