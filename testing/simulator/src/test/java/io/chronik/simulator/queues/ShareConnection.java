package io.chronik.simulator.queues;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.api.request.ApiHandler;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.ServerEnd;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.ClientCall;
import io.chronik.simulator.queues.model.Exchange;
import io.chronik.simulator.queues.model.ObservedProcess;
import io.chronik.simulator.queues.model.QueueOracle;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/// A node's end of a share consumer's connection. It shows the oracle all that passes, including the responses that
/// the consumer never gets.
final class ShareConnection {
    private final Cluster cluster;
    private final QueueOracle oracle;
    private final SharedQuota quota;
    private final SimulatedNode.RunningNode node;
    private final ObservedProcess observed;
    private final ApiHandler handler;
    private final String member;
    private final ServerEnd end;
    private final Runnable reset;

    /// `reset` tells the consumer that the node has closed the connection.
    ShareConnection(
            SimulatedQueue queue,
            SimulatedNode.RunningNode node,
            ObservedProcess observed,
            ApiHandler handler,
            String member,
            Runnable reset) {
        this.cluster = queue.cluster();
        this.oracle = queue.oracle();
        this.quota = queue.quota();
        this.node = node;
        this.observed = observed;
        this.handler = handler;
        this.member = member;
        this.end = new ServerEnd(node.process(), cluster.newConnectionId(), "PLAINTEXT");
        this.reset = reset;
    }

    boolean isClosed() {
        return end.isClosed();
    }

    void serve(ApiMessage data, short version, Exchange.Request meaning, Consumer<ShareReply> respond) {
        if (!node.clientApis().isOpen()) closeByNode();
        if (end.isClosed()) return;
        cluster.trace("%s gets on connection %d: %s", observed, end.id(), meaning);
        handler.handle(new Call(data, version, oracle.onArrived(observed, end.id(), meaning), meaning, respond));
    }

    void closeByPeer() {
        node.process().run(() -> close(true));
    }

    /// On its process.
    void closeByNode() {
        close(false);
        reset.run();
    }

    private void close(boolean byPeer) {
        if (end.isClosed()) return;
        cluster.trace("%s: connection %d of %s is closed, by the peer: %s", observed, end.id(), member, byPeer);
        oracle.onDisconnected(observed, member, end.id(), !byPeer);
        end.close(byPeer);
    }

    private final class Call extends ClientCall {
        private final Exchange exchange;
        private final Exchange.Request meaning;
        private final Consumer<ShareReply> respond;
        private boolean replied;
        private boolean sent;

        Call(
                ApiMessage data,
                short version,
                Exchange exchange,
                Exchange.Request meaning,
                Consumer<ShareReply> respond) {
            super(cluster, node, end, parse(ApiKeys.forId(data.apiKey()), version, data), _ -> {});
            this.exchange = exchange;
            this.meaning = meaning;
            this.respond = respond;
        }

        @Override
        public long throttleMs() {
            return quota.throttleMs();
        }

        @Override
        public boolean isSent() {
            return sent;
        }

        @Override
        public void reply(AbstractResponse response) {
            cluster.time().failOn(() -> {
                check(!replied, "%s gets a second response", exchange);
                replied = true;
                sent = !end.isClosed();
                ShareReply reply = ShareReply.of(response, cluster.topics());
                cluster.trace("%s responds on connection %d to %s: %s", observed, end.id(), member, reply);
                observe(reply);
                if (sent) respond.accept(reply);
            });
        }

        private void observe(ShareReply reply) {
            checkError(reply.error());
            check(reply.acquiredCount() <= meaning.recordLimit(), "Q6: %s acquires too much: %s", exchange, reply);
            if (reply.acquiredCount() > 0) quota.onAcquired(exchange);
            oracle.onResponse(exchange, !sent && reply.acquiredCount() > 0);
            for (ShareReply.Part part : reply.parts()) {
                checkError(part.error());
                checkError(part.ackError());
                oracle.onAcknowledged(
                        exchange, part.partition(), reply.error() == Errors.NONE && part.ackError() == Errors.NONE);
            }
            for (ShareReply.Part part : reply.parts()) {
                if (part.isRedriven())
                    oracle.redrives().onAcquired(exchange, part.partition(), part.counts(), part.contents());
                else if (!part.counts().isEmpty())
                    oracle.onAcquired(exchange, part.partition(), part.counts(), part.contents());
            }
        }

        /// As in Kafka, a share partition without state is an unknown error too.
        private void checkError(Errors error) {
            check(
                    error != Errors.UNKNOWN_SERVER_ERROR || observed.hasFoundNoState(),
                    "G3: the node fails to serve %s",
                    exchange);
        }
    }
}
