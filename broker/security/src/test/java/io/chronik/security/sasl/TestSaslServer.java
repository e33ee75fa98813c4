package io.chronik.security.sasl;

import io.chronik.host.config.sasl.SaslConfig;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RawClient;
import io.chronik.net.listener.KafkaListener;
import io.chronik.net.listener.ListenerSecurity;
import io.chronik.net.listener.SocketServer;
import io.chronik.net.tls.Encryption;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.security.api.SaslHandlers;
import io.chronik.security.sasl.SaslMechanism.Callbacks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/// A listener on loopback that requires SASL, and responds to a Metadata request with the client's principal.
final class TestSaslServer implements AutoCloseable {
    static final int MAX_MESSAGE_BYTES = 2_000;
    static final int DELAY_MS = 50;
    static final int MAX_STRANGERS = 10;
    private static final long REQUEST_MEMORY = 5L * MAX_MESSAGE_BYTES;
    static final String BROKEN = "BROKEN";

    /// Fails at whatever it is told.
    private record Broken() implements SaslMechanism {
        @Override
        public String name() {
            return BROKEN;
        }

        @Override
        public boolean isPlausible(byte[] message) {
            throw new AssertionError("as a test wants it");
        }

        @Override
        public SaslExchange begin() {
            Callbacks none = new Callbacks() {
                @Override
                protected void handleOne(Callback callback) {}
            };
            return new SaslExchange(this, none, PlainSaslServer::new);
        }
    }

    final TestCredentials credentials = new TestCredentials()
            .add(ScramMechanism.SCRAM_SHA_256, "alice", "secret")
            .add(ScramMechanism.SCRAM_SHA_256, "bob", "secret");
    final SaslAuthenticator login;
    private final EventLoops loops = EventLoops.start(1);
    private final AuthenticationThreads threads = new AuthenticationThreads();
    private final SocketServer network = new SocketServer(
            loops,
            NetworkSettings.defaults()
                    .withConnections(2 * MAX_STRANGERS, Integer.MAX_VALUE)
                    .withRequestMemory(REQUEST_MEMORY),
            NetworkMeter.NONE);
    private final KafkaListener listener;

    /// With a `maxSessionMs` of 0, sessions never expire.
    TestSaslServer(long maxSessionMs, long patienceMs, boolean required) throws Exception {
        List<String> names = List.of("PLAIN", "SCRAM-SHA-256");
        SaslConfig config = new SaslConfig(
                names,
                maxSessionMs == 0 ? Map.of() : Map.of(names.getFirst(), maxSessionMs, names.getLast(), maxSessionMs),
                Map.of("admin", "of file"),
                MAX_MESSAGE_BYTES,
                DELAY_MS,
                null);
        DecoyCredentials decoys = new DecoyCredentials(credentials);
        Map<String, SaslMechanism> mechanisms = new LinkedHashMap<>();
        mechanisms.put(
                names.getFirst(),
                new PlainMechanism(
                        new PasswordVerifier(config.plainUsers(), credentials, decoys, threads, new byte[32]),
                        credentials.bearerTokens(0)));
        mechanisms.put(
                names.getLast(), new ScramSaslMechanism(ScramMechanism.SCRAM_SHA_256, credentials, decoys, threads));
        mechanisms.put(BROKEN, new Broken());
        login = new SaslAuthenticator(
                new SaslPolicy(config, mechanisms, patienceMs, required),
                threads,
                AuthenticationMeter.NONE,
                System::currentTimeMillis);
        Apis.Builder apis = new Apis.Builder(RequestInterceptor.OPEN)
                .add(
                        ApiKeys.METADATA,
                        request -> request.reply(new MetadataResponse(
                                new MetadataResponseData()
                                        .setClusterId(
                                                request.connection().principal().toString()),
                                request.body().version())));
        SaslHandlers.handlers().forEach(apis::add);
        listener = network.listen(
                "SASL_PLAINTEXT",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new ListenerSecurity(SecurityProtocol.SASL_PLAINTEXT, Encryption.NONE, login),
                apis.build(new ApiVersionsHandler.Identity("cluster", 1, () -> 0)));
    }

    boolean memoryIsUsedUp() {
        return network.requestMemoryBytes() >= REQUEST_MEMORY;
    }

    RawClient client() throws IOException {
        return new RawClient(listener.address());
    }

    @Override
    public void close() {
        network.close(100);
        threads.close();
        loops.close();
    }
}
