package io.chronik.server.costs;

import io.chronik.log.cleaner.ExpiredRecords;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.cost.SettingLoss;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.CostSource.TopicUser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers a [Survey] for the partitions that this node leads. One that cannot be counted in time is left out. Blocks;
/// for one thread.
final class LocalSurvey {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSurvey.class);

    private final ClusterContext cluster;
    private final Survey survey;
    private final ClusterImage image;
    private final long deadlineNanos;

    LocalSurvey(ClusterContext cluster, Survey survey) {
        this.cluster = cluster;
        this.survey = survey;
        this.image = cluster.metadata().image();
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(survey.patienceMs());
    }

    /// `affected` are some of `all` records.
    private record Counting(int partition, long all, CompletableFuture<Long> affected) {}

    Survey.Response run() {
        List<CompletableFuture<List<TopicUser>>> askedUsers = askForUsers();
        List<Supplier<Survey.Tally>> counting = new ArrayList<>();
        for (int index = 0; index < survey.questions().size(); index++)
            for (String topic : survey.questions().get(index).topics()) counting.add(startTally(index, topic));
        List<Optional<List<TopicUser>>> users =
                askedUsers.stream().map(this::inTime).toList();
        return new Survey.Response(
                counting.stream()
                        .map(Supplier::get)
                        .filter(tally -> !tally.partitions().isEmpty())
                        .toList(),
                users.stream()
                        .flatMap(Optional::stream)
                        .flatMap(List::stream)
                        .distinct()
                        .toList(),
                users.stream().allMatch(Optional::isPresent),
                Questions.defaultsIn(cluster.node().config()));
    }

    private List<CompletableFuture<List<TopicUser>>> askForUsers() {
        List<CompletableFuture<List<TopicUser>>> asked = new ArrayList<>();
        if (!survey.usersOf().isEmpty())
            cluster.costSources().forEach(source -> asked.add(source.usersOf(survey.usersOf())));
        for (Question question : survey.questions())
            if (question instanceof Question.Deleted || question instanceof Question.Trimmed)
                for (String topic : question.topics())
                    led(topic).forEach(replica -> asked.add(holders(replica, endOf(question, replica))));
        return asked;
    }

    /// The result waits for the partitions.
    private Supplier<Survey.Tally> startTally(int index, String topic) {
        List<Counting> partitions = led(topic).stream()
                .map(replica -> startCounting(survey.questions().get(index), replica))
                .toList();
        return () -> {
            Set<Integer> counted = new HashSet<>();
            long affected = 0;
            long all = 0;
            for (Counting each : partitions) {
                Optional<Long> records = inTime(each.affected);
                if (records.isEmpty()) continue;
                counted.add(each.partition);
                affected += Math.clamp(records.get(), 0, each.all);
                all += each.all;
            }
            return new Survey.Tally(index, topic, counted, affected, all);
        };
    }

    private Counting startCounting(Question question, ReadOnlyReplica replica) {
        PartitionView view = replica.view();
        // A table also has the rows whose records the topic has deleted.
        boolean isOfTable =
                question instanceof Question.Lost lost && lost.loss().kind() == SettingLoss.Kind.TABLE_ROWS;
        long start = isOfTable ? 0 : view.startOffset();
        long end = Math.max(
                start, view.servesLatest() ? view.highWatermark() : view.log().endOffset());
        int partition = replica.id().partition();
        if (start == end) return new Counting(partition, 0, CompletableFuture.completedFuture(0L));
        return new Counting(
                partition,
                end - start,
                switch (question) {
                    case Question.Repartitioned _, Question.Deleted _, Question.Trimmed _ ->
                        CompletableFuture.completedFuture(endOf(question, replica) - start);
                    case Question.Lost lost ->
                        firstKept(lost.loss(), replica, end).thenApply(offset -> offset - start);
                    case Question.Released released ->
                        firstReleased(released, replica, start, end).thenApply(offset -> end - offset);
                });
    }

    private static long endOf(Question question, ReadOnlyReplica replica) {
        return question instanceof Question.Trimmed trimmed
                ? trimmed.startOffsets().getOrDefault(replica.id().partition(), 0L)
                : replica.view().log().endOffset();
    }

    private CompletableFuture<Long> firstKept(SettingLoss loss, ReadOnlyReplica replica, long end) {
        if (System.nanoTime() - deadlineNanos >= 0) return CompletableFuture.failedFuture(new TimeoutException());
        PartitionView view = replica.view();
        try {
            return CompletableFuture.completedFuture(
                    switch (loss.kind()) {
                        case AGE, TABLE_ROWS ->
                            view.whole()
                                    .firstAtOrAfter(
                                            Math.max(0, cluster.node().clock().retentionNowMs() - loss.limit()), end)
                                    .map(found -> found.offset())
                                    .orElse(end);
                        // The sizes of remote segments are unknown here, so all of those count.
                        case SIZE -> ExpiredRecords.endOffsetBySize(view.log(), loss.limit(), end);
                        case COMPACTION -> end;
                        case REMOTE -> view.log().startOffset();
                    });
        } catch (NotLoaded loading) {
            return loading.ready().thenComposeAsync(_ -> firstKept(loss, replica, end), Thread::startVirtualThread);
        } catch (LogDamaged | LogFailure failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private CompletableFuture<Long> firstReleased(
            Question.Released question, ReadOnlyReplica replica, long start, long end) {
        ConfigResource resource = new ConfigResource(question.type(), question.name());
        var release = cluster.replicas()
                .holds()
                .releases(resource, image.configOf(resource), question.after())
                .get(question.source());
        if (release == null) return CompletableFuture.failedFuture(new IllegalStateException("the settings differ"));
        Deletion everything = Deletion.of(Deleter.LOCAL_RETENTION, start, end);
        return release.holds()
                .apply(replica, everything)
                .thenApply(holds -> holds.stream()
                        .filter(hold -> hold.binds(everything))
                        .mapToLong(Hold::fromOffset)
                        .min()
                        .orElse(end));
    }

    /// The users who wait for records that an explicit deletion takes anyway.
    private CompletableFuture<List<TopicUser>> holders(ReadOnlyReplica replica, long end) {
        String topic = replica.id().topic();
        return cluster.replicas()
                .holds()
                .preview(
                        replica,
                        Deletion.of(Deleter.LOCAL_RETENTION, replica.view().startOffset(), end))
                .thenApply(holds -> holds.stream()
                        .filter(hold -> hold.kind() != HoldKind.UNKNOWN && hold.kind() != HoldKind.PENDING_UPLOAD)
                        .map(hold -> hold.kind().isOfGroup()
                                ? new TopicUser(
                                        topic,
                                        ResourceType.GROUP,
                                        hold.holder(),
                                        "group " + hold.holder(),
                                        "has " + hold.kind().text() + " in it",
                                        false)
                                : new TopicUser(
                                        topic,
                                        ResourceType.TOPIC,
                                        topic,
                                        hold.kind().text(),
                                        "needs its records",
                                        false))
                        .toList());
    }

    private List<ReadOnlyReplica> led(String name) {
        TopicImage topic = image.topic(name).orElse(null);
        if (topic == null) return List.of();
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> cluster.replicas().readOnly(new TopicIdPartition(topic.id(), index, name)))
                .flatMap(Optional::stream)
                .filter(replica -> replica.view().leading())
                .toList();
    }

    /// Empty if `work` fails, or if the time is up.
    private <T> Optional<T> inTime(CompletableFuture<T> work) {
        try {
            return Optional.of(work.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failure) {
            LOG.atDebug().setCause(failure).log("cannot tell all that a change would cost");
        }
        return Optional.empty();
    }
}
