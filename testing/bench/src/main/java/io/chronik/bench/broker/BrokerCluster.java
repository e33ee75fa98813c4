package io.chronik.bench.broker;

import io.chronik.bench.load.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Several nodes of one kind on this machine, as one cluster.
public final class BrokerCluster implements Brokers {
    private final List<BrokerProcess> nodes;
    private final @Nullable Namespaces network;

    private BrokerCluster(List<BrokerProcess> nodes, @Nullable Namespaces network) {
        this.nodes = List.copyOf(nodes);
        this.network = network;
    }

    /// Starts all at the same time. Returns before they serve.
    public static BrokerCluster start(Recipe recipe, Path work, int count) {
        return start(recipe, Collections.nCopies(count, work));
    }

    /// The same, with one node below each directory.
    static BrokerCluster start(Recipe recipe, List<Path> directories) {
        return onLoopback(_ -> recipe, directories, _ -> List.of());
    }

    /// The same, with a recipe for each node id.
    public static BrokerCluster startEach(IntFunction<Recipe> recipes, Path work, int count) {
        return onLoopback(recipes, Collections.nCopies(count, work), _ -> List.of());
    }

    /// The same, with one node for each list of additional listeners.
    static BrokerCluster startListening(Recipe recipe, Path work, List<List<String>> listeners) {
        return onLoopback(_ -> recipe, Collections.nCopies(listeners.size(), work), id -> listeners.get(id - 1));
    }

    private static BrokerCluster onLoopback(
            IntFunction<Recipe> recipes, List<Path> directories, IntFunction<List<String>> listeners) {
        List<Integer> ports = BrokerProcess.freePorts(directories.size());
        List<NodePlacement> seats = new ArrayList<>();
        for (int id = 1; id <= ports.size(); id++)
            seats.add(NodePlacement.onLoopback(id, ports).with(listeners.apply(id)));
        return new BrokerCluster(launch(recipes, directories, seats), null);
    }

    /// The same, each node in a network namespace of its own, so that it can be cut off.
    public static BrokerCluster startInNamespaces(Recipe recipe, Path work, int count) {
        List<Integer> ports = BrokerProcess.freePorts(count);
        Namespaces network = Namespaces.of(count);
        List<NodePlacement> seats = new ArrayList<>();
        for (int id = 1; id <= count; id++)
            seats.add(new NodePlacement(id, network.hosts(), ports, network.command(id)));
        try {
            return new BrokerCluster(launch(_ -> recipe, Collections.nCopies(count, work), seats), network);
        } catch (RuntimeException e) {
            network.close();
            throw e;
        }
    }

    private static List<BrokerProcess> launch(
            IntFunction<Recipe> recipes, List<Path> directories, List<NodePlacement> seats) {
        List<BrokerProcess> nodes = new ArrayList<>();
        try {
            for (NodePlacement seat : seats)
                nodes.add(BrokerProcess.start(recipes.apply(seat.id()), directories.get(seat.id() - 1), seat));
            return nodes;
        } catch (RuntimeException e) {
            nodes.forEach(BrokerProcess::close);
            throw e;
        }
    }

    @Override
    public Target target() {
        return new Target(
                nodes.stream().map(BrokerProcess::bootstrap).collect(Collectors.joining(",")),
                nodes.stream().map(BrokerProcess::pid).toList());
    }

    @Override
    public void pause() {
        nodes.forEach(BrokerProcess::pause);
    }

    @Override
    public void resume() {
        nodes.forEach(BrokerProcess::resume);
    }

    @Override
    public long sizeBytes() {
        return nodes.stream().mapToLong(BrokerProcess::sizeBytes).sum();
    }

    @Override
    public void forgetPages() {
        nodes.forEach(BrokerProcess::forgetPages);
    }

    /// Starts a node more on loopback, which joins through the first. The caller closes it.
    public BrokerProcess startJoining(Recipe recipe, Path work) {
        List<Integer> ports = new ArrayList<>();
        for (BrokerProcess node : nodes) ports.add(node.port());
        ports.addAll(BrokerProcess.freePorts(1));
        return BrokerProcess.start(
                recipe, work, NodePlacement.onLoopback(ports.size(), ports).joining());
    }

    public BrokerProcess node(int id) {
        return nodes.get(id - 1);
    }

    public List<BrokerProcess> nodes() {
        return nodes;
    }

    /// Nothing gets from or to the node any more without anybody being told, not even to and from clients with
    /// `clientsToo`.
    public void cutOff(int id, boolean clientsToo) {
        network().cutOff(id, clientsToo);
    }

    /// Ends all cuts.
    public void heal() {
        network().heal();
    }

    private Namespaces network() {
        if (network == null) throw new IllegalStateException("only nodes in namespaces can be cut off");
        return network;
    }

    @Override
    public void close() {
        nodes.forEach(BrokerProcess::close);
        if (network != null) network.close();
    }
}
