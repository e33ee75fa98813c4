package io.chronik.tiers.backup.point;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.memory.MemoryLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;

/// The commands of an image's snapshot, with the secrets taken out. `plain` gives a valid image, and `secret`
/// completes it.
public record SplitImage(List<Command> plain, List<Command> secret) {
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();

    static SplitImage of(ClusterImage image) {
        SplitImage split = new SplitImage(new ArrayList<>(), new ArrayList<>());
        ImageSnapshot.write(image, split::add);
        return split;
    }

    public static boolean hasSecrets(ClusterImage image) {
        return !image.security().credentials().isEmpty()
                || !image.security().tokens().isEmpty()
                || image.links().links().values().stream().anyMatch(SplitImage::hasSecrets)
                || image.configs().entrySet().stream()
                        .anyMatch(entry ->
                                entry.getValue().keySet().stream().anyMatch(name -> isSecret(entry.getKey(), name)));
    }

    private void add(Command command) {
        switch (command) {
            case SecurityCommand.SetCredential _, SecurityCommand.SetToken _ -> secret.add(command);
            case SecurityCommand.AddLogin _ -> {} // A restore would revive those that were revoked since.
            case LinkCommand.SetLink(Link link)
            when hasSecrets(link) -> {
                plain.add(new LinkCommand.SetLink(withoutSecrets(link)));
                secret.add(command);
            }
            case Command.SetConfig config -> addConfig(config);
            default -> plain.add(command);
        }
    }

    private void addConfig(Command.SetConfig config) {
        SortedMap<String, String> open = new TreeMap<>();
        SortedMap<String, String> hidden = new TreeMap<>();
        config.set().forEach((name, value) -> (isSecret(config.resource(), name) ? hidden : open).put(name, value));
        if (!open.isEmpty()) plain.add(new Command.SetConfig(config.resource(), open, List.of()));
        if (!hidden.isEmpty()) secret.add(new Command.SetConfig(config.resource(), hidden, List.of()));
    }

    /// Only nodes have sensitive settings. One that the catalog does not know might be sensitive.
    private static boolean isSecret(ConfigResource resource, String name) {
        return resource.type() == ConfigResource.Type.BROKER
                && !name.equals(MemoryLimits.NODE_HEAP)
                && CATALOG.find(resource.type(), name).map(ConfigKey::sensitive).orElse(true);
    }

    private static boolean hasSecrets(Link link) {
        return !link.source().properties().isEmpty();
    }

    private static Link withoutSecrets(Link link) {
        LinkSource source = link.source();
        return new Link(
                link.name(),
                link.id(),
                LinkSource.of(source.bootstrapServers(), source.clusterId(), Map.of()),
                link.topics(),
                link.excludedTopics(),
                link.throttleBytesPerSecond(),
                link.synced(),
                link.state());
    }
}
