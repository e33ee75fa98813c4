package io.chronik.tls.renewal;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Signs a copy of a node's certificate for another period. Bouncy Castle is loaded only with this class.
final class CertificateCopy {
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private CertificateCopy() {}

    static X509Certificate signed(NodeIssuer issuer, Instant from, Instant until) {
        X509Certificate model = issuer.model();
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    issuer.certificate(),
                    new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
                    Date.from(from),
                    Date.from(until),
                    model.getSubjectX500Principal(),
                    model.getPublicKey());
            Extensions extensions = new JcaX509CertificateHolder(model).getExtensions();
            for (ASN1ObjectIdentifier type : extensions.getExtensionOIDs())
                if (!type.equals(Extension.authorityKeyIdentifier)) builder.addExtension(extensions.getExtension(type));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils()
                            .createAuthorityKeyIdentifier(issuer.certificate().getPublicKey()));
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.key())));
        } catch (GeneralSecurityException | CertIOException | OperatorCreationException e) {
            throw new IllegalStateException("every JDK can sign with P-256", e);
        }
    }
}
