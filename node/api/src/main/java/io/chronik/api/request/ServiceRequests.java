package io.chronik.api.request;

import io.chronik.api.records.BatchCheck;

/// The requests that a service serves, which it registers in the install phase. An extension is a request of
/// Chronik's own, identified by its tag.
public interface ServiceRequests {
    /// Serves an extension on the client listeners. Every authenticated client reaches `handler`, which must authorize
    /// the request itself.
    void addExtension(int tag, ApiHandler handler);

    /// Serves an extension to other nodes only.
    void addInterBrokerExtension(int tag, ApiHandler handler);

    /// Checks produced batches before they are appended. Only one feature can do so.
    void checkBatchesWith(BatchCheck.Source checks);

    /// The requests for handlers that use none of their feature's state. Other nodes can go on using them if it is
    /// disabled here.
    ServiceRequests stateless();
}
