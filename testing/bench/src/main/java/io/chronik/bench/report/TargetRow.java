package io.chronik.bench.report;

import io.chronik.bench.cases.Cases;

/// One row of the targets table: how a figure of Chronik in one case compares with another figure, and the goal
/// that it must reach. `pick` selects the statistic of the runs that the goal applies to.
public record TargetRow(String title, String caseName, String metric, Against against, Pick pick, Goal goal) {
    /// One value of many runs.
    public enum Pick {
        MEDIAN,
        P95,
        MOST
    }

    /// What the figure is compared with.
    public sealed interface Against {
        /// The same figure of another broker, run by run; the goal is for the median ratio.
        record Broker(String name) implements Against {}

        /// The same figure of Chronik in another case, run by run; the goal is for the median ratio.
        record OtherCase(String name) implements Against {}

        /// Nothing: the goal is for the median itself.
        record Nothing() implements Against {}

        /// Kafka's figure, run by run; the goal is for the median difference, in synced writes of the broker's disk.
        record WritesAboveKafka() implements Against {}

        /// Another figure of the same runs; the goal is for the median ratio.
        record OwnFigure(String label, String metric) implements Against {}

        /// What the hardware allows; the goal is for the median share of it.
        record Limit(String label, double value) implements Against {}
    }

    static TargetRow of(String title, String caseName, String metric, Against against, Goal goal) {
        return new TargetRow(title, caseName, metric, against, Pick.MEDIAN, goal);
    }

    static TargetRow kafka(String title, String caseName, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Broker(Cases.KAFKA), Pick.MEDIAN, goal);
    }

    static TargetRow kafkaFsync(String title, String caseName, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Broker(Cases.KAFKA_FSYNC), Pick.MEDIAN, goal);
    }

    static TargetRow otherCase(String title, String caseName, String other, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.OtherCase(other), Pick.MEDIAN, goal);
    }

    static TargetRow writesAboveKafka(String title, String caseName, String metric, Goal goal) {
        return of(title, caseName, metric, new Against.WritesAboveKafka(), goal);
    }

    static TargetRow alone(String title, String caseName, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Nothing(), Pick.MEDIAN, goal);
    }

    static TargetRow alone(String title, String caseName, String metric, Pick pick, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Nothing(), pick, goal);
    }
}
