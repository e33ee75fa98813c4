package io.chronik.security.quota;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.ConnectionAdmission;
import io.chronik.quorum.quota.TokenBuckets;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Limits new connections. Above `max.connection.creation.rate` of the node or of a listener, connections are
/// accepted more slowly. Above an address's `connection_creation_rate` quota, or a listener's `max.connections`,
/// they are closed. Thread-safe.
public final class ConnectionQuotas implements ImageListener {
    private static final String RATE = "max.connection.creation.rate";
    private static final String MAX = "max.connections";
    private static final int UNLIMITED_RATE = Integer.MAX_VALUE;
    private static final double NS = 1e9;

    /// The rates by IP address. `usual` is the default for all other addresses.
    private record AddressRates(Map<InetAddress, Double> rates, double usual) {
        static final AddressRates UNLIMITED = new AddressRates(Map.of(), UNLIMITED_RATE);

        boolean isAny() {
            return usual < UNLIMITED_RATE || !rates.isEmpty();
        }

        double of(InetAddress peer) {
            return rates.getOrDefault(peer, usual);
        }
    }

    private final TokenBuckets<Object> buckets = new TokenBuckets<>();
    private final NodeSettings settings;
    private final ConfigResource self;
    private final LongSupplier clockNs;
    private final long windowNs;
    private final long burstNs;
    private volatile int nodeRate;
    private volatile AddressRates addressRates = AddressRates.UNLIMITED;

    public ConnectionQuotas(NodeSettings settings, LongSupplier clockNs) {
        this.settings = settings;
        this.self = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(settings.number("node.id")));
        this.clockNs = clockNs;
        this.windowNs = SECONDS.toNanos(settings.number("quota.window.size.seconds"));
        this.burstNs = windowNs * Math.max(1, settings.number("quota.window.num") - 1);
        this.nodeRate = settings.number(RATE);
    }

    @Override
    public void onImage(ImageDelta delta) {
        ClusterImage now = delta.after();
        if (delta.security()) addressRates = addresses(now);
        if (delta.configs().contains(ClusterImage.ALL_NODES) || delta.configs().contains(self)) {
            String set = now.configOf(self)
                    .getOrDefault(RATE, now.configOf(ClusterImage.ALL_NODES).get(RATE));
            nodeRate = set == null ? settings.number(RATE) : Integer.parseInt(set.strip());
        }
    }

    private static AddressRates addresses(ClusterImage image) {
        Map<InetAddress, Double> rates = new HashMap<>();
        double[] usual = {UNLIMITED_RATE};
        image.security().quotas().forEach((entity, values) -> {
            Double rate = values.get(QuotaKind.CONNECTION.key());
            if (rate == null) return;
            String address = entity.entries().get(ClientQuotaEntity.IP);
            if (address == null) usual[0] = rate;
            else rates.put(InetAddress.ofLiteral(address), rate);
        });
        return new AddressRates(rates, usual[0]);
    }

    /// The limits of one listener.
    public ConnectionAdmission of(String listener) {
        String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        return new ListenerQuota(listener, number(prefix + RATE), number(prefix + MAX));
    }

    private int number(String ofListener) {
        String set = settings.set().get(ofListener);
        return set == null ? UNLIMITED_RATE : Integer.parseInt(set.strip());
    }

    /// Charges one connection, and returns how long to delay the next one. As in Kafka, that is at most one window.
    private long take(Object holder, double perSecond) {
        if (perSecond >= UNLIMITED_RATE) return 0;
        long waitNs = buckets.take(holder, (long) (NS / perSecond), burstNs, windowNs, clockNs.getAsLong());
        return waitNs <= 0 ? 0 : NANOSECONDS.toMillis(waitNs) + 1;
    }

    private boolean isTooFast(InetAddress peer, double perSecond) {
        return perSecond < UNLIMITED_RATE
                && buckets.waitNs(peer, burstNs - (long) (NS / perSecond), clockNs.getAsLong()) > 0;
    }

    private final class ListenerQuota implements ConnectionAdmission {
        private final String name;
        private final int rate;
        private final int max;
        private final AtomicInteger open = new AtomicInteger();

        ListenerQuota(String name, int rate, int max) {
            this.name = name;
            this.rate = rate;
            this.max = max;
        }

        @Override
        public Result enter(InetAddress peer) {
            if (open.incrementAndGet() > max) return new Result(false, 0);
            AddressRates limits = addressRates;
            if (limits.isAny()) {
                double ofPeer = limits.of(peer);
                if (isTooFast(peer, ofPeer)) return new Result(false, NANOSECONDS.toMillis(windowNs));
                take(peer, ofPeer);
            }
            if (nodeRate == UNLIMITED_RATE && rate == UNLIMITED_RATE) return Result.WELCOME;
            return new Result(true, Math.max(take(ConnectionQuotas.this, nodeRate), take(name, rate)));
        }

        @Override
        public void leave(InetAddress peer) {
            open.decrementAndGet();
        }
    }
}
