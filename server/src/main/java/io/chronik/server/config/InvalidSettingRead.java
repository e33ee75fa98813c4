package io.chronik.server.config;

/// A rule about several settings needs one that was refused by itself: what it would say is not known yet.
public final class InvalidSettingRead extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidSettingRead(String name) {
        super(name);
    }
}
