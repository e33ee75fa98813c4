/// Client metrics (KIP-714) and the list of a cluster's clients, as a feature of the server
/// (`docs/design/features.md`).
///
/// | package | job |
/// |---|---|
/// | `protocol` | GetTelemetrySubscriptions and PushTelemetry |
/// | `payload` | Decompressing and decoding a push, within limits |
/// | `inventory` | What one node knows about its clients, within a memory limit |
/// | `view` | The list of the whole cluster, and Prometheus metrics |
///
/// Start reading at [TelemetryFeature].
@NullMarked
package io.chronik.telemetry;

import org.jspecify.annotations.NullMarked;
