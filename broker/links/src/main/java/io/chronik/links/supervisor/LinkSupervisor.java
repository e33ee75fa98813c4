package io.chronik.links.supervisor;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.links.control.Countdown;
import io.chronik.links.control.LinkSpecs;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.supervisor.LinkProblems.Job;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceProblem;
import io.chronik.links.verify.RecordCheck;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.protocol.Failure;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after one link while this node is the controller. It completes promotions, and in between follows the source.
/// Being the only one that copies the link's group offsets, it cannot overwrite the last copy with an older one. One
/// thread uses it.
final class LinkSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkSupervisor.class);

    private static final int ROUNDS_PER_FULL_ROUND = 5;
    /// The pause after a round is this many times as long as the round, which limits the load on a large source.
    private static final int PAUSE_PER_ROUND_TIME = 3;
    /// The longest pause after a round, in intervals. It is also the pause of a promoted link whose source is gone.
    private static final int MAX_PAUSE_INTERVALS = 10;

    private final ClusterContext cluster;
    private final long intervalMs;
    private final LinkProblems problems = new LinkProblems();
    private final LocalGroups localGroups;
    private final GroupOffsetSync groups;
    private final SourceFollower follower;
    private final PromotionCompleter promotions;
    private @Nullable SourceConnection connection;
    private @Nullable Link followed;
    private Countdown nextRound = Countdown.ofMs(0);
    private int roundsSinceFull;

    LinkSupervisor(ClusterContext cluster, MirrorProgressReader progress) {
        this.cluster = cluster;
        this.intervalMs = cluster.node().config().settings().number("chronik.link.sync.interval.ms");
        this.localGroups = new LocalGroups(cluster.client());
        this.groups = new GroupOffsetSync(
                localGroups,
                progress,
                TimeUnit.MINUTES.toMillis(cluster.node().config().settings().number("offsets.retention.minutes")));
        this.follower = new SourceFollower(progress, problems, groups);
        this.promotions = new PromotionCompleter(
                progress, problems, groups, follower, new RecordCheck(cluster.client()), new GroupCheck(localGroups));
    }

    /// Does what is due for `link`, and returns when there is more to do unless the link changes. Blocks.
    Countdown work(Link link) {
        LinkDecisions decisions = new LinkDecisions(cluster, link);
        if (followed == null)
            problems.inherit(
                    cluster.metadata().image().links().syncOf(link.name()).problems());
        if (!link.equals(followed)) {
            followed = link;
            roundsSinceFull = 0;
            nextRound = Countdown.ofMs(0);
        }
        try {
            completePromotions(decisions);
            if (nextRound.isOver()) round(decisions);
            return nextRound;
        } catch (CancellationException _) {
            return Countdown.ofMs(0);
        }
    }

    private void completePromotions(LinkDecisions decisions) {
        Link link = decisions.link();
        List<Mirror> forced = promoting(link, true);
        if (!forced.isEmpty()) promotions.force(() -> connect(link, () -> false), decisions, forced);
        List<Mirror> unforced = promoting(link, false);
        if (!unforced.isEmpty()) {
            promotions.completeIfLossless(() -> connect(link, () -> isOvertaken(link, unforced)), decisions, unforced);
        }
        // The node that waits for the promotion must get to see its problems before a round clears them.
        if (!forced.isEmpty() || !unforced.isEmpty()) nextRound = Countdown.ofMs(Math.max(intervalMs, 1_000));
    }

    private void round(LinkDecisions decisions) {
        Link link = decisions.link();
        long startNs = System.nanoTime();
        long pauseMs = intervalMs;
        problems.clear(Job.SOURCE, Job.PROMOTION);
        renewOffsets(decisions);
        try {
            encryptCredentials(decisions);
            if (link.state() == Link.State.PAUSED) problems.clear(Job.values());
            else follower.round(connect(link, () -> isOutdated(link)), decisions, roundsSinceFull == 0);
            problems.clear(Job.EARLIER);
            roundsSinceFull = (roundsSinceFull + 1) % ROUNDS_PER_FULL_ROUND;
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            pauseMs = Math.clamp(tookMs * PAUSE_PER_ROUND_TIME, intervalMs, intervalMs * MAX_PAUSE_INTERVALS);
        } catch (SourceProblem problem) {
            // The client remembers a failed authentication. After a timeout it knows brokers that are worth keeping.
            if (problem.kind() != SourceProblem.Kind.TIMEOUT) disconnect();
            if (link.state() == Link.State.PROMOTED) {
                pauseMs = intervalMs * MAX_PAUSE_INTERVALS;
                problems.clear(Job.TOPICS, Job.CONFIGS, Job.GROUPS, Job.ACCESS, Job.EARLIER);
            } else {
                problems.setTexts(Job.SOURCE, List.of(problem.text()));
            }
        }
        nextRound = Countdown.ofMs(pauseMs);
        publishProblems(decisions);
    }

    private void renewOffsets(LinkDecisions decisions) {
        try {
            groups.renew(decisions);
        } catch (Failure failure) {
            LOG.atWarn()
                    .addKeyValue("link", decisions.link().name())
                    .addKeyValue("reason", failure.getMessage())
                    .log("the group offsets that a link has copied could not be kept from expiring; will retry");
        }
    }

    private void publishProblems(LinkDecisions decisions) {
        String link = decisions.link().name();
        List<Problem> now = problems.all();
        List<Problem> before = cluster.metadata().image().links().syncOf(link).problems();
        if (now.equals(before)) return;
        decisions.commit(context -> LinkProblems.commands(context.newest(), link, now));
        for (Problem problem : now) {
            if (before.contains(problem)) continue;
            LOG.atWarn()
                    .addKeyValue("link", link)
                    .addKeyValue("problem", problem.describe())
                    .log("a cluster link needs attention");
        }
    }

    /// A round gives way to a promotion or a new definition, because it may be waiting for a source that is gone.
    private boolean isOutdated(Link link) {
        var links = cluster.metadata().image().links();
        return !links.link(link.name()).equals(Optional.of(link))
                || cluster.metadata().controllerId() != cluster.nodeId()
                || links.mirrors().values().stream()
                        .anyMatch(mirror -> mirror.state() instanceof MirrorState.Promoting
                                && mirror.link().equals(link.name()));
    }

    /// A comparison gives way to a forced promotion, to a request to skip it, and to the next controller.
    private boolean isOvertaken(Link link, List<Mirror> unforced) {
        return !promoting(link, true).isEmpty()
                || !promoting(link, false).equals(unforced)
                || cluster.metadata().controllerId() != cluster.nodeId();
    }

    private List<Mirror> promoting(Link link, boolean forced) {
        return MirrorTransitions.liveMirrors(cluster.metadata().image(), link.name()).stream()
                .filter(mirror -> mirror.state() instanceof MirrorState.Promoting state && state.forced() == forced)
                .toList();
    }

    private SourceConnection connect(Link link, BooleanSupplier isCancelled) {
        SourceConfig config = withCredentials(credentials -> credentials.configOf(link.source()));
        if (connection == null || !connection.config().equals(config)) {
            disconnect();
            connection = new SourceConnection(config, link.name());
        }
        connection.cancelWhen(isCancelled);
        return connection;
    }

    /// Encrypts the credentials of a link from before the cluster was finalized, or before it had the operator's key.
    private void encryptCredentials(LinkDecisions decisions) {
        Link link = decisions.link();
        if (!new LinkCredentials(cluster).isOutdated(link)) return;
        var sealed = withCredentials(
                credentials -> credentials.seal(link.source().bootstrapServers(), credentials.reveal(link.source())));
        Link changed = LinkSpecs.alter(link, LinkAlteration.ofProperties(sealed));
        decisions.commit(_ -> List.of(new LinkCommand.SetLink(changed)));
    }

    private <T> T withCredentials(Function<LinkCredentials, T> use) {
        try {
            return use.apply(new LinkCredentials(cluster));
        } catch (InvalidConfigurationException unusable) {
            throw new SourceProblem(SourceProblem.Kind.OTHER, String.valueOf(unusable.getMessage()));
        }
    }

    private void disconnect() {
        if (connection != null) connection.close();
        connection = null;
    }

    @Override
    public void close() {
        disconnect();
        localGroups.close();
    }
}
