package io.chronik.links.survey;

import io.chronik.links.source.SourceAdmin;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.source.SourceErrors;
import io.chronik.links.source.SourceFailure;
import io.chronik.links.survey.SourceProblem.Kind;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.MalformedMessage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.jspecify.annotations.Nullable;

/// An admin client of a link's source, whose failures are explained and whose waits can be abandoned. One thread
/// uses it.
public final class SourceConnection implements AutoCloseable {
    static final int TIMEOUT_MS = 8_000;

    private static final long CANCELLATION_CHECK_MS = 20;

    private final SourceConfig config;
    private final Admin admin;
    private final String link;
    private @Nullable SourceClient client;
    private @Nullable SourceEpochs epochs;
    private BooleanSupplier isCancelled = () -> false;

    /// @throws SourceProblem if the link's keys cannot be used
    public SourceConnection(SourceConfig config, String link) {
        this.config = config;
        this.link = link;
        try {
            this.admin = SourceAdmin.create(config, clientId(link));
        } catch (KafkaException failure) {
            throw problem(failure);
        }
    }

    /// Connects once and returns the source's cluster id. Unlike the admin client, which retries until it times out,
    /// this fails at once and knows why.
    ///
    /// @throws SourceProblem if the source is unreachable or rejects the link
    public static String identify(SourceConfig config, String link) {
        try (SourceClient client = new SourceClient(config, clientId(link))) {
            return Objects.requireNonNullElse(
                    client.metadata(List.of(), TIMEOUT_MS).clusterId(), "");
        } catch (SourceFailure | KafkaException failure) {
            throw new SourceProblem(Kind.OTHER, SourceErrors.describe(failure, config));
        }
    }

    /// @throws SourceProblem unless `found` is the cluster that the link was created for
    public static void checkCluster(SourceConfig config, String expected, String found) {
        if (found.equals(expected)) return;
        throw new SourceProblem(
                Kind.OTHER,
                "the address " + config.bootstrapServers() + " belongs to the cluster " + found
                        + ", not to the link's source " + expected + "; nothing is copied from another cluster, so"
                        + " correct the address or create another link");
    }

    /// @throws SourceProblem unless the address still leads to the cluster with this id
    public void checkCluster(String expected) {
        var cluster = admin.describeCluster(new DescribeClusterOptions().timeoutMs(TIMEOUT_MS));
        checkCluster(config, expected, Objects.requireNonNullElse(await(cluster.clusterId()), ""));
    }

    public SourceConfig config() {
        return config;
    }

    /// From now on, a wait ends with a `CancellationException` once `condition` holds.
    public void cancelWhen(BooleanSupplier condition) {
        isCancelled = condition;
    }

    public void checkCancelled() {
        if (isCancelled.getAsBoolean() || Thread.currentThread().isInterrupted()) throw new CancellationException();
    }

    /// @throws SourceFailure if the link's keys cannot be used
    SourceEpochs epochs() {
        if (epochs == null) epochs = new SourceEpochs(client());
        return epochs;
    }

    private SourceClient client() {
        if (client == null) client = new SourceClient(config, clientId(link));
        return client;
    }

    /// Sends one of Chronik's own requests. Empty if the source does not know it.
    ///
    /// @throws SourceProblem if the request has failed
    <Q, A> Optional<A> ask(Extension<Q, A> extension, Q request) {
        try {
            var carrier = new DescribeClusterRequest.Builder(extension.request(request));
            return client().callIfSupported(anyBroker(), carrier, TIMEOUT_MS, this::checkCancelled)
                    .flatMap(response -> extension
                            .replyIn(((DescribeClusterResponse) response).data())
                            .checked());
        } catch (CancellationException cancelled) {
            if (client != null) client.close();
            client = null;
            epochs = null;
            throw cancelled;
        } catch (SourceFailure | KafkaException | MalformedMessage failure) {
            throw problem(failure);
        }
    }

    Admin admin() {
        return admin;
    }

    /// @throws SourceProblem if the request has failed
    <T> T await(Future<T> future) {
        while (true) {
            try {
                return future.get(CANCELLATION_CHECK_MS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw problem(Objects.requireNonNullElse(e.getCause(), e));
            } catch (TimeoutException _) {
                checkCancelled();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException();
            }
        }
    }

    /// Like [#await], but empty if the source does not have such a thing.
    <T> Optional<T> ifSupported(Future<T> result) {
        try {
            return Optional.of(await(result));
        } catch (SourceProblem problem) {
            if (problem.kind() == Kind.ABSENT) return Optional.empty();
            throw problem;
        }
    }

    /// The same broker while it is alive, so that what it reports does not go back in time.
    Node anyBroker() {
        return await(admin.describeCluster(new DescribeClusterOptions().timeoutMs(TIMEOUT_MS))
                        .nodes())
                .stream()
                .min(Comparator.comparingInt(Node::id))
                .orElseThrow(() -> new SourceProblem(Kind.OTHER, "the source has no brokers"));
    }

    SourceProblem problem(Throwable failure) {
        return new SourceProblem(Kind.of(failure), SourceErrors.describe(failure, config));
    }

    private static String clientId(String link) {
        return "chronik-link-" + link;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        if (client != null) client.close();
    }
}
