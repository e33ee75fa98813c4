package io.chronik.server.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.server.quota.MutationQuotas;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/// Something that the controller is asked for, whichever node the question comes to: a row of [ControllerRequests].
///
/// @param work how the controller comes to an answer
/// @param response the answer as the protocol has it in one version
/// @param answered what must be true on the node that was asked before it answers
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
                api, new Work.Decide<>(decider), (answer, _) -> response.apply(answer), answered, timeoutMs);
    }

    /// Of requests that name no time.
    static int defaultTimeoutMs(ApiMessage request) {
        return TIMEOUT_MS;
    }

    public sealed interface Work<Q, A> {
        /// The answer is given when the commands are committed.
        record Decide<Q, A>(Decider<Q, A> decider) implements Work<Q, A> {}

        /// The metadata quorum answers, after the request was completed with what the image knows.
        record ForwardToQuorum<Q, A>(BiFunction<Q, ClusterImage, Q> completed) implements Work<Q, A> {}
    }

    @FunctionalInterface
    public interface Decider<Q, A> {
        Decision<A> decide(Q request, Context grounds);
    }

    /// What a decision rests on; `newest` has all decisions before it.
    public record Context(
            ClusterImage newest, ControllerSettings settings, ConfigCatalog catalog, MutationQuotas limits) {}

    @FunctionalInterface
    public interface Response<A> {
        AbstractResponse of(A answer, short version);
    }

    public enum RespondWhen {
        /// Nothing: nobody looks for it in the image.
        COMMITTED,
        /// Its image has the change, and those who follow the image know.
        PUBLISHED,
        /// Besides, it has opened, changed or deleted its replicas.
        REPLICAS_UPDATED
    }
}
