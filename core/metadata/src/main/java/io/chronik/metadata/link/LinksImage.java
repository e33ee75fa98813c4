package io.chronik.metadata.link;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The cluster links and their mirror topics in the metadata. Immutable.
///
/// @param links by name
/// @param mirrors by the id of the topic in this cluster
/// @param syncs by the link's name; a link without an entry has [LinkSync#EMPTY]
/// @param gapsEnds by topic id and partition; see [#gapsEnd]
/// @param access by the id of the other cluster
public record LinksImage(
        PMap<String, Link> links,
        PMap<Uuid, Mirror> mirrors,
        PMap<String, LinkSync> syncs,
        PMap<Uuid, PMap<Integer, Long>> gapsEnds,
        PMap<String, SharedAccess> access) {
    public static final LinksImage EMPTY = new LinksImage(
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty());

    public Optional<Link> link(String name) {
        return Optional.ofNullable(links.get(name));
    }

    public Optional<Mirror> mirror(Uuid topicId) {
        return Optional.ofNullable(mirrors.get(topicId));
    }

    /// Present if the topic rejects producers.
    public Optional<Mirror> readOnlyMirror(Uuid topicId) {
        return mirror(topicId).filter(Mirror::isReadOnly);
    }

    /// The name of the link, if the topic rejects producers.
    public Optional<String> linkOf(Uuid topicId) {
        return readOnlyMirror(topicId).map(Mirror::link);
    }

    /// Sorted by topic name. Visits the mirrors of all links.
    public List<Mirror> mirrorsOf(String link) {
        return mirrors.values().stream()
                .filter(mirror -> mirror.link().equals(link))
                .sorted(Comparator.comparing(Mirror::topic).thenComparing(Mirror::topicId))
                .toList();
    }

    /// Sorted by name.
    public List<Link> linksFrom(String clusterId) {
        return new TreeMap<>(links)
                .values().stream()
                        .filter(link -> link.source().clusterId().equals(clusterId))
                        .toList();
    }

    /// Whether a link keeps `part` as it is in that cluster, now or when it is resumed.
    public boolean follows(String clusterId, Link.Synced part) {
        return linksFrom(clusterId).stream()
                .anyMatch(link ->
                        link.state() != Link.State.PROMOTED && link.synced().contains(part));
    }

    public LinksImage withAccess(String clusterId, UnaryOperator<SharedAccess> change) {
        SharedAccess next = change.apply(access.getOrDefault(clusterId, SharedAccess.NONE));
        return new LinksImage(
                links,
                mirrors,
                syncs,
                gapsEnds,
                next.equals(SharedAccess.NONE) ? access.minus(clusterId) : access.plus(clusterId, next));
    }

    public LinkSync syncOf(String link) {
        return syncs.getOrDefault(link, LinkSync.EMPTY);
    }

    /// Whether the link copies the settings of `topic`, and had no problem with that topic at its last attempt.
    public boolean followsConfigs(String link, String topic) {
        return link(link)
                        .filter(found -> found.synced().contains(Link.Synced.CONFIGS))
                        .isPresent()
                && syncOf(link).problems().stream()
                        .noneMatch(problem ->
                                problem.topic().isEmpty() || problem.topic().equals(topic));
    }

    /// The offset at which a mirror partition must be compared with its source, because of gaps below it, or 0.
    public long gapsEnd(Uuid topicId, int partition) {
        return gapsEnds.getOrDefault(topicId, HashTreePMap.empty()).getOrDefault(partition, 0L);
    }

    /// Whether consumers may not read a mirror partition, because it may have keys that its source has deleted.
    public boolean withholds(Uuid topicId, int partition) {
        return !gapsEnds.isEmpty()
                && gapsEnd(topicId, partition) > 0
                && readOnlyMirror(topicId).isPresent();
    }

    /// The partitions of a topic that [#withholds] applies to, in ascending order.
    public List<Integer> withheldPartitions(Uuid topicId) {
        return readOnlyMirror(topicId).isPresent() ? partitionsWithGaps(topicId) : List.of();
    }

    /// The partitions of a topic that have a [#gapsEnd], in ascending order. The trash keeps those of a mirror.
    public List<Integer> partitionsWithGaps(Uuid topicId) {
        return gapsEnds.getOrDefault(topicId, HashTreePMap.empty()).keySet().stream()
                .sorted()
                .toList();
    }

    /// Gives a topic the gaps that it has in `source`.
    public LinksImage withGapsOf(Uuid topicId, LinksImage source) {
        PMap<Integer, Long> ends = source.gapsEnds.get(topicId);
        return new LinksImage(
                links, mirrors, syncs, ends == null ? gapsEnds.minus(topicId) : gapsEnds.plus(topicId, ends), access);
    }

    public LinksImage withGapsEnd(Uuid topicId, int partition, long endOffset) {
        PMap<Integer, Long> before = gapsEnds.getOrDefault(topicId, HashTreePMap.empty());
        PMap<Integer, Long> ends = endOffset == 0 ? before.minus(partition) : before.plus(partition, endOffset);
        return new LinksImage(
                links, mirrors, syncs, ends.isEmpty() ? gapsEnds.minus(topicId) : gapsEnds.plus(topicId, ends), access);
    }

    public LinksImage with(Link link) {
        return new LinksImage(links.plus(link.name(), link), mirrors, syncs, gapsEnds, access);
    }

    public LinksImage with(Mirror mirror) {
        return new LinksImage(links, mirrors.plus(mirror.topicId(), mirror), syncs, gapsEnds, access);
    }

    public LinksImage with(String link, LinkSync sync) {
        return new LinksImage(
                links,
                mirrors,
                sync.equals(LinkSync.EMPTY) ? syncs.minus(link) : syncs.plus(link, sync),
                gapsEnds,
                access);
    }

    public LinksImage withoutLink(String name) {
        List<Uuid> topicIds = mirrorsOf(name).stream().map(Mirror::topicId).toList();
        return new LinksImage(
                links.minus(name), mirrors.minusAll(topicIds), syncs.minus(name), gapsEnds.minusAll(topicIds), access);
    }

    /// A topic is deleted for good. A promoted one keeps its [Mirror].
    public LinksImage withoutTopic(Uuid topicId) {
        return readOnlyMirror(topicId).isEmpty()
                ? this
                : new LinksImage(links, mirrors.minus(topicId), syncs, gapsEnds.minus(topicId), access);
    }
}
