package io.chronik.security.session;

import static io.chronik.http.AccessLevel.SAME_ORIGIN;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.sasl.OidcConfig;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.Router;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.auth.HttpCredentials.Login;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.server.feature.ServingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// Logging in and out. A token is valid for the routes of all features.
public record SessionRoutes(Router router, Supplier<ServingContext> node) {
    /// @param login "required"; "offered" if authorization is enabled and anonymous access is allowed; or "none"
    /// @param sso whether single sign-on is configured
    private record SessionState(
            @Nullable String user,
            String login,
            boolean sso,
            boolean readOnly,
            String cluster,
            int node,
            Optional<CommandTarget> commands) {}

    private record SessionToken(String token) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/session", SAME_ORIGIN, "Returns the current user and whether a login is required.")
                        .json(SessionState.class, this::state),
                Route.post("/v1/session", SAME_ORIGIN, "Logs in and returns a session token.")
                        .with(
                                Parameter.text("user", "The user name.").required(),
                                Parameter.text("password", "The password.").required())
                        .json(SessionToken.class, this::logIn),
                Route.delete("/v1/session", SAME_ORIGIN, "Ends the session.")
                        .dryRun(_ -> List.of("end the session that this request names, if any"))
                        .action(call -> router.authenticator().logOut(call.request())));
    }

    private SessionState state(Call call) {
        Authenticator authenticator = router.authenticator();
        String user =
                authenticator.user(call.request()).map(KafkaPrincipal::getName).orElse(null);
        String optionalLogin = authenticator.isAuthorizationEnabled() ? "offered" : "none";
        NodeConfig config = node.get().config();
        ClusterImage image = node.get().image();
        return new SessionState(
                user,
                authenticator.isLoginRequired(call.request()) ? "required" : optionalLogin,
                OidcConfig.isEnabled(config.settings()),
                config.settings().text("chronik.console").orElse("").equals("read-only"),
                node.get().cluster().metadata().clusterId(),
                config.nodeId(),
                CommandTarget.of(
                        config.listeners(),
                        image.node(config.nodeId()).map(NodeImage::endpoints).orElse(List.of()),
                        SecurityMode.of(image.configOf(ClusterImage.ALL_NODES)),
                        call.request().client(),
                        user));
    }

    private SessionToken logIn(Call call) {
        Login login =
                new Login(call.parameters().text("user"), call.parameters().text("password"));
        return new SessionToken(router.authenticator().logIn(call.request(), login));
    }
}
