package io.chronik.links.service;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkRequest;
import io.chronik.admin.link.LinkRequest.AlterLink;
import io.chronik.admin.link.LinkRequest.CreateLink;
import io.chronik.admin.link.LinkRequest.DeleteLink;
import io.chronik.admin.link.LinkRequest.DescribeLink;
import io.chronik.admin.link.LinkRequest.ListLinks;
import io.chronik.admin.link.LinkRequest.PauseLink;
import io.chronik.admin.link.LinkRequest.PromoteLink;
import io.chronik.admin.link.LinkRequest.ResumeLink;
import io.chronik.admin.link.LinkResponse;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.link.Promotion;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.control.LinkSpecs;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceProblem;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.LinkDefinitions;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// Serves the requests of [LinkClient], on whichever node receives them. Stateless.
record LinkService(ClusterContext cluster, MirrorProgressReader progress)
        implements ExtensionService<LinkRequest, LinkResponse> {

    @Override
    public Extension<LinkRequest, LinkResponse> extension() {
        return LinkClient.EXTENSION;
    }

    /// A link copies ACLs, and even a dry run makes the node connect to an address of the client's choice. So all but
    /// reading needs the permission that managing ACLs needs.
    @Override
    public void authorize(LinkRequest request, ClientPermissions permissions) {
        boolean reads = request instanceof ListLinks || request instanceof DescribeLink;
        ResourcePermission required = Permission.ofCluster(reads ? AclOperation.DESCRIBE : AclOperation.ALTER)
                .onCluster();
        // Whoever lists topics also asks for the links, so that denial stays out of the audit log.
        if (request instanceof ListLinks && !permissions.isAllowed(required))
            throw ExtensionService.denial(permissions, required);
        ExtensionService.require(permissions, required);
    }

    @Override
    public LinkResponse handle(LinkRequest request, ClientPermissions permissions) {
        try {
            return switch (request) {
                case CreateLink create -> new LinkCreation(cluster).create(create);
                case ListLinks() -> new LinkResponse.Links(LinkViews.summaries(image()));
                case DescribeLink(String name) -> status(name);
                case AlterLink alter -> alter(alter);
                case PauseLink(String name, List<String> topics) -> change(name, new LinkChange.Pause(name, topics));
                case ResumeLink(String name, List<String> topics) -> change(name, new LinkChange.Resume(name, topics));
                case PromoteLink promote -> new Promoter(cluster, progress, promote).promote();
                case DeleteLink(String name) -> delete(name);
            };
        } catch (SourceProblem problem) {
            throw new InvalidConfigurationException(problem.text());
        }
    }

    @Override
    public List<AdminChange> changes(LinkRequest request, short errorCode) {
        return LinkAudit.changes(request, errorCode);
    }

    @Override
    public List<AdminChange> changes(LinkRequest request, LinkResponse response) {
        return LinkAudit.changes(request, (short) 0).stream()
                .map(change -> response instanceof Promotion promotion
                        ? change.with("complete", promotion.isComplete())
                        : change)
                .toList();
    }

    private LinkStatus status(String name) {
        ClusterImage image = image();
        Link link = LinkDefinitions.existing(image, name);
        List<Mirror> readOnly = MirrorTransitions.liveMirrors(image, name).stream()
                .filter(Mirror::isReadOnly)
                .toList();
        return LinkViews.status(image, link, progress.read(readOnly));
    }

    /// A new address or new credentials are tried first, so that a mistake does not stop a working link.
    private LinkSummary alter(AlterLink request) {
        Link before = LinkDefinitions.existing(image(), request.name());
        LinkCredentials credentials = new LinkCredentials(cluster);
        LinkAlteration sealed = request.alteration()
                .mapProperties(plain -> credentials.seal(before.source().bootstrapServers(), plain));
        Link after = LinkSpecs.alter(before, sealed);
        if (!after.source().equals(before.source())) {
            SourceConfig config = credentials.configOf(after.source());
            SourceConnection.checkCluster(
                    config, before.source().clusterId(), SourceConnection.identify(config, before.name()));
        }
        return change(request.name(), new LinkChange.Alter(request.name(), sealed));
    }

    private LinkSummary delete(String name) {
        ClusterImage image = image();
        Link link = LinkDefinitions.existing(image, name);
        LinkChanges.DECISION.await(cluster.metadata(), new LinkChange.Delete(name, link.id()));
        return LinkViews.summary(image, link);
    }

    private LinkSummary change(String name, LinkChange change) {
        LinkChanges.DECISION.await(cluster.metadata(), change);
        ClusterImage image = image();
        return LinkViews.summary(image, LinkDefinitions.existing(image, name));
    }

    private ClusterImage image() {
        return cluster.metadata().image();
    }
}
