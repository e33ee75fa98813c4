package io.chronik.console;

import io.chronik.admin.Json;
import io.chronik.server.http.HttpServer.Content;
import java.util.Map;

/// The responses of a node that serves no clients: it is starting, or has lost the metadata quorum. They need no
/// authentication, because they say no more than `/readyz`.
record NotReady(int nodeId, String reason) {
    private record Rejection(String error, String notReady) {}

    Content overview() {
        return Content.json(
                Json.line(Map.of("health", HealthSummary.atRisk("this node serves no clients: " + reason))) + "\n");
    }

    Content rejection() {
        Content json =
                Content.json(Json.line(new Rejection("node " + nodeId + " is not ready: " + reason, reason)) + "\n");
        return new Content(503, json.type(), false, Map.of(), json.body());
    }
}
