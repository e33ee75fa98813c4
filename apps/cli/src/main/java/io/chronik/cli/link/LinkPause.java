package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `chronik link pause`.
@Command(
        name = "pause",
        description = {
            "Stop copying until the link is resumed.",
            "The mirrors stay readable, and keep rejecting producers."
        },
        footer = {"", "Examples:", "  chronik link pause old", "  chronik link pause old --topics orders"})
final class LinkPause extends LinkClientCommand {
    @Parameters(paramLabel = "LINK", description = "The link.")
    private String name = "";

    @Mixin
    private final TopicsOption topics = new TopicsOption();

    @Override
    int run(LinkClient links) {
        LinkSummary link = links.pause(name, topics.patterns());
        output.show(link, out -> LinkText.print(link, out));
        return 0;
    }
}
