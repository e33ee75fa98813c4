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

        /// The same figure of another broker, run by run; the goal is for the median difference, in syncs of this disk.
        record FsyncsMore(String name) implements Against {}

        /// How long a sync of this disk takes; the goal is for the median, in such syncs.
        record Fsyncs() implements Against {}

        /// What this disk does in synced writes of `kib` KiB each; the goal is for the median part of it.
        record SyncedWrites(int kib) implements Against {}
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

    static TargetRow fsyncsMore(String title, String caseName, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.FsyncsMore(Cases.KAFKA), Pick.MEDIAN, goal);
    }

    static TargetRow fsyncs(String title, String caseName, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Fsyncs(), Pick.MEDIAN, goal);
    }

    static TargetRow syncedWrites(String title, String caseName, String metric, int kib, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.SyncedWrites(kib), Pick.MEDIAN, goal);
    }

    static TargetRow alone(String title, String caseName, String metric, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Nothing(), Pick.MEDIAN, goal);
    }

    static TargetRow alone(String title, String caseName, String metric, Pick pick, Goal goal) {
        return new TargetRow(title, caseName, metric, new Against.Nothing(), pick, goal);
    }
}
