io.chronik.telemetry.TelemetryFeature
