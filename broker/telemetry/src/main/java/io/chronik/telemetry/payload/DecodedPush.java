package io.chronik.telemetry.payload;

import java.util.List;

/// @param skipped the points that are too many or too long, and the metrics that are histograms or summaries
public record DecodedPush(List<DataPoint> points, int skipped) {}
