package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.host.lane.Interruptible;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.controller.ControllerService;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.host.RaftFiles;
import io.chronik.quorum.host.RaftHost;
import io.chronik.quorum.transport.RaftPeers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.Metrics;

/// This node's part of the metadata quorum: the Raft host, the image that it builds, and the controller.
public final class MetadataQuorum implements AutoCloseable {
    private static final long PUBLISHER_TIMEOUT_S = 10;
    private static final long DECIDER_IDLE_S = 30;

    private final NodeIdentity identity;
    private final ExecutorService publisher;
    private final ExecutorService decider;
    private final AppliedImage image;
    private final RaftHost raft;
    private final ControllerService controller;

    private MetadataQuorum(
            NodeIdentity identity,
            ExecutorService publisher,
            ExecutorService decider,
            AppliedImage image,
            RaftHost raft,
            ControllerService controller) {
        this.identity = identity;
        this.image = image;
        this.publisher = publisher;
        this.decider = decider;
        this.raft = raft;
        this.controller = controller;
    }

    /// The quorum of a node that is alone: see the other.
    public static MetadataQuorum start(
            NodeIdentity identity,
            MetadataDirectory directory,
            RaftSettings raftSettings,
            ControllerSettings controllerSettings,
            ConfigCatalog catalog,
            Lane lane,
            Lane listeners,
            Consumer<Throwable> onFatal) {
        RaftPeers alone = RaftPeers.none(identity.nodeId(), raftSettings);
        return start(
                identity, directory, raftSettings, alone, lane, controllerSettings, catalog, lane, listeners, onFatal);
    }

    /// Recovers the metadata in `directory` and takes part in the quorum at once. Blocks on the disk.
    ///
    /// `timers` are Raft's, and some answers to peers are made there; `lane` is the controller's. On `listeners`,
    /// drained by a thread of its own, those who follow the image are told of changes. `onFatal` is told, on the
    /// Raft thread, when the metadata can't go on: the process must stop.
    public static MetadataQuorum start(
            NodeIdentity identity,
            MetadataDirectory directory,
            RaftSettings raftSettings,
            RaftPeers peers,
            Lane timers,
            ControllerSettings controllerSettings,
            ConfigCatalog catalog,
            Lane lane,
            Lane listeners,
            Consumer<Throwable> onFatal) {
        ExecutorService publisher = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("chronik-images").factory());
        AppliedImage image = new AppliedImage(event -> handOver(publisher, () -> listeners.execute(event)));
        RaftHost raft = new RaftHost(identity, directory, raftSettings, peers, timers, image, onFatal);
        // Has a thread only while there are requests to decide.
        ExecutorService decider = new ThreadPoolExecutor(
                0,
                1,
                DECIDER_IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("chronik-controller").factory());
        ControllerService controller = new ControllerService(
                lane, work -> handOver(decider, work), identity, raft, image, controllerSettings, catalog);
        controller.noticeCopyWith(directory::isCopy);
        raft.start(controller);
        return new MetadataQuorum(identity, publisher, decider, image, raft, controller);
    }

    private static void handOver(ExecutorService thread, Runnable event) {
        try {
            thread.execute(event);
        } catch (RejectedExecutionException closing) {
            event.run(); // The node is stopping: who still waits is told here.
        }
    }

    public NodeIdentity identity() {
        return identity;
    }

    /// The metadata as handlers use it, and this node's registration.
    public ControllerService controller() {
        return controller;
    }

    /// What is committed, and the way to wait until those who follow it know.
    public AppliedImage image() {
        return image;
    }

    /// The log that all of it rests on.
    public MetadataLog log() {
        return raft;
    }

    /// The last index of the metadata log as found on the disk, before the node heard of anything newer; -1: none.
    public long recoveredIndex() {
        return raft.recoveredIndex();
    }

    public RaftFiles files() {
        return raft.files();
    }

    /// Where other nodes are contacted.
    public AddressBook addresses() {
        return raft.addresses();
    }

    /// Why this node has no controller, for an operator; empty if it has one.
    public Optional<String> missingController() {
        return raft.missingController();
    }

    /// The addresses that this node has sent Raft requests to.
    List<HostPort> contacted() {
        return raft.contacted();
    }

    /// The Raft library's own measurements.
    public Metrics raftMetrics() {
        return raft.metrics();
    }

    /// Requests under way fail with NOT_CONTROLLER.
    @Override
    public void close() {
        raft.close();
        decider.shutdown();
        publisher.shutdown();
        Interruptible.await(() -> publisher.awaitTermination(PUBLISHER_TIMEOUT_S, TimeUnit.SECONDS));
    }
}
