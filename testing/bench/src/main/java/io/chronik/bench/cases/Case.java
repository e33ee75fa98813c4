package io.chronik.bench.cases;

import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.Volume;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// One measurement, made in the same way for every broker. `brokers` are the ones that it applies to.
public sealed interface Case {
    String name();

    List<String> brokers();

    /// A load on a broker, or a cluster of `nodes`, that runs already. `seconds` is how long the measured part is meant
    /// to take. `secured` ones need a broker that has listeners with TLS and with a login, too, and looks at rules;
    /// `cold` ones one whose files are not in the page cache.
    record Load(String name, List<String> brokers, int nodes, boolean secured, boolean cold, LoadRun run)
            implements Case {
        public Load {
            brokers = List.copyOf(brokers);
        }

        public Load(String name, List<String> brokers, int nodes, LoadRun run) {
            this(name, brokers, nodes, false, false, run);
        }

        public Load(String name, List<String> brokers, LoadRun run) {
            this(name, brokers, 1, run);
        }

        static Load secured(String name, List<String> brokers, LoadRun run) {
            return new Load(name, brokers, 1, true, false, run);
        }

        static Load cold(String name, List<String> brokers, LoadRun run) {
            return new Load(name, brokers, 1, false, true, run);
        }
    }

    /// An application on a broker or cluster that runs already; see [ApplicationRun].
    record App(String name, List<String> brokers, Workload workload, Extra extra) implements Case {
        /// What is measured beside throughput, CPU time and latency.
        public enum Extra {
            NONE,
            /// The bytes that the disk writes for each byte of log.
            DISK_WRITES,
            /// Another consumer reads a backlog from disk, and the run lasts until it has caught up.
            CATCH_UP
        }

        public App {
            brokers = List.copyOf(brokers);
        }

        public int nodes() {
            return workload.replicas();
        }

        public boolean hasBacklog() {
            return extra == Extra.CATCH_UP;
        }

        public App withoutExtra() {
            return new App(name, brokers, workload, Extra.NONE);
        }
    }

    /// An application on new brokers that have a volume each; see [VolumeRun].
    record OnVolume(App app, Volume.Profile profile) implements Case {
        @Override
        public String name() {
            return app.name();
        }

        @Override
        public List<String> brokers() {
            return app.brokers();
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

    /// See [Load].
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
