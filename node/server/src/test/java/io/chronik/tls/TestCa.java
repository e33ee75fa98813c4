package io.chronik.tls;

import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.operator.OutputEncryptor;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/// Signs certificates for tests, each with a key of its own.
public final class TestCa {
    private static final AtomicLong SERIAL = new AtomicLong(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final KeyPair keys;
    private final X509Certificate certificate;

    public TestCa() throws Exception {
        this("CN=Test Authority " + SERIAL.incrementAndGet());
    }

    public TestCa(String distinguishedName) throws Exception {
        keys = newKeys("EC");
        X500Principal name = new X500Principal(distinguishedName);
        certificate = signed(
                name, name, keys, keys, Instant.now().minus(DAY), Instant.now().plus(DAY), true);
    }

    public X509Certificate certificate() {
        return certificate;
    }

    public String name() {
        return certificate.getSubjectX500Principal().getName();
    }

    /// Only the CA's certificate, as in a client's truststore.
    public Path writeStore(Path file, String type, String password) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setCertificateEntry("authority", certificate);
        try (var out = Files.newOutputStream(file)) {
            store.store(out, password.toCharArray());
        }
        return file;
    }

    /// Valid now, for localhost.
    public Identity issue(String name) throws Exception {
        return issue(name, "EC");
    }

    /// `algorithm` may be the name of a curve too.
    public Identity issue(String name, String algorithm) throws Exception {
        return issue(name, algorithm, Instant.now().minus(DAY), Instant.now().plus(DAY));
    }

    public Identity issue(String name, String algorithm, Instant from, Instant until) throws Exception {
        KeyPair own = newKeys(algorithm);
        X500Principal issuer = certificate.getSubjectX500Principal();
        return new Identity(own, signed(new X500Principal(name), issuer, own, keys, from, until, false), this);
    }

    /// The keys of a node of the cluster `clusterId` that trusts this CA.
    public KeyMaterial node(String clusterId, int nodeId) throws Exception {
        KeyPair own = newKeys("EC");
        String request = CertificateRequest.of(
                own, newKeys("EC").getPublic(), new NodeUri(clusterId, nodeId), List.of("localhost", "127.0.0.1"));
        return new KeyMaterial(own.getPrivate(), Pem.certificates(sign(request), "test"), List.of(certificate));
    }

    /// Signs what a node asks for (PKCS10 as PEM), with the names that it asks for, and adds the own certificate.
    public String sign(String request) throws Exception {
        PKCS10CertificationRequest asked;
        try (PEMParser parser = new PEMParser(new StringReader(request))) {
            asked = (PKCS10CertificationRequest) parser.readObject();
        }
        var key = new JcaPKCS10CertificationRequest(asked).getPublicKey();
        var builder = new JcaX509v3CertificateBuilder(
                certificate,
                BigInteger.valueOf(SERIAL.incrementAndGet()),
                Date.from(Instant.now().minus(DAY)),
                Date.from(Instant.now().plus(DAY)),
                new X500Principal(asked.getSubject().getEncoded()),
                key);
        builder.addExtension(asked.getRequestedExtensions().getExtension(Extension.subjectAlternativeName));
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
        return pem(new JcaX509CertificateConverter().getCertificate(builder.build(signer)), certificate);
    }

    private static KeyPair newKeys(String algorithm) throws GeneralSecurityException {
        if (algorithm.equals("EC")) return newKeys("secp256r1");
        boolean curve = algorithm.startsWith("secp");
        KeyPairGenerator generator = KeyPairGenerator.getInstance(curve ? "EC" : algorithm);
        if (curve) generator.initialize(new ECGenParameterSpec(algorithm));
        else if (!algorithm.startsWith("Ed")) generator.initialize(2048);
        return generator.generateKeyPair();
    }

    private static X509Certificate signed(
            X500Principal subject,
            X500Principal issuer,
            KeyPair own,
            KeyPair signer,
            Instant from,
            Instant until,
            boolean authority)
            throws Exception {
        var builder = new JcaX509v3CertificateBuilder(
                issuer,
                BigInteger.valueOf(SERIAL.incrementAndGet()),
                Date.from(from),
                Date.from(until),
                subject,
                own.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
        if (!authority)
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                new GeneralName(GeneralName.dNSName, "localhost"), new GeneralName(GeneralName.iPAddress, "127.0.0.1")
            }));
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate())));
    }

    /// The certificates as PEM text.
    public static String pem(Object... objects) throws Exception {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            for (Object one : objects) writer.writeObject(one);
        }
        return text.toString();
    }

    /// A certificate with its key.
    public record Identity(KeyPair keys, X509Certificate certificate, TestCa authority) {
        /// The certificate and the CA's.
        public String chainPem() throws Exception {
            return pem(certificate, authority.certificate);
        }

        public String keyPem() throws Exception {
            return pem(new JcaPKCS8Generator(keys.getPrivate(), null).generate());
        }

        public String keyPem(String password) throws Exception {
            OutputEncryptor encryptor = new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                    .setProvider(new org.bouncycastle.jce.provider.BouncyCastleProvider())
                    .setPassword(password.toCharArray())
                    .build();
            return pem(new JcaPKCS8Generator(keys.getPrivate(), encryptor).generate());
        }

        /// The key, the certificate and the CA's certificate in one file.
        public Path writePem(Path file) throws Exception {
            return Files.writeString(file, keyPem() + chainPem());
        }

        public KeyStore store(String type, String password) throws Exception {
            KeyStore store = KeyStore.getInstance(type);
            store.load(null, null);
            store.setKeyEntry("own", keys.getPrivate(), password.toCharArray(), new X509Certificate[] {
                certificate, authority.certificate
            });
            return store;
        }

        public Path writeStore(Path file, String type, String password) throws Exception {
            try (var out = Files.newOutputStream(file)) {
                store(type, password).store(out, password.toCharArray());
            }
            return file;
        }
    }

    /// The first bytes of a client.
    public byte[] hello() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer bytes = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), bytes);
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /// A JDK client that trusts this CA. `own` may be null.
    public SSLSocket connect(int port, @org.jspecify.annotations.Nullable Identity own, String... protocols)
            throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        KeyManager[] keyManagers = null;
        if (own != null) {
            KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(own.store("PKCS12", "secret"), "secret".toCharArray());
            keyManagers = factory.getKeyManagers();
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers, trust.getTrustManagers(), null);
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
        plain.setSoTimeout(10_000);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", port, true);
        if (protocols.length > 0) socket.setEnabledProtocols(protocols);
        return socket;
    }
}
