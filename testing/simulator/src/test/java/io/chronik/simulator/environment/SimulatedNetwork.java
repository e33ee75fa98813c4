package io.chronik.simulator.environment;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Carries messages between nodes and clients, and delays, reorders or drops them. A network partition applies to
/// one direction.
public final class SimulatedNetwork {
    private record Link(int from, int to) implements Comparable<Link> {
        @Override
        public int compareTo(Link other) {
            return from != other.from ? Integer.compare(from, other.from) : Integer.compare(to, other.to);
        }
    }

    private final VirtualTime time;
    private final SeededRandom chance;
    private final Faults faults;
    private final TreeSet<Link> cut = new TreeSet<>();
    /// By sender: when the last of what it has sent arrives.
    private final Map<Integer, Long> lastArrivalsUs = new HashMap<>();
    private boolean calm;

    public SimulatedNetwork(VirtualTime time, SeededRandom chance, Faults faults) {
        this.time = time;
        this.chance = chance;
        this.faults = faults;
    }

    public void send(int from, int to, Runnable arrival) {
        Link link = new Link(from, to);
        if (loses(link)) return;
        if (cut.contains(link)) return;
        long delayUs = delayUs();
        lastArrivalsUs.merge(from, time.nowUs() + delayUs, Math::max);
        time.afterUs(delayUs, () -> {
            if (!cut.contains(link)) arrival.run();
        });
    }

    /// Keeps what is sent over it in order; what is lost takes all behind it with it.
    public final class Connection {
        private final Link link;
        private long lastArrivalUs;
        private boolean closed;
        private @Nullable SimulatedProcess peer;

        private Connection(Link link) {
            this.link = link;
        }

        public void send(Runnable arrival) {
            send(arrival, () -> {});
        }

        /// `lost` runs when this message is the first that does not come through.
        public void send(Runnable arrival, Runnable lost) {
            if (closed) return;
            if (cut.contains(link) || loses(link)) {
                closed = true;
                lost.run();
                return;
            }
            lastArrivalUs = Math.max(lastArrivalUs + 1, time.nowUs() + delayUs());
            lastArrivalsUs.merge(link.from, lastArrivalUs, Math::max);
            time.afterUs(lastArrivalUs - time.nowUs(), () -> {
                if (closed) return;
                closed = cut.contains(link);
                if (closed) lost.run();
                else arrival.run();
            });
        }

        /// Whether it leads to `process`, which is the first that it was asked for.
        public boolean leadsTo(SimulatedProcess process) {
            if (peer == null) peer = process;
            if (peer != process) close();
            return !closed;
        }

        public boolean isClosed() {
            return closed;
        }

        public void close() {
            closed = true;
        }
    }

    public Connection connect(int from, int to) {
        return new Connection(new Link(from, to));
    }

    /// A node reaches itself.
    private boolean loses(Link link) {
        return !calm && link.from != link.to && chance.percent(faults.lossPercent());
    }

    /// Whether something that `node` has sent is still on its way.
    public boolean carriesFrom(int node) {
        return lastArrivalsUs.getOrDefault(node, 0L) >= time.nowUs();
    }

    public boolean isCalm() {
        return calm;
    }

    /// Both ways.
    public boolean areConnected(int one, int other) {
        return !cut.contains(new Link(one, other)) && !cut.contains(new Link(other, one));
    }

    private long delayUs() {
        if (!calm && chance.percent(faults.verySlowMessagePercent())) return chance.between(50_000, 600_000);
        if (!calm && chance.percent(faults.slowMessagePercent())) return chance.between(5_000, 150_000);
        return chance.between(100, 2_000);
    }

    public void cut(int from, int to) {
        cut.add(new Link(from, to));
    }

    public void heal(int from, int to) {
        cut.remove(new Link(from, to));
    }

    /// No more faults.
    public void calmDown() {
        calm = true;
        cut.clear();
    }
}
