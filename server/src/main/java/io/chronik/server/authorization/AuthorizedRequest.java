package io.chronik.server.authorization;

import io.chronik.server.api.ApiHandler;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.net.ForwardedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;

/// One request on its way through its row of the table to its handler. The steps take out of the request what is not
/// allowed, and note what that changes in the answer; the handler sees a request that asks for the rest.
///
/// @param <Q> the request's data
/// @param <A> the answer's data
public final class AuthorizedRequest<Q extends ApiMessage, A extends ApiMessage> extends ForwardedRequest {
    private final Q data;
    private final ClientPermissions permissions;
    private final TopicLookup topics;
    private final List<Consumer<A>> changes = new ArrayList<>(2);
    private final List<Runnable> takenOut = new ArrayList<>(1);
    private boolean answered;
    private boolean nothingLeft;

    @SuppressWarnings("unchecked") // The API decides the type of its data.
    AuthorizedRequest(ClientRequest request, ClientPermissions access, TopicLookup ground) {
        super(request);
        this.data = (Q) request.body().data();
        this.permissions = access;
        this.topics = ground;
    }

    public Q data() {
        return data;
    }

    public short version() {
        return header().apiVersion();
    }

    public ClientPermissions permissions() {
        return permissions;
    }

    public TopicLookup topics() {
        return topics;
    }

    /// `NONE` when `ask` is allowed, otherwise the error for the client.
    public Errors check(ResourcePermission ask) {
        return permissions.authorize(ask) ? Errors.NONE : ask.permission().deniedError();
    }

    /// Checks a topic that the request names by id in the versions where `name` is not on the wire.
    ///
    /// An unknown id is rejected here. It must not reach the handler, whose metadata can be newer: the handler
    /// would find a topic that nobody has authorized.
    public Errors checkTopic(Permission right, boolean byId, String name, Uuid id) {
        String resolved = byId ? topics.topicName(id) : name;
        return resolved == null ? Errors.UNKNOWN_TOPIC_ID : check(right.on(resolved));
    }

    boolean isAnswered() {
        return answered;
    }

    /// The whole request is refused; no further step is taken.
    public void reject(Errors error) {
        answered = true;
        request.fail(error.exception());
    }

    /// This is the answer to the whole request; no further step is taken.
    public void respond(AbstractResponse response) {
        answered = true;
        request.reply(response);
    }

    /// What the answer is to be changed by, once it is there; perhaps on another thread.
    public void editResponse(Consumer<A> change) {
        changes.add(change);
    }

    /// Something was taken out of the request, and `putBack` undoes it: an error is the answer to all that was asked.
    public void restoreOnFailure(Runnable putBack) {
        takenOut.add(putBack);
    }

    /// Nothing is left of the request that its handler should see.
    public void skipHandler() {
        nothingLeft = true;
    }

    void enter(ApiHandler handler) {
        if (answered) return;
        if (nothingLeft) reply(nothing());
        else handler.handle(changes.isEmpty() ? request : this);
    }

    /// An answer without any part.
    private AbstractResponse nothing() {
        ApiMessage data = ApiMessageType.fromApiKey(header().apiKey().id).newResponse();
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(data, version());
        return AbstractResponse.parseResponse(header().apiKey(), new ByteBufferAccessor(bytes.buffer()), version());
    }

    // ---- The request as its handler sees it ----

    @Override
    @SuppressWarnings("unchecked") // The API decides the type of its data.
    public void reply(AbstractResponse response) {
        changes.forEach(change -> change.accept((A) response.data()));
        request.reply(response);
    }

    /// A producer that waits for no answer learns of a refusal by the end of its connection.
    @Override
    public void replyNothing() {
        if (takenOut.isEmpty()) request.replyNothing();
        else request.close("produce with acks=0 is not authorized for all of its topics, or has an unknown topic id");
    }

    @Override
    public void fail(Throwable failure) {
        takenOut.forEach(Runnable::run);
        request.fail(failure);
    }
}
