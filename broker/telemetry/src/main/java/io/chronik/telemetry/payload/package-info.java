/// Turns the bytes of a push into [DataPoint]s. Memory and time are bounded by `telemetry.max.bytes`, whatever the
/// bytes claim. Start reading at [Decompression] and [OtlpReader].
@NullMarked
package io.chronik.telemetry.payload;

import org.jspecify.annotations.NullMarked;
