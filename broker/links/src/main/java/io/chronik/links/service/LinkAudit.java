package io.chronik.links.service;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkRequest;
import io.chronik.admin.link.LinkSpec;
import io.chronik.api.authorization.AdminChange;
import java.util.List;
import java.util.Optional;

/// The entries of the audit log for requests about links. They name a link's properties, but never their values.
final class LinkAudit {
    private LinkAudit() {}

    static List<AdminChange> changes(LinkRequest request, short errorCode) {
        return switch (request) {
            case LinkRequest.ListLinks _, LinkRequest.DescribeLink _ -> List.of();
            case LinkRequest.CreateLink(String name, LinkSpec spec, boolean dryRun) ->
                List.of(of(dryRun ? "link source inspected" : "link created", errorCode, name)
                        .with("source", spec.source())
                        .with("properties", spec.properties().toString())
                        .with("topics", spec.topics())
                        .with("excludedTopics", spec.excludedTopics())
                        .with("synced", spec.synced()));
            case LinkRequest.AlterLink(String name, LinkAlteration alteration) ->
                List.of(altered(of("link altered", errorCode, name), alteration));
            case LinkRequest.PauseLink(String name, List<String> topics) ->
                List.of(of("link paused", errorCode, name).with("topics", topics));
            case LinkRequest.ResumeLink(String name, List<String> topics) ->
                List.of(of("link resumed", errorCode, name).with("topics", topics));
            case LinkRequest.PromoteLink(
                    String name,
                    List<String> topics,
                    boolean force,
                    Optional<Boolean> skipVerify) ->
                List.of(withPresent(of("link promotion requested", errorCode, name), "skipVerify", skipVerify)
                        .with("topics", topics)
                        .with("force", force));
            case LinkRequest.DeleteLink(String name) -> List.of(of("link deleted", errorCode, name));
        };
    }

    private static AdminChange altered(AdminChange change, LinkAlteration alteration) {
        change = withPresent(change, "source", alteration.source());
        change = withPresent(change, "properties", alteration.properties());
        change = withPresent(change, "topics", alteration.topics());
        change = withPresent(change, "excludedTopics", alteration.excludedTopics());
        change = withPresent(change, "throttleBytesPerSecond", alteration.throttleBytesPerSecond());
        return withPresent(change, "synced", alteration.synced());
    }

    private static AdminChange withPresent(AdminChange change, String key, Optional<?> value) {
        return value.map(present -> change.with(key, present.toString())).orElse(change);
    }

    private static AdminChange of(String what, short errorCode, String link) {
        return AdminChange.of(what, errorCode).with("link", link);
    }
}
