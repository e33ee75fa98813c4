package io.chronik.tls;

import io.chronik.tls.renewal.NodeIssuer;
import java.io.IOException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/// Builds a node's certificate signing request (PKCS #10) from its key, its [NodeUri] and its host names. Bouncy
/// Castle is loaded only when a request is built.
final class CertificateRequest {
    private CertificateRequest() {}

    /// Returns PEM text. `hosts` are DNS names and IP addresses. `issuerKey` is inside the signed request, so that
    /// the fingerprint of `keys` vouches for it too.
    static String of(KeyPair keys, PublicKey issuerKey, NodeUri name, Collection<String> hosts) throws IOException {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, name.toString()));
        for (String host : hosts) names.add(new GeneralName(kind(host), host));
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(
                Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        try {
            PKCS10CertificationRequest request = new JcaPKCS10CertificationRequestBuilder(
                            new X500Principal("CN=node-" + name.nodeId() + ",O=Chronik"), keys.getPublic())
                    .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                    .addAttribute(
                            new ASN1ObjectIdentifier(NodeIssuer.KEY_ATTRIBUTE),
                            SubjectPublicKeyInfo.getInstance(issuerKey.getEncoded()))
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
            return Pem.block("CERTIFICATE REQUEST", request.getEncoded());
        } catch (OperatorCreationException e) {
            throw new IllegalStateException("every JDK can sign with this key", e);
        }
    }

    private static int kind(String host) {
        boolean address =
                io.netty.util.NetUtil.isValidIpV4Address(host) || io.netty.util.NetUtil.isValidIpV6Address(host);
        return address ? GeneralName.iPAddress : GeneralName.dNSName;
    }
}
