package io.chronik.simulator.client;

import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.ServerEnd;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.oracle.Oracle;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// A client's request to a node, with the callback for its response. The request is serialized, so that it carries
/// only the fields of its version.
public class ClientCall implements ClientRequest {
    /// By name; the one after names topics by id.
    static final short COMMIT_VERSION = 9;

    static final short FETCH_VERSION = 9;
    static final short FIND_VERSION = 6;

    private final AbstractRequest body;
    private final Cluster cluster;
    private final SimulatedNode.RunningNode node;
    private final ServerEnd connection;
    private final Consumer<AbstractResponse> answer;

    ClientCall(
            Cluster cluster,
            SimulatedNode.RunningNode node,
            ApiKeys api,
            short version,
            ApiMessage data,
            Consumer<AbstractResponse> answer) {
        this(
                cluster,
                node,
                new ServerEnd(node.process(), cluster.newConnectionId(), "PLAINTEXT"),
                parse(api, version, data),
                answer);
    }

    /// On a connection that outlasts it.
    protected ClientCall(
            Cluster cluster,
            SimulatedNode.RunningNode node,
            ServerEnd connection,
            AbstractRequest body,
            Consumer<AbstractResponse> answer) {
        this.cluster = cluster;
        this.body = body;
        this.node = node;
        this.connection = connection;
        this.answer = answer;
    }

    protected static AbstractRequest parse(ApiKeys api, short version, ApiMessage data) {
        return AbstractRequest.parseRequest(
                        api,
                        version,
                        new ByteBufferAccessor(
                                MessageUtil.toByteBufferAccessor(data, version).buffer()))
                .request;
    }

    @Override
    public RequestHeader header() {
        return new RequestHeader(body.apiKey(), body.version(), "client", 0);
    }

    @Override
    public AbstractRequest body() {
        return body;
    }

    @Override
    public ClientConnection connection() {
        return connection;
    }

    @Override
    public long receivedNs() {
        return 0;
    }

    @Override
    public int bytes() {
        return 0;
    }

    /// As an event of its own: who answers may be inside of a library that catches what is thrown.
    @Override
    public void reply(AbstractResponse response) {
        if (!node.clientApis().isOpen()) return;
        connection
                .process()
                .run(() -> cluster.time().afterUs(0, () -> {
                    Oracle.check(
                            !response.errorCounts().containsKey(Errors.UNKNOWN_SERVER_ERROR),
                            "G3: the coordinator fails to answer %s: %s",
                            body,
                            response);
                    answer.accept(response);
                }));
    }

    @Override
    public void replyNothing() {
        throw new UnsupportedOperationException("every request is answered");
    }

    @Override
    public void close(String reason) {
        cluster.trace("no response to %s: %s", body.apiKey(), reason); // The client times out.
    }
}
