package io.chronik.server.feature;

import io.chronik.host.config.NodeSettings;
import java.util.List;
import java.util.function.Consumer;

/// A part of the product that plugs into a node. A module declares its feature in
/// `META-INF/services/io.chronik.server.feature.Feature`, and each node gets an instance of its own.
///
/// The node calls four phases in this order, on the thread that starts it. Each phase is called for all features
/// before the next begins.
///
/// | phase | the node | a feature contributes |
/// |---|---|---|
/// | [#configure] | has bound no port and written nothing | HTTP routes, metrics, health checks |
/// | [#install] | has metadata and enforces ACLs, but serves no request | request handlers, coordinators, listeners |
/// | [#prepare] | is registered and has its replicas, but serves no client | work that clients must wait for |
/// | [#start] | serves clients | background work |
///
/// An exception from a phase fails the start, unless the feature is optional. To be stopped, a feature
/// passes what it opens to [Lifecycle#onStop]: the node then unwinds the phases in reverse, also after a failed start.
///
/// A feature declares its settings as data, in `META-INF/chronik/broker.tsv`, `topic.tsv` or `group.tsv` of its jar.
/// Validation, DescribeConfigs, shell completion and the generated reference all read these tables.
///
/// Every node loads this class, so keep it small. Put the implementation behind a [Lazy][io.chronik.base.Lazy] that
/// the first request builds, or switch the feature off with [#isEnabled]. Then a feature that nobody uses costs no
/// start time, memory or thread.
public interface Feature {
    /// A short, unique name. Within a phase, features are called in the order of their names.
    String name();

    /// Whether records are safe and can flow without this feature. If so, its failures go to its
    /// [guard][NodeContext#guard], and stop neither the node nor its start. Only an operator's mistake
    /// still fails the start: a `ConfigProblem`, a `BindFailure` or a `StartFailure`.
    ///
    /// The contexts guard its routes, handlers, metadata listeners, lanes, metrics and health checks.
    /// It must run its own threads and any other callback through the guard, and cannot have a
    /// coordinator or check batches.
    default boolean isOptional() {
        return false;
    }

    /// Adds a message to `problems` for each combination of settings that the feature cannot run with. Single values
    /// have been validated against the tables already. Called while the configuration is loaded.
    default void checkSettings(NodeSettings settings, List<String> problems) {}

    /// If false, the node calls none of the phases.
    default boolean isEnabled(NodeSettings settings) {
        return true;
    }

    default void configure(NodeContext node) throws Exception {}

    default void install(ClusterContext cluster) throws Exception {}

    /// May block. `waitsFor` takes the reason, which `/readyz` and the log show.
    default void prepare(ClusterContext cluster, Consumer<String> waitsFor) throws Exception {}

    default void start(ServingContext serving) throws Exception {}
}
