package io.chronik.server.config;

/// A rule about several settings needs one that was refused by itself: what it would say is not known yet.
public final class RefusedSetting extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedSetting(String name) {
        super(name);
    }
}
