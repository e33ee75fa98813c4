package io.chronik.cli.group;

import io.chronik.admin.group.TopologyGraph;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik group topology`.
@Command(
        name = "topology",
        description = {
            "Show the topology of a streams group: its topics, processors and state stores.",
            "The application must run with group.protocol=streams."
        },
        footer = {"", "Examples:", "  chronik group topology wordcount", "  chronik group topology wordcount -o json"})
final class GroupTopology extends ClientCommand {
    @Parameters(paramLabel = "GROUP", description = "The application.id of the Kafka Streams application.")
    private String group = "";

    @Override
    protected int run(Admin admin) {
        TopologyGraph graph = TopologyGraph.read(admin, group);
        Table table = new Table("SUBTOPOLOGY", "KIND", "NAME", "NEXT");
        for (TopologyGraph.Part part : graph.parts()) {
            for (TopologyGraph.Node node : part.nodes()) {
                table.row(
                        Objects.requireNonNullElse(part.subtopology(), "global"),
                        node.kind(),
                        node.name(),
                        node.successors().stream()
                                .map(index -> part.nodes().get(index).name())
                                .collect(Collectors.joining(",")));
            }
        }
        if (!graph.described())
            output.warn("the application has not sent a description of its processors, so only its topics are shown");
        output.show(graph, table::print);
        return 0;
    }
}
