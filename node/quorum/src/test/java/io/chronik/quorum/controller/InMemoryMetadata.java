package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.source.ImageListener;
import io.chronik.quorum.quota.MutationQuotas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// The metadata of a node that lives: requests are decided as the controller decides them, and true at once.
public final class InMemoryMetadata implements MetadataService {
    public static final int NODE_ID = 1;

    /// What it was asked for, in order.
    public final List<ApiMessage> asked = new ArrayList<>();
    /// Why no topic can be made.
    public Errors creationError = Errors.NONE;

    private final List<ImageListener> listeners = new ArrayList<>();
    private volatile ClusterImage image;

    public InMemoryMetadata() {
        this(ClusterImage.EMPTY);
    }

    public InMemoryMetadata(ClusterImage image) {
        this(image, MetadataVersions.OF_THIS_RELEASE.supported());
    }

    /// `levels`: what the release of the node knows.
    public InMemoryMetadata(ClusterImage image, MetadataVersions.Supported levels) {
        NodeImage node = new NodeImage(
                NODE_ID, 1, Uuid.ONE_UUID, Uuid.ZERO_UUID, List.of(), null, NodeImage.State.ACTIVE, false, 0, levels);
        this.image = new ClusterImage(
                image.appliedIndex(),
                image.topicsByName(),
                image.topicsById(),
                image.nodes().plus(NODE_ID, node),
                image.configs(),
                image.nextProducerId());
    }

    public TopicImage addTopic(String name, int partitions) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics()
                .add(new CreatableTopic()
                        .setName(name)
                        .setNumPartitions(partitions)
                        .setReplicationFactor((short) 1));
        decide(ControllerRequests.CREATE_TOPICS, request);
        return image.topic(name).orElseThrow();
    }

    public void removeTopic(String name) {
        decide(ControllerRequests.DELETE_TOPICS, new DeleteTopicsRequestData().setTopicNames(List.of(name)));
    }

    /// By requests; not those of [#addTopic].
    public List<CreatableTopic> created() {
        return asked.stream()
                .filter(CreateTopicsRequestData.class::isInstance)
                .flatMap(request -> ((CreateTopicsRequestData) request).topics().stream())
                .toList();
    }

    @Override
    public ClusterImage image() {
        return image;
    }

    @Override
    public synchronized void addListener(ImageListener listener) {
        listeners.add(listener);
        listener.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));
    }

    @Override
    public int controllerId() {
        return NODE_ID;
    }

    @Override
    public String clusterId() {
        return "test";
    }

    @Override
    public synchronized <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
            ControllerRequest<Q, A> what, Q request) {
        asked.add(request);
        A answer = decide(what, request);
        if (answer instanceof CreateTopicsResponseData made && creationError != Errors.NONE) {
            made.topics().forEach(topic -> topic.setErrorCode(creationError.code()));
        }
        return CompletableFuture.completedFuture(answer);
    }

    private synchronized <Q extends ApiMessage, A extends ApiMessage> A decide(
            ControllerRequest<Q, A> what, Q request) {
        if (!(what.work() instanceof ControllerRequest.Work.Decide<Q, A>(var decider)))
            throw new UnsupportedOperationException(what.api() + " asks the quorum");
        var grounds = new ControllerRequest.Context(
                image,
                ControllerSettings.defaults(),
                new KafkaConfigCatalog(),
                new MutationQuotas(Map.of(), System::nanoTime));
        Decision<A> decision = decider.decide(request, grounds);
        if (creationError == Errors.NONE) decision.commands().forEach(this::apply);
        return decision.reply();
    }

    /// Commits `command` without a request.
    public void apply(Command command) {
        ClusterImage before = image;
        image = before.apply(command).at(before.appliedIndex() + 1);
        listeners.forEach(listener -> listener.onImage(ImageDelta.whole(before, image)));
    }
}
