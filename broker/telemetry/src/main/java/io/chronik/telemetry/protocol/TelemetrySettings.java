package io.chronik.telemetry.protocol;

import io.chronik.host.config.NodeSettings;

/// @param hasDefault whether clients are asked for the default metrics
/// @param maxBytes the limit of a push, both compressed and decompressed
public record TelemetrySettings(boolean hasDefault, int defaultIntervalMs, int maxBytes) {
    public static TelemetrySettings of(NodeSettings settings) {
        return new TelemetrySettings(
                settings.flag("chronik.telemetry.default.enable"),
                settings.number("chronik.telemetry.default.interval.ms"),
                settings.number("telemetry.max.bytes"));
    }
}
