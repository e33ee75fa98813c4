package io.chronik.registry.service;

import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.cluster.RegistryTopic;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.CatchUpLoop;
import io.chronik.registry.store.LocalCopy;
import io.chronik.registry.store.RegistryView;
import io.chronik.registry.store.Snapshot;
import java.util.concurrent.CompletableFuture;

/// The [RegistryView] of a node, over its copy and the loop that keeps that copy current.
record FollowingView(RegistryTopic topic, LocalCopy copy, CatchUpLoop loop, CachingSchemaParser parsedSchemas)
        implements RegistryView {

    /// The copy of a deleted topic is never served, even before the loop has noticed the deletion.
    @Override
    public RegistryState state() {
        loop.start();
        Snapshot snapshot = copy.current();
        return topic.id().filter(snapshot.topicId()::equals).isPresent() ? snapshot.state() : RegistryState.EMPTY;
    }

    @Override
    public CompletableFuture<RegistryState> catchUp() {
        return loop.catchUp();
    }
}
