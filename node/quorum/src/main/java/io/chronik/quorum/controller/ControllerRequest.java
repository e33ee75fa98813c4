package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.partitions.LogEnds;
import io.chronik.quorum.quota.MutationQuotas;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/// Describes one API that the controller handles, whichever node receives the request. It is an entry of
/// [ControllerRequests].
///
/// @param work how the controller computes the result
/// @param response builds the response of a given version from the result
/// @param respondWhen what must have happened on the receiving node before it responds
/// @param timeoutMs how long that node waits for the controller
public record ControllerRequest<Q extends ApiMessage, A extends ApiMessage>(
        ApiKeys api, Work<Q, A> work, Response<A> response, RespondWhen respondWhen, ToIntFunction<Q> timeoutMs) {

    private static final int TIMEOUT_MS = 30_000;

    static <Q extends ApiMessage, A extends ApiMessage> ControllerRequest<Q, A> decided(
            ApiKeys api,
            RespondWhen answered,
            ToIntFunction<Q> timeoutMs,
            Decider<Q, A> decider,
            Function<A, AbstractResponse> response) {
        return new ControllerRequest<>(
                api, new Work.Decide<>(decider), (result, _) -> response.apply(result), answered, timeoutMs);
    }

    /// The timeout for requests without a timeout field.
    static int defaultTimeoutMs(ApiMessage request) {
        return TIMEOUT_MS;
    }

    public sealed interface Work<Q, A> {
        /// A decision, whose result is returned once its commands are committed.
        record Decide<Q, A>(Decider<Q, A> decider) implements Work<Q, A> {}

        /// The Raft client handles the request, after `completed` has filled in fields from the image.
        record ForwardToQuorum<Q, A>(BiFunction<Q, ClusterImage, Q> completed) implements Work<Q, A> {}
    }

    @FunctionalInterface
    public interface Decider<Q, A> {
        Decision<A> decide(Q request, Context context);
    }

    /// The inputs of a decision. `newest` includes all earlier decisions, committed or not.
    public record Context(
            ClusterImage newest,
            ControllerSettings settings,
            ConfigCatalog catalog,
            MutationQuotas limits,
            Map<Integer, DiskReport> disks,
            LogEnds logs,
            long nowMs) {
        /// A context before any node has reported its disk.
        public Context(ClusterImage newest, ControllerSettings settings, ConfigCatalog catalog, MutationQuotas limits) {
            this(newest, settings, catalog, limits, Map.of(), new LogEnds(), System.currentTimeMillis());
        }
    }

    @FunctionalInterface
    public interface Response<A> {
        AbstractResponse of(A result, short version);
    }

    public enum RespondWhen {
        /// The controller has committed it. No client looks for the change in this node's image.
        COMMITTED,
        /// The receiving node's image has the change, and its listeners have seen it.
        PUBLISHED,
        /// In addition, the receiving node has opened, changed or deleted its replicas.
        REPLICAS_UPDATED
    }
}
