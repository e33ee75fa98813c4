package io.chronik.log.disk;

import java.io.IOException;

/// A write was refused before it began, because the disk has no room for it beside the reserves.
public final class DiskFull extends IOException {
    private static final long serialVersionUID = 1L;

    public DiskFull(String message) {
        super(message);
    }
}
