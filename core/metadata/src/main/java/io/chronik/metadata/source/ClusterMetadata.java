package io.chronik.metadata.source;

import io.chronik.metadata.ClusterImage;

/// The cluster's metadata, as far as this node has applied it. Thread-safe.
public interface ClusterMetadata {
    /// The current image, which contains only committed entries.
    ClusterImage image();

    /// The node id of the active controller, or -1 while there is none.
    int controllerId();

    String clusterId();

    /// `listener` is notified of each change, in order, slightly after [image()][#image] shows it. It must not
    /// block. Its first notification is the whole current image, with an empty one as `before`.
    void addListener(ImageListener listener);
}
