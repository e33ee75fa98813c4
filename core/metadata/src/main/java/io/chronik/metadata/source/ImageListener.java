package io.chronik.metadata.source;

import io.chronik.metadata.ImageDelta;

/// Is notified of each metadata change, in order, slightly after the current image shows it. It must not block.
@FunctionalInterface
public interface ImageListener {
    void onImage(ImageDelta delta);
}
