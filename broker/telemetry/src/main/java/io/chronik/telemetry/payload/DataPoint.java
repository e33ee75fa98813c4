package io.chronik.telemetry.payload;

/// One number that a client has pushed.
///
/// @param topic the value of the label `topic`; empty if there is none
/// @param labels the other labels, as `name=value`, sorted and separated by commas
public record DataPoint(String name, String topic, String labels, Kind kind, double value) {
    /// How a value relates to those of earlier pushes.
    public enum Kind {
        GAUGE,
        /// The growth of a counter since the previous push.
        DELTA,
        /// A counter's total.
        CUMULATIVE
    }
}
