package io.chronik.telemetry.protocol;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ClientSelector.Attribute;
import io.chronik.metadata.config.ClientSubscription;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.telemetry.inventory.ClientKey;
import io.chronik.telemetry.inventory.TrafficObserver;
import io.chronik.telemetry.payload.DecodedPush;
import io.chronik.telemetry.payload.Decompression;
import io.chronik.telemetry.payload.OtlpReader;
import io.chronik.telemetry.protocol.Subscriptions.Selection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsResponse;
import org.apache.kafka.common.requests.PushTelemetryResponse;

/// Handles GetTelemetrySubscriptions (71) and PushTelemetry (72). They share a connection with the client's records,
/// so they stay on its event loop, unless stored subscriptions must be matched or a payload decoded. Thread-safe.
public final class TelemetryApis {
    /// The codecs in order of preference. With gzip, a Java client loads no native library only for its metrics.
    private static final List<Byte> CODECS = List.of(
            CompressionType.GZIP.id, CompressionType.ZSTD.id, CompressionType.LZ4.id, CompressionType.SNAPPY.id);

    private final TelemetrySettings settings;
    private final Supplier<ClusterImage> image;
    private final TrafficObserver clients;
    private final Executor decoder;
    private final LongSupplier clockNs;
    private final ClientInstances instances = new ClientInstances();
    private final Map<Errors, Long> pushCounts = new EnumMap<>(Errors.class);

    /// The connections with a push at the decoder. Each may have one, so that none can fill the decoder's queue.
    private final Set<Long> decoding = ConcurrentHashMap.newKeySet();

    private Subscriptions subscriptions;

    /// The configs that `subscriptions` were read from.
    private Object configs = Map.of();

    /// `decoder` may reject work, which throttles the client.
    public TelemetryApis(
            TelemetrySettings settings,
            Supplier<ClusterImage> image,
            TrafficObserver clients,
            Executor decoder,
            LongSupplier clockNs) {
        this.settings = settings;
        this.image = image;
        this.clients = clients;
        this.decoder = decoder;
        this.clockNs = clockNs;
        this.subscriptions = new Subscriptions(List.of(), settings);
    }

    public void getSubscriptions(ClientRequest request) {
        Uuid given = ((GetTelemetrySubscriptionsRequestData) request.body().data()).clientInstanceId();
        Uuid id = given.equals(Uuid.ZERO_UUID) ? newInstanceId() : given;
        Subscriptions current = subscriptions();
        runMatching(request, current, () -> {
            Selection selection = select(current, id, request);
            Errors error = instance(current, id, request, () -> selection).onSubscribe(clockNs.getAsLong());
            request.reply(new GetTelemetrySubscriptionsResponse(
                    error == Errors.NONE
                            ? subscription(id, selection)
                            : new GetTelemetrySubscriptionsResponseData().setErrorCode(error.code())));
        });
    }

    /// The id is not from a secure generator, which is slow to start and may block. An id gives access to nothing.
    private static Uuid newInstanceId() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        // The top bits keep it from being reserved, and its text from beginning with a dash.
        return new Uuid((random.nextLong() >>> 2) | (1L << 62), random.nextLong());
    }

    private GetTelemetrySubscriptionsResponseData subscription(Uuid id, Selection selection) {
        return new GetTelemetrySubscriptionsResponseData()
                .setClientInstanceId(id)
                .setSubscriptionId(selection.id(id))
                .setRequestedMetrics(selection.metrics())
                .setPushIntervalMs(selection.intervalMs())
                .setAcceptedCompressionTypes(CODECS)
                .setTelemetryMaxBytes(settings.maxBytes())
                .setDeltaTemporality(true);
    }

    public void push(ClientRequest request) {
        PushTelemetryRequestData push =
                (PushTelemetryRequestData) request.body().data();
        Uuid id = push.clientInstanceId();
        if (Uuid.RESERVED.contains(id)) {
            respond(request, Errors.INVALID_REQUEST);
            return;
        }
        Subscriptions current = subscriptions();
        ClientInstance known = instances.find(id);
        if (known != null && known.isOf(current)) {
            accept(request, push, known);
            return;
        }
        runMatching(
                request,
                current,
                () -> accept(request, push, instance(current, id, request, () -> select(current, id, request))));
    }

    private void accept(ClientRequest request, PushTelemetryRequestData push, ClientInstance instance) {
        Errors error = instance.onPush(push, settings.maxBytes(), clockNs.getAsLong());
        if (error != Errors.NONE || !push.metrics().hasRemaining()) respond(request, error);
        else if (decoding.add(request.connection().id())) decodeLater(request, push, instance.intervalMs());
        else respond(request, Errors.THROTTLING_QUOTA_EXCEEDED);
    }

    private void decodeLater(ClientRequest request, PushTelemetryRequestData push, int intervalMs) {
        var receiver = clients.receiverOf(request.connection(), push.clientInstanceId(), intervalMs);
        long connectionId = request.connection().id();
        try {
            decoder.execute(request.guarded(() -> respond(request, decode(push, receiver, connectionId))));
        } catch (RejectedExecutionException _) {
            decoding.remove(connectionId);
            respond(request, Errors.THROTTLING_QUOTA_EXCEEDED);
        }
    }

    private Errors decode(PushTelemetryRequestData push, Consumer<DecodedPush> receiver, long connectionId) {
        try {
            CompressionType type = CompressionType.forId(push.compressionType());
            receiver.accept(OtlpReader.read(Decompression.of(push.metrics(), type, settings.maxBytes())));
            return Errors.NONE;
        } catch (ApiException rejected) {
            return Errors.forException(rejected);
        } finally {
            decoding.remove(connectionId);
        }
    }

    private void respond(ClientRequest request, Errors error) {
        synchronized (pushCounts) {
            pushCounts.merge(error, 1L, Long::sum);
        }
        request.reply(new PushTelemetryResponse(new PushTelemetryResponseData().setErrorCode(error.code())));
    }

    /// The pushes so far, by the error code of their response.
    public Map<Errors, Long> pushCounts() {
        synchronized (pushCounts) {
            return new EnumMap<>(pushCounts);
        }
    }

    /// Runs `work`, which matches the client against `current`, off the event loop if there are patterns to match.
    private static void runMatching(ClientRequest request, Subscriptions current, Runnable work) {
        if (current.stored().isEmpty()) work.run();
        else request.offLoop(request.guarded(work));
    }

    /// The subscriptions come from the image and not from a listener, so that a change applies as soon as it has been
    /// acknowledged.
    @SuppressWarnings("ReferenceEquality") // The map is large, and each change makes a new one.
    private synchronized Subscriptions subscriptions() {
        ClusterImage now = image.get();
        if (now.configs() != configs) {
            configs = now.configs();
            List<ClientSubscription> stored = ClientSubscription.allOf(now);
            if (!stored.equals(subscriptions.stored())) subscriptions = new Subscriptions(stored, settings);
        }
        return subscriptions;
    }

    private ClientInstance instance(
            Subscriptions current, Uuid id, ClientRequest request, Supplier<Selection> selector) {
        ClientInstance known = instances.find(id);
        if (known != null && known.isOf(current)) return known;
        Selection selection = selector.get();
        var fresh = new ClientInstance(current, selection.id(id), selection.intervalMs(), clockNs.getAsLong());
        instances.put(id, fresh, request.connection());
        return fresh;
    }

    private static Selection select(Subscriptions current, Uuid id, ClientRequest request) {
        return current.select(attribute -> valueOf(attribute, id, request));
    }

    private static String valueOf(Attribute attribute, Uuid id, ClientRequest request) {
        ClientConnection connection = request.connection();
        return switch (attribute) {
            case CLIENT_INSTANCE_ID -> id.toString();
            case CLIENT_ID -> ClientKey.shortened(request.header().clientId());
            case CLIENT_SOFTWARE_NAME -> connection.softwareName();
            case CLIENT_SOFTWARE_VERSION -> connection.softwareVersion();
            case CLIENT_SOURCE_ADDRESS -> connection.peer().getHostAddress();
            case CLIENT_SOURCE_PORT -> Integer.toString(connection.peerPort());
        };
    }
}
