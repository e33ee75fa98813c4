package io.chronik.admin.link;

import java.util.List;
import java.util.Optional;

/// The requests of [LinkClient]. `topics` are [patterns][TopicPatterns]; without any, the whole link is meant.
public sealed interface LinkRequest {
    record CreateLink(String name, LinkSpec spec, boolean dryRun) implements LinkRequest {}

    record ListLinks() implements LinkRequest {}

    record DescribeLink(String name) implements LinkRequest {}

    record AlterLink(String name, LinkAlteration alteration) implements LinkRequest {}

    record PauseLink(String name, List<String> topics) implements LinkRequest {}

    record ResumeLink(String name, List<String> topics) implements LinkRequest {}

    record PromoteLink(String name, List<String> topics, boolean force, Optional<Boolean> skipVerify)
            implements LinkRequest {}

    record DeleteLink(String name) implements LinkRequest {}
}
