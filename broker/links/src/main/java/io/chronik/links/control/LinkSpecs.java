package io.chronik.links.control;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.SourceProperties;
import io.chronik.admin.link.Synced;
import io.chronik.admin.link.TopicPatterns;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.secret.SealedProperties;
import io.chronik.links.source.SourceConfig;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Turns what a client asks for into a valid [Link]. Pure. A rejection is an `ApiException` without secrets.
public final class LinkSpecs {
    private LinkSpecs() {}

    public static Link create(String name, Uuid id, LinkSpec spec, String sourceClusterId) {
        return checked(new Link(
                name,
                id,
                source(spec.source(), sourceClusterId, spec.properties().values()),
                spec.topics(),
                spec.excludedTopics(),
                spec.throttleBytesPerSecond(),
                synced(spec.synced()),
                Link.State.ACTIVE));
    }

    public static Link alter(Link link, LinkAlteration change) {
        LinkSource source = link.source();
        if (change.properties().isEmpty()) change.source().ifPresent(address -> checkNewAddress(link, address));
        return checked(new Link(
                link.name(),
                link.id(),
                source(
                        change.source().orElse(source.bootstrapServers()),
                        source.clusterId(),
                        change.properties().map(SourceProperties::values).orElseGet(source::revealProperties)),
                change.topics().orElse(link.topics()),
                change.excludedTopics().orElse(link.excludedTopics()),
                change.throttleBytesPerSecond().orElse(link.throttleBytesPerSecond()),
                change.synced().map(LinkSpecs::synced).orElse(link.synced()),
                link.state()));
    }

    /// Otherwise anyone who may alter a link could read its password, by pointing the link at a server of their own.
    private static void checkNewAddress(Link link, String address) {
        SourceConfig stored = visibleConfig(link);
        if (SealedProperties.of(link).map(SealedProperties::sendsSecret).orElse(stored.sendsSecret())
                && !stored.addresses()
                        .containsAll(sourceConfig(address, Map.of()).addresses())) {
            throw new InvalidRequestException("The link " + link.name() + " does not send its stored credentials to a"
                    + " new address. Give its client properties again, with --source-config.");
        }
    }

    /// Whether the link's patterns select a topic.
    public static Predicate<String> selection(Link link) {
        TopicPatterns included = new TopicPatterns(link.topics());
        TopicPatterns excluded = new TopicPatterns(link.excludedTopics());
        return topic -> included.selects(topic) && !excluded.matches(topic);
    }

    /// How the link connects, without secrets.
    public static String summary(Link link) {
        return SealedProperties.of(link)
                .map(SealedProperties::summary)
                .orElseGet(() -> visibleConfig(link).summary());
    }

    private static SourceConfig visibleConfig(Link link) {
        return sourceConfig(link.source().bootstrapServers(), link.source().revealProperties());
    }

    /// Encrypted properties are left out. The node that encrypted them has checked them.
    private static SourceConfig sourceConfig(String address, Map<String, String> properties) {
        return LinkCredentials.config(address, SealedProperties.in(properties).isPresent() ? Map.of() : properties);
    }

    private static LinkSource source(String address, String clusterId, Map<String, String> properties) {
        return LinkSource.of(sourceConfig(address, properties).bootstrapServers(), clusterId, properties);
    }

    private static Link checked(Link link) {
        var _ = selection(link);
        if (link.throttleBytesPerSecond() < 0)
            throw new InvalidRequestException("The throttle cannot be negative. Use 0 for no limit.");
        return link;
    }

    private static Set<Link.Synced> synced(Set<Synced> synced) {
        return synced.stream().map(part -> Link.Synced.valueOf(part.name())).collect(Collectors.toSet());
    }
}
