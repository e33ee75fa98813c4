package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSummary;
import io.chronik.commands.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/// `chronik link list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List links.",
        footer = {"", "Examples:", "  chronik link list"})
final class LinkList extends LinkClientCommand {
    @Override
    int run(LinkClient links) {
        List<LinkSummary> all = links.list();
        Table table = new Table("NAME", "STATE", "SOURCE", "TOPICS", "PROBLEMS");
        for (LinkSummary link : all) {
            table.row(
                    link.name(),
                    link.state(),
                    link.source(),
                    LinkText.mirrors(link),
                    link.problems().size());
        }
        output.show(all, table::print);
        return 0;
    }
}
