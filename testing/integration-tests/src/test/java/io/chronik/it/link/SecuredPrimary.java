package io.chronik.it.link;

import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.security.SecurityCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;

/// A node that requires TLS and has ACLs. As a [Node], it is what its administrator sees.
final class SecuredPrimary implements Node, AutoCloseable {
    static final String STORE_PASSWORD = "st0re-s3cret";

    private final NodeProcess process;
    private final Path files;
    private final Map<String, Object> administrator;

    SecuredPrimary(Path directory) throws IOException, GeneralSecurityException {
        process = Nodes.quick(NodeProcess.in(directory.resolve("primary"))).start();
        files = directory.resolve("security");
        administrator = new SecurityCommands(files, process).secure();
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(files.resolve("authority.pem"));
                OutputStream out = Files.newOutputStream(files.resolve("trust.jks"))) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            trusted.store(out, STORE_PASSWORD.toCharArray());
        }
    }

    /// The client properties of the user `mirror`, with a JKS trust store.
    String mirrorProperties(String password) {
        return """
                security.protocol=SASL_SSL
                ssl.truststore.location=%s
                ssl.truststore.password=%s
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\
                    username="mirror" password="%s";
                """.formatted(files.resolve("trust.jks"), STORE_PASSWORD, password);
    }

    /// The options with which a command connects as the administrator.
    String commandOptions() {
        return "--command-config " + files.resolve("admin.properties");
    }

    NodeProcess process() {
        return process;
    }

    @Override
    public Map<String, Object> clientSettings() {
        return administrator;
    }

    @Override
    public int port() {
        return process.port();
    }

    @Override
    public boolean isChronik() {
        return true;
    }

    @Override
    public void close() {
        process.close();
    }
}
