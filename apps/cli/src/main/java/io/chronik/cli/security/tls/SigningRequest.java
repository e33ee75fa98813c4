package io.chronik.cli.security.tls;

import io.chronik.protocol.Failure;
import io.chronik.tls.renewal.NodeIssuer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;

/// A node's certificate signing request (PKCS #10).
///
/// @param hosts the host names and IP addresses at which the node says that it can be reached
/// @param issuerKey the key with which the node could renew its certificate; null from earlier releases
record SigningRequest(
        PublicKey key, List<String> hosts, @Nullable PublicKey issuerKey) {
    SigningRequest {
        hosts = List.copyOf(hosts);
    }

    SigningRequest(PublicKey key, List<String> hosts) {
        this(key, hosts, null);
    }

    /// The URI that identifies a node in its certificate.
    static String uri(String clusterId, int node) {
        return "chronik://" + clusterId + "/node/" + node;
    }

    /// Rejects a request that is for another node or is not signed with its own key.
    static SigningRequest read(String text, String clusterId, int node) {
        String what = "the certificate request of node " + node;
        try {
            var request = new PKCS10CertificationRequest(Pems.certificateRequest(text, what));
            PublicKey key = new JcaPKCS10CertificationRequest(request).getPublicKey();
            if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key)))
                throw new Failure(what + " is not signed with its own key");
            List<GeneralName> names = names(request);
            if (!texts(names, GeneralName.uniformResourceIdentifier).equals(List.of(uri(clusterId, node))))
                throw new Failure(what + " is not for " + uri(clusterId, node));
            List<String> hosts = new ArrayList<>(texts(names, GeneralName.dNSName));
            for (GeneralName name : names)
                if (name.getTagNo() == GeneralName.iPAddress)
                    hosts.add(CertificateHosts.address(
                            ASN1OctetString.getInstance(name.getName()).getOctets()));
            return new SigningRequest(key, hosts, issuerKey(request));
        } catch (IOException
                | GeneralSecurityException
                | OperatorCreationException
                | PKCSException
                | RuntimeException e) {
            if (e instanceof Failure failure) throw failure;
            throw new Failure(what + " cannot be read", e);
        }
    }

    private static @Nullable PublicKey issuerKey(PKCS10CertificationRequest request) throws IOException {
        Attribute[] offered = request.getAttributes(new ASN1ObjectIdentifier(NodeIssuer.KEY_ATTRIBUTE));
        if (offered.length == 0) return null;
        return new JcaPEMKeyConverter()
                .getPublicKey(SubjectPublicKeyInfo.getInstance(offered[0].getAttributeValues()[0]));
    }

    private static List<GeneralName> names(PKCS10CertificationRequest request) {
        Extensions extensions = request.getRequestedExtensions();
        GeneralNames names =
                extensions == null ? null : GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        return names == null ? List.of() : List.of(names.getNames());
    }

    private static List<String> texts(List<GeneralName> names, int kind) {
        return names.stream()
                .filter(name -> name.getTagNo() == kind)
                .map(name -> name.getName().toString())
                .toList();
    }
}
