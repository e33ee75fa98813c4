package io.chronik.api.child;

/// The messages between a node and one kind of child process. Each type is a record or a sealed interface of records,
/// as in an `Extension`. A node and its children are always of one release, so messages can change freely.
public record ChildProtocol<Q, A>(Class<Q> requestType, Class<A> responseType) {}
