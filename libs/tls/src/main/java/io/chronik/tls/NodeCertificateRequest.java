package io.chronik.tls;

import io.chronik.base.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's certificate signing request, which DescribeConfigs returns as a read-only setting. The request and
/// the node's key are generated on first demand. Blocks on the disk.
public final class NodeCertificateRequest {
    public static final String SETTING = "chronik.tls.request";

    private static final Logger LOG = LoggerFactory.getLogger(NodeCertificateRequest.class);

    private final Path keyFile;
    private final NodeUri name;
    private final Supplier<Collection<String>> hosts;
    private final Supplier<PublicKey> issuerKey;
    private @Nullable String made;
    /// The issuer's key in that request. It changes when the renewal is withdrawn.
    private @Nullable PublicKey offered;

    /// `hosts` are the names and addresses at which clients and other nodes reach this node.
    public NodeCertificateRequest(
            Path dataDir,
            String clusterId,
            int nodeId,
            Supplier<Collection<String>> hosts,
            Supplier<PublicKey> issuerKey) {
        this.keyFile = dataDir.resolve(ClusterTls.DIRECTORY).resolve(ClusterTls.KEY);
        this.name = new NodeUri(clusterId, nodeId);
        this.hosts = hosts;
        this.issuerKey = issuerKey;
    }

    /// Returns the request as PEM text. A missing one is generated only if it is `wanted`.
    public synchronized Optional<String> text(boolean wanted) {
        if (wanted && !issuerKey.get().equals(offered)) {
            try {
                KeyPair keys = Files.notExists(keyFile) ? NodeKey.make(keyFile) : NodeKey.read(keyFile);
                PublicKey issuer = issuerKey.get();
                made = CertificateRequest.of(keys, issuer, name, hosts.get());
                offered = issuer;
                LOG.atInfo()
                        .addKeyValue("fingerprint", fingerprint(keys))
                        .log("created a certificate signing request; compare this key fingerprint before you sign it");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InvalidKeysException e) {
                throw new IllegalStateException(e);
            }
        }
        return Optional.ofNullable(made);
    }

    /// The SHA-256 of the public key in its X.509 encoding.
    private static String fingerprint(KeyPair keys) {
        return Digests.sha256Hex(keys.getPublic().getEncoded());
    }
}
