package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `chronik link alter`.
@Command(
        name = "alter",
        description = {
            "Change a link's address, credentials, topics or throttle.",
            "An option that is left out keeps its value. A mirror that no longer matches is paused."
        },
        footer = {
            "",
            "Examples:",
            "  chronik link alter old --throttle off",
            "  chronik link alter old --source-config new-password.properties",
        })
final class LinkAlter extends LinkClientCommand {
    @Parameters(paramLabel = "LINK", description = "The link.")
    private String name = "";

    @Mixin
    private final LinkOptions options = new LinkOptions();

    @Override
    protected void checkUsage() {
        if (options.isEmpty())
            throw usage("nothing to change; use --source, --source-config, --topics, --exclude, --throttle or --sync");
    }

    @Override
    int run(LinkClient links) {
        LinkSummary link = links.alter(name, options.given(output));
        output.show(link, out -> LinkText.print(link, out));
        return 0;
    }
}
