package io.chronik.admin.group;

import io.chronik.admin.group.LayeredGraph.NodeId;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Processor;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Sink;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Source;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/// The topology of a streams group, as a graph for each subtopology and each global store.
///
/// @param described whether the application has sent its description (KIP-1331). Without one, only the topics of each
///     subtopology are known, and one node stands for all its processors.
public record TopologyGraph(String group, int epoch, boolean described, List<Part> parts) {
    /// Subtopology ids are numbers in practice, and 10 follows 9.
    static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    public enum Kind {
        input,
        source,
        processor,
        store,
        changelog,
        sink,
        output
    }

    /// @param subtopology null for a global store
    /// @param nodes in the order of their depth
    public record Part(@Nullable String subtopology, List<Node> nodes) {}

    /// A topic, a step of the processing, or a state store.
    ///
    /// @param depth the length of the longest path to it
    /// @param successors indexes into the nodes of its part
    public record Node(Kind kind, String name, int depth, List<Integer> successors) {}

    /// Throws a `Failure` if there is no such streams group.
    public static TopologyGraph read(Admin admin, String group) {
        GroupType type = GroupReader.named(admin, group).type();
        if (type != GroupType.STREAMS)
            throw new Failure("group " + group + " is a " + type.toString().toLowerCase(Locale.ROOT)
                    + " group; only Kafka Streams applications with group.protocol=streams report their topology");
        try {
            return read(admin, group, true);
        } catch (Failure e) { // Brokers before Kafka 4.4 have no descriptions.
            if (!(e.getCause() instanceof UnsupportedVersionException)) throw e;
            return read(admin, group, false);
        }
    }

    private static TopologyGraph read(Admin admin, String group, boolean withDescription) {
        var options = new DescribeStreamsGroupsOptions().includeTopologyDescription(withDescription);
        return of(AdminResults.await(AdminResults.resultFor(
                group, admin.describeStreamsGroups(List.of(group), options).describedGroups())));
    }

    static TopologyGraph of(StreamsGroupDescription group) {
        List<Part> parts = group.topologyDescription()
                .map(TopologyGraph::parts)
                .orElseGet(() -> group.subtopologies().stream()
                        .sorted(Comparator.comparing(StreamsGroupSubtopologyDescription::subtopologyId, BY_NUMBER))
                        .map(TopologyGraph::outline)
                        .toList());
        return new TopologyGraph(
                group.groupId(),
                group.topologyEpoch(),
                group.topologyDescription().isPresent(),
                parts);
    }

    static List<String> inputs(StreamsGroupSubtopologyDescription part) {
        return Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream())
                .toList();
    }

    private static Part outline(StreamsGroupSubtopologyDescription part) {
        LayeredGraph graph = new LayeredGraph();
        NodeId all = graph.add(Kind.processor, "Subtopology " + part.subtopologyId());
        inputs(part).forEach(topic -> graph.connect(graph.add(Kind.input, topic), all));
        part.stateChangelogTopics().keySet().forEach(topic -> graph.connect(all, graph.add(Kind.changelog, topic)));
        part.repartitionSinkTopics().forEach(topic -> graph.connect(all, graph.add(Kind.output, topic)));
        return new Part(part.subtopologyId(), graph.nodes());
    }

    private static List<Part> parts(StreamsGroupTopologyDescription description) {
        return Stream.concat(
                        description.subtopologies().stream()
                                .sorted(Comparator.comparing(
                                        StreamsGroupTopologyDescription.Subtopology::id, BY_NUMBER))
                                .map(part -> new Part(part.id(), nodes(part.nodes()))),
                        description.globalStores().stream()
                                .map(store -> new Part(null, nodes(List.of(store.source(), store.processor())))))
                .toList();
    }

    /// The description comes from a client, so a successor may not exist. It is left out.
    private static List<Node> nodes(Collection<StreamsGroupTopologyDescription.Node> described) {
        LayeredGraph graph = new LayeredGraph();
        Map<String, NodeId> byName = new HashMap<>();
        described.forEach(node -> byName.put(node.name(), add(graph, node)));
        for (var node : described) {
            NodeId from = AdminResults.resultFor(node.name(), byName);
            node.successors().stream().map(byName::get).filter(Objects::nonNull).forEach(to -> graph.connect(from, to));
        }
        return graph.nodes();
    }

    /// Adds `node` with its topics or stores.
    private static NodeId add(LayeredGraph graph, StreamsGroupTopologyDescription.Node node) {
        NodeId key = graph.add(
                node instanceof Source ? Kind.source : node instanceof Sink ? Kind.sink : Kind.processor, node.name());
        if (node instanceof Source source)
            source.topics().forEach(topic -> graph.connect(graph.add(Kind.input, topic), key));
        if (node instanceof Processor processor)
            processor.stores().forEach(store -> graph.connect(key, graph.add(Kind.store, store)));
        if (node instanceof Sink sink)
            sink.topic().ifPresent(topic -> graph.connect(key, graph.add(Kind.output, topic)));
        return key;
    }
}
