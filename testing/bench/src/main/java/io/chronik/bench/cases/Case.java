package io.chronik.bench.cases;

import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.Volume;
import io.chronik.bench.scale.ScaleOptions;
import io.chronik.bench.scale.Scenario;
import io.chronik.bench.scale.Testbed;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One measurement, made in the same way for every broker. `brokers` are the ones that it applies to.
public sealed interface Case {
    String name();

    List<String> brokers();

    /// A load on one broker that runs already.
    record Load(String name, List<String> brokers, Needs needs, LoadRun run) implements Case {
        public enum Needs {
            NOTHING,
            /// A broker with TLS, SASL and an authorizer.
            SECURITY,
            /// None of the broker's files in the page cache.
            COLD_CACHE
        }

        public Load {
            brokers = List.copyOf(brokers);
        }

        public Load(String name, List<String> brokers, LoadRun run) {
            this(name, brokers, Needs.NOTHING, run);
        }

        static Load secured(String name, List<String> brokers, LoadRun run) {
            return new Load(name, brokers, Needs.SECURITY, run);
        }

        static Load cold(String name, List<String> brokers, LoadRun run) {
            return new Load(name, brokers, Needs.COLD_CACHE, run);
        }

        public boolean secured() {
            return needs == Needs.SECURITY;
        }
    }

    /// An application on a broker or cluster that runs already; see [ApplicationRun].
    ///
    /// @param seconds how long the producer sends in a run
    /// @param volume the model that each node writes to, or null for the local disk
    record App(
            String name,
            List<String> brokers,
            Workload workload,
            int seconds,
            Volume.@Nullable Profile volume,
            Kind kind)
            implements Case {
        private static final int USUAL_SECONDS = 6;

        public enum Kind {
            PAIRED,
            /// No target depends on Kafka, whose runs are slow, so it runs less often.
            KAFKA_FOR_REFERENCE,
            /// A point of the chart, which has no target and fewer pairs.
            CHART_POINT,
            /// Each run goes on while another consumer reads a backlog from disk.
            CATCH_UP,
            /// Each run goes on while the broker compacts another topic.
            COMPACTION
        }

        public App {
            brokers = List.copyOf(brokers);
        }

        public App(String name, List<String> brokers, Workload workload) {
            this(name, brokers, workload, USUAL_SECONDS, null, Kind.PAIRED);
        }

        App lasting(int runSeconds) {
            return new App(name, brokers, workload, runSeconds, volume, kind);
        }

        App on(Volume.Profile profile) {
            return new App(name, brokers, workload, seconds, profile, kind);
        }

        App as(Kind other) {
            return new App(name, brokers, workload, seconds, volume, other);
        }

        public int nodes() {
            return workload.replicas();
        }

        public boolean isOnVolume() {
            return volume != null;
        }

        public boolean hasBacklog() {
            return kind == Kind.CATCH_UP;
        }
    }

    /// Something that starts brokers of its own: start, stop, recovery. `rounds` is how many are enough; it may take
    /// minutes each.
    record Lifecycle(String name, List<String> brokers, int rounds, LifecycleRun run) implements Case {
        public Lifecycle {
            brokers = List.copyOf(brokers);
        }
    }

    /// Something that happens again and again to a cluster of three nodes, which is started for it; each time is a run
    /// of its own in the results. How many times is the caller's choice.
    record Series(String name, List<String> brokers, SeriesRun run) implements Case {
        public Series {
            brokers = List.copyOf(brokers);
        }
    }

    /// A large load, which is set up once for each broker and measured in each run.
    record Scale(String name, List<String> brokers, Runs runs, ScaleOptions options, Function<Testbed, Scenario> setUp)
            implements Case {
        public enum Runs {
            /// The other broker is paused.
            ALTERNATING,
            /// One broker has all its runs before the other starts, because a pause would expire sessions.
            CONSECUTIVE,
            ONCE
        }

        public Scale {
            brokers = List.copyOf(brokers);
        }
    }

    /// See [Load]. `seconds` is how long the measured part is meant to take.
    interface LoadRun {
        Measured on(Target target, double seconds);
    }

    /// See [Lifecycle]. `work` is where the broker's data goes.
    interface LifecycleRun {
        Measured of(Recipe recipe, Path work);
    }

    /// See [Series]. Each of the `times` figures goes to `seen` when it is there.
    interface SeriesRun {
        void of(Recipe recipe, Path work, int times, Consumer<Measured> seen);
    }
}
