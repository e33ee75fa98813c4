package io.chronik.console;

import static java.util.Objects.requireNonNullElse;

import io.chronik.server.Inside;
import io.chronik.server.http.AdminHttp.Content;
import io.chronik.server.http.Request;
import io.chronik.server.http.Site;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The console of a node. It costs nothing until somebody comes.
public final class Console implements Site {
    static final String SETTING = "chronik.console";

    private final Inside node;
    private @Nullable Api api;

    private Console(Inside node) {
        this.node = node;
    }

    /// Empty where it is turned off.
    public static Optional<Console> of(Inside node) {
        return node.config()
                .settings()
                .text(SETTING)
                .filter(mode -> !mode.equals("off"))
                .map(_ -> new Console(node));
    }

    @Override
    public Optional<Content> answer(Request request, boolean isSafeHost) {
        String path = requireNonNullElse(request.target().getRawPath(), "");
        if (path.startsWith("/v1/")) return api().answer(request, isSafeHost);
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) return Optional.empty();
        if (path.equals("/") && request.header("Accept").contains("text/html")) return Assets.find("index.html");
        return path.startsWith("/console/") ? Assets.find(path.substring("/console/".length())) : Optional.empty();
    }

    private synchronized Api api() {
        if (api == null) api = new Api(node);
        return api;
    }
}
