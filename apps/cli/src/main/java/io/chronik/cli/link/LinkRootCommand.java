package io.chronik.cli.link;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik link`.
@Command(
        name = "link",
        description = "Mirror topics from Kafka or another Chronik cluster, with the same offsets.",
        footer = {
            "",
            "Examples:",
            "  chronik link create old --source kafka-1:9092 --dry-run",
            "  chronik link status old",
            "  chronik link promote old",
        })
public final class LinkRootCommand extends CommandGroup {
    public LinkRootCommand() {
        super(
                new LinkCreate(),
                new LinkList(),
                new LinkDescribe(),
                new LinkVerify(),
                new LinkPause(),
                new LinkResume(),
                new LinkAlter(),
                new LinkPromote(),
                new LinkDelete());
    }
}
