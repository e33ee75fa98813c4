package io.chronik.metadata.codec;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.election.FormerDirectory;

/// The stored fields of a node's registration, and of its former directories.
final class NodeFormat {
    private NodeFormat() {}

    static void write(FieldWriter out, NodeImage node) {
        out.number("nodeId", node.id());
        out.number("nodeEpoch", node.epoch());
        out.uuid("directoryId", node.directoryId());
        out.uuid("incarnationId", node.incarnationId());
        out.objects("endpoints", node.endpoints(), NodeFormat::writeEndpoint);
        String rack = node.rack();
        if (rack != null) out.string("rack", rack);
        out.string("state", node.state().name());
        if (node.draining()) out.flag("draining", true);
        if (node.reportedIndex() != 0) out.number("reportedIndex", node.reportedIndex());
        if (!node.metadataVersions().equals(MetadataVersions.Supported.FIRST_ONLY)) {
            out.number("oldestLevel", node.metadataVersions().oldest());
            out.number("newestLevel", node.metadataVersions().newest());
        }
    }

    static NodeImage read(FieldReader in) {
        return new NodeImage(
                in.int32("nodeId"),
                in.number("nodeEpoch"),
                in.uuid("directoryId"),
                in.uuid("incarnationId"),
                in.objects("endpoints", NodeFormat::readEndpoint),
                in.stringOrNull("rack"),
                state(in.string("state")),
                in.has("draining") && in.flag("draining"),
                in.has("reportedIndex") ? in.number("reportedIndex") : 0,
                levels(in));
    }

    private static MetadataVersions.Supported levels(FieldReader in) {
        int oldest = in.int32("oldestLevel", MetadataVersions.FIRST);
        int newest = in.int32("newestLevel", MetadataVersions.FIRST);
        return new MetadataVersions.Supported((short) oldest, (short) newest);
    }

    /// Version 1 had no node states.
    static NodeImage readV1(FieldReader in) {
        return new NodeImage(
                in.int32("nodeId"),
                in.number("nodeEpoch"),
                in.uuid("directoryId"),
                in.objects("endpoints", NodeFormat::readEndpoint),
                in.stringOrNull("rack"),
                in.flag("fenced"));
    }

    static void write(FieldWriter out, FormerDirectory directory) {
        out.uuid("directoryId", directory.id());
        out.number("nodeId", directory.nodeId());
        out.number("reportedIndex", directory.reportedIndex());
        out.objects("replicas", directory.replicas(), (fields, replica) -> {
            fields.uuid("topicId", replica.topicId());
            fields.number("partition", replica.partition());
            fields.number("leaderEpoch", replica.leaderEpoch());
        });
    }

    static FormerDirectory readFormerDirectory(FieldReader in) {
        return new FormerDirectory(
                in.uuid("directoryId"),
                in.int32("nodeId"),
                in.number("reportedIndex"),
                in.objects(
                        "replicas",
                        fields -> new FormerDirectory.Replica(
                                fields.uuid("topicId"), fields.int32("partition"), fields.int32("leaderEpoch"))));
    }

    private static NodeImage.State state(String name) {
        for (NodeImage.State known : NodeImage.State.values()) {
            if (known.name().equals(name)) return known;
        }
        throw new MalformedCommand("unknown state of a node " + name);
    }

    private static void writeEndpoint(FieldWriter out, NodeImage.Endpoint endpoint) {
        out.string("listener", endpoint.listener());
        out.string("securityProtocol", endpoint.securityProtocol());
        out.string("host", endpoint.host());
        out.number("port", endpoint.port());
    }

    private static NodeImage.Endpoint readEndpoint(FieldReader in) {
        return new NodeImage.Endpoint(
                in.string("listener"), in.string("securityProtocol"), in.string("host"), in.int32("port"));
    }
}
