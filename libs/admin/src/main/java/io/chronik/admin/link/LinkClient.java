package io.chronik.admin.link;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Manages the links of a cluster. Each method blocks, and throws a `Failure` with the node's message if the request
/// is rejected. `topics` are [patterns][TopicPatterns]; without any, the whole link is meant. Thread-safe.
public final class LinkClient implements AutoCloseable {
    public static final Extension<LinkRequest, LinkResponse> EXTENSION =
            new Extension<>(Tags.LINKS, "cluster links", LinkRequest.class, LinkResponse.class);

    private final ExtensionClient client;

    /// `properties` are admin client properties for the cluster that has the links.
    public LinkClient(Map<String, Object> properties) {
        client = new ExtensionClient(properties);
    }

    /// Checks the source, and creates the link with its mirror topics.
    public LinkPlan create(String name, LinkSpec spec) {
        return send(new LinkRequest.CreateLink(name, spec, false), LinkPlan.class);
    }

    /// What [#create] would do. Changes nothing.
    public LinkPlan dryRun(String name, LinkSpec spec) {
        return send(new LinkRequest.CreateLink(name, spec, true), LinkPlan.class);
    }

    /// Sorted by name. It reads only the node's metadata, so it is cheap.
    public List<LinkSummary> list() {
        return send(new LinkRequest.ListLinks(), LinkResponse.Links.class).links();
    }

    public LinkStatus status(String name) {
        return send(new LinkRequest.DescribeLink(name), LinkStatus.class);
    }

    public LinkSummary alter(String name, LinkAlteration alteration) {
        return send(new LinkRequest.AlterLink(name, alteration), LinkSummary.class);
    }

    public LinkSummary pause(String name, List<String> topics) {
        return send(new LinkRequest.PauseLink(name, topics), LinkSummary.class);
    }

    /// Resumes the topics, and tries failed ones again.
    public LinkSummary resume(String name, List<String> topics) {
        return send(new LinkRequest.ResumeLink(name, topics), LinkSummary.class);
    }

    /// Makes the topics writable if nothing can be lost, or regardless with `force`. It can be repeated.
    public Promotion promote(String name, List<String> topics, boolean force) {
        return promote(name, topics, force, false);
    }

    /// With `skipVerify`, only the end offsets and the group offsets are compared.
    public Promotion promote(String name, List<String> topics, boolean force, boolean skipVerify) {
        return send(
                new LinkRequest.PromoteLink(name, topics, force, skipVerify ? Optional.of(true) : Optional.empty()),
                Promotion.class);
    }

    /// Rejected while the link has topics that are not promoted. The topics, ACLs and quotas stay.
    public void delete(String name) {
        send(new LinkRequest.DeleteLink(name), LinkSummary.class);
    }

    private <A extends LinkResponse> A send(LinkRequest request, Class<A> responseType) {
        return responseType.cast(client.send(EXTENSION, request));
    }

    @Override
    public void close() {
        client.close();
    }
}
