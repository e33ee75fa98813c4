package io.chronik.tiers.backup.point;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.ScramKeys;
import io.chronik.metadata.security.SecretBytes;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Images and keys for the tests of the backup.
public final class SampleImages {
    public static final Uuid ORDERS = new Uuid(7, 1);
    public static final String KEY_TEXT = "an-example-key-for-the-tests-0123456789";
    public static final List<String> SECRETS = List.of(
            "stored-key-of-ann", "server-key-of-ann", "salt-of-ann", "token-of-ann", "link-password", "key-password");

    private SampleImages() {}

    /// A cluster that owns its store, with the topic `orders` of two partitions.
    public static ClusterImage plain() {
        return withTopic(empty(), "orders", ORDERS, 2);
    }

    public static ClusterImage empty() {
        return claimed(ClusterImage.EMPTY, 1);
    }

    public static ClusterImage claimed(ClusterImage image, long generation) {
        return image.apply(new TierCommand.SetStoreClaim(
                new StoreClaim("file:///store", generation, new Uuid(1, generation), new Uuid(2, 2))));
    }

    public static ClusterImage withTopic(ClusterImage image, String name, Uuid id, int partitions) {
        PartitionImage partition = PartitionImage.fresh(List.of(1), List.of(1));
        return image.apply(
                new Command.CreateTopic(name, id, Collections.nCopies(partitions, partition), new TreeMap<>()));
    }

    public static ClusterImage copied(ClusterImage image, int partition, long endOffset) {
        return copied(
                image, partition, endOffset, RemoteLog.Mode.BACKUP, new ObjectAddress("", "manifest-" + endOffset));
    }

    public static ClusterImage copied(
            ClusterImage image, int partition, long endOffset, RemoteLog.Mode mode, ObjectAddress manifest) {
        long version = image.tiers().remoteLog(ORDERS, partition).version() + 1;
        RemoteLog log = new RemoteLog(
                version, mode, 0, endOffset, 0, 100, 5, Optional.of(manifest), List.of(), false, false, 5);
        return image.apply(new TierCommand.SetRemoteLog(ORDERS, partition, log));
    }

    /// Has each of [#SECRETS], and an ACL.
    public static ClusterImage secured() {
        KafkaPrincipal ann = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "ann");
        ScramKeys keys =
                new ScramKeys(secret("salt-of-ann"), secret("stored-key-of-ann"), secret("server-key-of-ann"), 4096);
        LinkSource source = LinkSource.of("old:9092", "old", Map.of("sasl.password", "link-password"));
        AclBinding acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));
        Map<String, String> configs = Map.of("ssl.key.password", "key-password", "log.retention.ms", "1000");
        return copied(plain(), 0, 10)
                .apply(new SecurityCommand.SetCredential("ann", ScramMechanism.SCRAM_SHA_256, keys))
                .apply(new SecurityCommand.SetToken(
                        new DelegationToken("token-of-ann", ann, ann, List.of(), 1, 2, 3, List.of())))
                .apply(new SecurityCommand.AddAcls(List.of(acl)))
                .apply(new LinkCommand.SetLink(
                        new Link("old", new Uuid(3, 3), source, List.of(), List.of(), 0, Set.of(), Link.State.ACTIVE)))
                .apply(new Command.SetConfig(ClusterImage.ALL_NODES, new TreeMap<>(configs), List.of()));
    }

    public static Path keyFile(Path directory, String text) {
        try {
            return Files.writeString(Files.createTempFile(directory, "backup", ".key"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SecretBytes secret(String text) {
        return SecretBytes.of(text.getBytes(UTF_8));
    }
}
