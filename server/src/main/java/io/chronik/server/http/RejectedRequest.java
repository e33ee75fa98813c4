package io.chronik.server.http;

import io.chronik.server.http.HttpServer.Content;

/// A request that never reaches a page, because it is malformed or exceeds a limit.
final class RejectedRequest extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    RejectedRequest(int status, String reason) {
        super(reason, null, false, false);
        this.status = status;
    }

    Content content(String target) {
        Content content = Content.error(target, status, String.valueOf(getMessage()));
        return status == 415 ? content.with("Accept-encoding", "identity") : content;
    }
}
