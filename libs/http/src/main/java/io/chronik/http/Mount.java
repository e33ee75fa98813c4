package io.chronik.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Another product's HTTP API, which brings its own routing, authentication and error format. The suppliers are
/// called for each request, so they can build the API on first use.
///
/// @param pathPrefixes the API owns everything at and below these paths of the HTTP port
/// @param isMeantFor whether the API gets a request that matches no route of the HTTP port
/// @param onOwnPort serves the port that `chronik.registry.listener` names
public record Mount(
        List<String> pathPrefixes,
        Predicate<Request> isMeantFor,
        Supplier<HttpApi> onHttpPort,
        Supplier<HttpApi> onOwnPort) {

    boolean owns(String path) {
        return pathPrefixes.stream().anyMatch(prefix -> (path + "/").startsWith(prefix + "/"));
    }

    /// The API of the own port, without building it.
    public HttpApi ownPort() {
        return new HttpApi() {
            @Override
            public Response respond(Request request, boolean isSafeHost) {
                return onOwnPort.get().respond(request, isSafeHost);
            }

            @Override
            public Response reject(HttpError error, String path) {
                return onOwnPort.get().reject(error, path);
            }
        };
    }
}
