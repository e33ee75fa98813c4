package io.chronik.host.config;

/// Aborts a check of several settings that reads one which has already been rejected. The check's result cannot be
/// known until that setting is fixed.
public final class InvalidSettingRead extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidSettingRead(String name) {
        super(name);
    }
}
