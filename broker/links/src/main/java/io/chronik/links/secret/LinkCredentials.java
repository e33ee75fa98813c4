package io.chronik.links.secret;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.links.source.InvalidSourceConfig;
import io.chronik.links.source.SourceConfig;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// Encrypts and decrypts the client properties of links. A node that lacks a generated key gets it from another
/// node. The methods block, and throw `InvalidConfigurationException`. Stateless.
public record LinkCredentials(ClusterContext cluster) {
    private static final PeerCall<Key, Key> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_LINK_KEY, "encrypted link credentials", Key.class, Key.class),
            PeerNetwork.Purpose.LINK_THROTTLE,
            3_000);
    private static final int KEY_BYTES = 32;

    /// A key of credentials. As a request, it stores the key if it has one. The response has what the node has stored.
    record Key(Uuid id, Optional<String> base64) {
        static Key of(Uuid id, Optional<byte[]> key) {
            return new Key(id, key.map(Base64.getEncoder()::encodeToString));
        }

        Optional<byte[]> bytes() {
            return base64.map(Base64.getDecoder()::decode);
        }

        @Override
        public String toString() {
            return "key " + id;
        }
    }

    /// Checks `plain`, and returns what to store in its place. That is `plain` itself until the cluster is finalized.
    public Map<String, String> seal(String address, Map<String, String> plain) {
        SourceConfig config = config(address, plain);
        if (plain.isEmpty() || !isFinalized()) return plain;
        Uuid id = Uuid.randomUuid();
        byte[] key = operatorKey().map(master -> master.derive(id)).orElseGet(() -> generate(id));
        return SealedProperties.seal(plain, config, id, operatorKey().isPresent(), key);
    }

    private byte[] generate(Uuid id) {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        if (!LinkKeyFiles.of(cluster).write(id, key))
            throw new InvalidConfigurationException(
                    "node " + cluster.nodeId() + " cannot store the link's key; see its log");
        askPeers(Key.of(id, Optional.of(key))).forEach(CompletableFuture::join);
        return key;
    }

    /// Whether [#seal] would protect the properties of `link` better than they are.
    public boolean isOutdated(Link link) {
        return isFinalized()
                && SealedProperties.of(link)
                        .map(secret -> !secret.isDerived() && operatorKey().isPresent())
                        .orElse(!link.source().properties().isEmpty());
    }

    public SourceConfig configOf(LinkSource source) {
        return config(source.bootstrapServers(), reveal(source));
    }

    /// Never log or return the result.
    public Map<String, String> reveal(LinkSource source) {
        Map<String, String> stored = source.revealProperties();
        return SealedProperties.in(stored)
                .map(secret -> keyOf(secret).flatMap(secret::open).orElseThrow(() -> unreadable(secret)))
                .orElse(stored);
    }

    /// Gets a generated key that this node lacks, while other nodes still have it.
    public void replicate(Link link) {
        SealedProperties.of(link).filter(secret -> !secret.isDerived()).ifPresent(this::keyOf);
    }

    private Optional<byte[]> keyOf(SealedProperties secret) {
        Uuid id = secret.keyId();
        if (secret.isDerived()) return operatorKey().map(master -> master.derive(id));
        return LinkKeyFiles.of(cluster).read(id).or(() -> {
            Optional<byte[]> fetched = askPeers(Key.of(id, Optional.empty())).stream()
                    .flatMap(response -> response.join().flatMap(Key::bytes).stream())
                    .findFirst();
            fetched.ifPresent(key -> LinkKeyFiles.of(cluster).write(id, key));
            return fetched;
        });
    }

    private InvalidConfigurationException unreadable(SealedProperties secret) {
        return new InvalidConfigurationException(
                "node " + cluster.nodeId() + " cannot decrypt the link's credentials, because "
                        + (secret.isDerived()
                                ? "its " + OperatorKey.SETTING + " is not the key that encrypted them"
                                : "no running node has their key")
                        + "; restore the key, or run chronik link alter --source-config");
    }

    private List<CompletableFuture<Optional<Key>>> askPeers(Key request) {
        return cluster.metadata().image().nodes().keySet().stream()
                .filter(node -> node != cluster.nodeId())
                .map(node -> CALL.trySend(cluster.peers(), node, request))
                .toList();
    }

    /// Serves another node's request.
    public void handle(ClientRequest request) {
        LinkKeyFiles files = LinkKeyFiles.of(cluster);
        CALL.respond(request, key -> {
            if (files.read(key.id()).isEmpty()) key.bytes().ifPresent(bytes -> files.write(key.id(), bytes));
            return Key.of(key.id(), files.read(key.id()));
        });
    }

    /// Checks properties that are not encrypted.
    public static SourceConfig config(String address, Map<String, String> plain) {
        try {
            return SourceConfig.of(address, plain);
        } catch (InvalidSourceConfig invalid) {
            throw new InvalidConfigurationException(invalid.getMessage());
        }
    }

    private Optional<OperatorKey> operatorKey() {
        return OperatorKey.of(cluster.node().config().settings());
    }

    private boolean isFinalized() {
        return MetadataVersions.finalized(cluster.metadata().image()) >= MetadataVersions.LINK_CREDENTIALS;
    }
}
