package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `chronik link resume`.
@Command(
        name = "resume",
        description = {"Continue copying where the link was paused.", "Topics that have failed are tried again."},
        footer = {"", "Examples:", "  chronik link resume old", "  chronik link resume old --topics orders"})
final class LinkResume extends LinkClientCommand {
    @Parameters(paramLabel = "LINK", description = "The link.")
    private String name = "";

    @Mixin
    private final TopicsOption topics = new TopicsOption();

    @Override
    int run(LinkClient links) {
        LinkSummary link = links.resume(name, topics.patterns());
        output.show(link, out -> LinkText.print(link, out));
        return 0;
    }
}
