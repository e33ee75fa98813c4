package io.chronik.api;

import io.chronik.host.config.NodeSettings;
import java.util.List;

/// An optional part of the product. Its module names it in `META-INF/services/io.chronik.api.Service`, and each node
/// gets an instance of its own. The node calls three phases in this order, on the thread that starts it:
///
/// | phase | the node | a service contributes |
/// |---|---|---|
/// | [#configure] | has bound no port and written nothing | HTTP routes, metrics, health checks |
/// | [#install] | has metadata and enforces ACLs, but serves no request | request handlers, listeners, holds |
/// | [#start] | serves clients | background work |
///
/// To be stopped, it passes what it opens to [Lifecycle#onStop]. It declares its settings in
/// `META-INF/chronik/broker.tsv` or `topic.tsv` of its jar.
///
/// Every node loads this class, so put the implementation behind a [Lazy][io.chronik.base.Lazy] that the first
/// request builds. Then a service that nobody uses costs no start time, memory or thread.
public interface Service {
    /// A short, unique name.
    String name();

    /// Whether records are safe and can flow without this service. If so, its failures go to its
    /// [guard][ServiceNode#guard], and stop neither the node nor its start. It must run its own threads through the
    /// guard, and cannot check batches.
    boolean isOptional();

    /// Adds a message to `problems` for each combination of settings that the service cannot run with.
    default void checkSettings(NodeSettings settings, List<String> problems) {}

    void configure(ServiceNode node) throws Exception;

    void install(ServiceCluster cluster) throws Exception;

    void start(ServingNode serving) throws Exception;
}
