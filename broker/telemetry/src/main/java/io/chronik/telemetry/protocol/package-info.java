/// GetTelemetrySubscriptions and PushTelemetry (KIP-714), with Kafka's rules and error codes. Start reading at
/// [TelemetryApis].
@NullMarked
package io.chronik.telemetry.protocol;

import org.jspecify.annotations.NullMarked;
