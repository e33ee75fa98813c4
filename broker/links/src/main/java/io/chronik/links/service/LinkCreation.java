package io.chronik.links.service;

import io.chronik.admin.link.LinkPlan;
import io.chronik.admin.link.LinkRequest.CreateLink;
import io.chronik.admin.link.LinkSpec;
import io.chronik.links.control.Countdown;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.control.LinkSpecs;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.survey.LinkPlanner;
import io.chronik.links.survey.SourceConnection;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.LinkDefinitions;
import io.chronik.metadata.link.Link;
import io.chronik.server.feature.ClusterContext;
import java.util.concurrent.CancellationException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// Creates a link, once its source has been read successfully.
record LinkCreation(ClusterContext cluster) {
    /// This timeout and the other waits together stay below the client's timeout.
    private static final long PLAN_MS = 25_000;
    private static final long TOPICS_MS = 5_000;

    /// Blocks. It waits a few seconds for the supervisor to create the first mirror topics, so that they can be used
    /// right away.
    LinkPlan create(CreateLink request) {
        String name = request.name();
        LinkDefinitions.checkNew(cluster.metadata().image(), name);
        Uuid id = Uuid.randomUuid();
        LinkSpec spec = request.spec();
        SourceConfig config =
                LinkCredentials.config(spec.source(), spec.properties().values());
        var _ = LinkSpecs.create(name, id, spec, "");
        String clusterId = SourceConnection.identify(config, name);
        if (clusterId.equals(cluster.metadata().clusterId())) {
            throw new InvalidConfigurationException("The source " + config.bootstrapServers() + " has the id of this"
                    + " cluster (" + clusterId + "). A link cannot copy a cluster to itself.");
        }
        LinkPlan plan = plan(LinkSpecs.create(name, id, spec, clusterId), config);
        if (request.dryRun()) return plan;
        LinkSpec sealed = spec.withProperties(new LinkCredentials(cluster)
                .seal(spec.source(), spec.properties().values()));
        LinkChanges.DECISION.await(cluster.metadata(), new LinkChange.Create(name, id, sealed, clusterId));
        Countdown patience = Countdown.ofMs(TOPICS_MS);
        boolean isWaiting = true;
        while (isWaiting) isWaiting = !hasTopics(plan) && patience.pause();
        return plan;
    }

    private LinkPlan plan(Link link, SourceConfig config) {
        try (SourceConnection source = new SourceConnection(config, link.name())) {
            source.cancelWhen(Countdown.ofMs(PLAN_MS)::isOver);
            return new LinkPlanner(link, source, cluster).plan();
        } catch (CancellationException _) {
            throw new InvalidConfigurationException("The source " + config.bootstrapServers() + " could not be read"
                    + " within " + PLAN_MS / 1000 + " s. Check that all of its brokers run, and can be reached at their"
                    + " advertised listeners.");
        }
    }

    private boolean hasTopics(LinkPlan plan) {
        ClusterImage image = cluster.metadata().image();
        return plan.topics().stream()
                .allMatch(topic -> image.topic(topic.topic()).isPresent());
    }
}
