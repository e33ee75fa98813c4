package io.chronik.registry.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.api.authorization.Caller;
import io.chronik.http.HttpApi;
import io.chronik.http.ResponseBuffers;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.auth.CrossSiteCheck;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.registry.api.Routes;
import io.chronik.registry.service.RegistryService;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Serves the registry on one HTTP port. Every error has the body `{"error_code":...,"message":"..."}`. Thread-safe.
public record RegistryHttpApi(Supplier<Optional<Started>> node, ResponseBuffers buffers) implements HttpApi {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");
    /// A longer response waits for its client in the node's bounded buffers.
    private static final int UNBUFFERED_CHARS = 32 << 10;

    /// What exists once the node has started.
    public record Started(RegistryService service, Authenticator authenticator) {}

    @Override
    public Response respond(Request request, boolean isSafeHost) {
        try {
            // Programs may use any host name. Only a browser can be led to this port by another web site.
            if (isFromBrowser(request)) {
                CrossSiteCheck.requireSameOrigin(request, isSafeHost);
            }
            return serve(request, node.get().orElseThrow(() -> new HttpError(503, "this node is still starting")));
        } catch (HttpError error) {
            return reject(error, request.path());
        }
    }

    private Response serve(Request request, Started started) {
        Caller caller = Caller.ofHttp(
                started.authenticator.authenticate(request).principal(),
                request.client().address());
        boolean isAnonymous = caller.principal().equals(KafkaPrincipal.ANONYMOUS);
        RegistryRequest decoded = RequestDecoding.decode(request);
        // Otherwise a client that has forgotten its credentials would see an empty registry.
        if (isAnonymous && !started.service.hasAnyAccess(caller)) {
            throw Authenticator.credentialsRequired(request);
        }
        RegistryResponse response = started.service.handle(decoded, caller);
        if (isAnonymous && response.status() == 403) {
            throw Authenticator.credentialsRequired(request);
        }
        Map<String, String> headers = response.status() == 405 ? Map.of("Allow", allowedMethods(decoded)) : Map.of();
        return toHttp(response, MediaTypes.forResponse(request.header("Accept")), headers);
    }

    @Override
    public Response reject(HttpError error, String path) {
        // The advice after the semicolon of status 413 is about records.
        String message = error.status() == 413
                ? String.valueOf(error.getMessage()).split(";", 2)[0]
                : String.valueOf(error.getMessage());
        return toHttp(
                RegistryResponse.error(error.status(), message),
                MediaTypes.V1,
                error.toText().headers());
    }

    private Response toHttp(RegistryResponse response, String type, Map<String, String> headers) {
        Response.Body body = out -> out.write(response.body().getBytes(UTF_8));
        return new Response(
                response.status(),
                type,
                false,
                headers,
                response.body().length() > UNBUFFERED_CHARS ? buffers.store(body) : body);
    }

    /// A browser sends `Origin` with every request that can change something. PowerShell poses as Mozilla too.
    private static boolean isFromBrowser(Request request) {
        String agent = request.header("User-Agent");
        return request.headers().contains("Origin")
                || request.headers().contains("Sec-Fetch-Site")
                || (agent.startsWith("Mozilla/") && !agent.contains("PowerShell"));
    }

    private static String allowedMethods(RegistryRequest request) {
        return METHODS.stream()
                .filter(method -> Routes.match(new RegistryRequest(method, request.path(), Map.of(), ""))
                        .isPresent())
                .collect(Collectors.joining(", "));
    }
}
