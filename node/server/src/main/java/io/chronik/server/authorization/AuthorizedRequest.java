package io.chronik.server.authorization;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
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

/// A request on its way through the [checks][PermissionCheck] of its API. The checks remove what is denied from the
/// request, in place, and register edits for the response. The handler sees only the rest.
///
/// @param <Q> the request's data
/// @param <A> the response's data
public final class AuthorizedRequest<Q extends ApiMessage, A extends ApiMessage> extends DelegatingRequest {
    private final Q data;
    private final ClientPermissions permissions;
    private final TopicLookup topics;
    private final List<Consumer<A>> responseEdits = new ArrayList<>(2);
    private final List<Runnable> restores = new ArrayList<>(1);
    private boolean completed;
    private boolean skipsHandler;

    @SuppressWarnings("unchecked") // The API decides the type of its data.
    AuthorizedRequest(ClientRequest request, ClientPermissions permissions, TopicLookup topics) {
        super(request);
        this.data = (Q) request.body().data();
        this.permissions = permissions;
        this.topics = topics;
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

    /// `NONE` if the operation is allowed, otherwise the error for the client.
    public Errors check(ResourcePermission requested) {
        return permissions.authorize(requested)
                ? Errors.NONE
                : requested.permission().deniedError();
    }

    /// Checks a topic that the request names by id in the versions where `name` is not on the wire.
    ///
    /// An unknown id is rejected here. It must not reach the handler, whose metadata can be newer: the handler
    /// would find a topic that nobody has authorized.
    public Errors checkTopic(Permission permission, boolean byId, String name, Uuid id) {
        String resolved = byId ? topics.topicName(id) : name;
        return resolved == null ? Errors.UNKNOWN_TOPIC_ID : check(permission.on(resolved));
    }

    boolean isCompleted() {
        return completed;
    }

    /// Fails the whole request. No further check runs.
    public void reject(Errors error) {
        completed = true;
        request.fail(error.exception());
    }

    /// Completes the request with `response`. No further check runs.
    public void respond(AbstractResponse response) {
        completed = true;
        request.reply(response);
    }

    /// Registers an edit of the handler's response. It can run on another thread.
    public void editResponse(Consumer<A> edit) {
        responseEdits.add(edit);
    }

    /// Registers how to put back a part that was removed. If the request fails as a whole, the error response must
    /// cover everything that the client asked for.
    public void restoreOnFailure(Runnable restore) {
        restores.add(restore);
    }

    /// Responds without calling the handler, because no part of the request remains.
    public void skipHandler() {
        skipsHandler = true;
    }

    void dispatch(ApiHandler handler) {
        if (skipsHandler) reply(emptyResponse());
        else handler.handle(responseEdits.isEmpty() ? request : this);
    }

    /// A response without any parts.
    private AbstractResponse emptyResponse() {
        ApiMessage data = ApiMessageType.fromApiKey(header().apiKey().id).newResponse();
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(data, version());
        return AbstractResponse.parseResponse(header().apiKey(), new ByteBufferAccessor(bytes.buffer()), version());
    }

    // ---- The request as its handler sees it ----

    @Override
    @SuppressWarnings("unchecked") // The API decides the type of its data.
    public void reply(AbstractResponse response) {
        responseEdits.forEach(edit -> edit.accept((A) response.data()));
        request.reply(response);
    }

    /// A producer with acks=0 gets no response, so a closed connection is the only way to tell it of a denial.
    @Override
    public void replyNothing() {
        if (restores.isEmpty()) request.replyNothing();
        else request.close("produce with acks=0 is not authorized for all of its topics, or has an unknown topic id");
    }

    @Override
    public void fail(Throwable failure) {
        restores.forEach(Runnable::run);
        request.fail(failure);
    }
}
