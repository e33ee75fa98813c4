package io.chronik.security.session;

import static io.chronik.http.AccessLevel.SAME_ORIGIN;

import io.chronik.base.Principals;
import io.chronik.host.lane.FairQueue;
import io.chronik.host.names.WebUrl;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.identity.SignOnReport;
import io.chronik.security.oidc.LoginFlows;
import io.chronik.security.oidc.LoginFlows.DeviceCode;
import io.chronik.security.oidc.LoginFlows.Pending;
import io.chronik.security.oidc.LoginFlows.Redirect;
import io.chronik.security.oidc.LoginFlows.SignedOn;
import io.chronik.security.sasl.InvalidTokenException;
import io.chronik.security.sasl.LoginIssuer;
import io.chronik.server.feature.ServingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;

/// Single sign-on: the steps of [LoginFlows], of which the last creates a login of the cluster. Below
/// `/check`, it only reports the result.
public final class SignOnRoutes {
    private static final String PATH = "/v1/session/sso";
    private static final long TURN_WAIT_MS = 10_000;
    private static final Parameter REDIRECT_URI = Parameter.text(
                    "redirectUri", "The page to which the provider returns.")
            .required();
    private static final Parameter VERIFIER =
            Parameter.text("verifier", "The `verifier` of the first step.").required();

    private static final Parameter CODE = Parameter.text("code", "The `code` of the redirect. Check its `state` first.")
            .required();
    private static final Parameter ISSUER = Parameter.text("iss", "The `iss` of the redirect, if it has one.");
    private static final Parameter DEVICE_CODE =
            Parameter.text("deviceCode", "The `deviceCode` of the first step.").required();
    private static final Parameter TOKEN = Parameter.of(
                    "token", Parameter.Type.LONG_TEXT, "An access token, or that of a login.")
            .required();

    private record SsoLogin(
            String id,
            String token,
            String user,
            List<String> groups,
            long expiresMs,
            Optional<String> logoutUrl,
            ClusterAccess cluster) {}

    /// @param login absent until the user has confirmed the code
    private record DevicePoll(boolean slowDown, Optional<SsoLogin> login) {}

    private record SignOnChecked(SignOnReport report) {}

    /// @param login absent until the user has confirmed the code
    private record CheckedDevicePoll(boolean slowDown, Optional<SignOnChecked> login) {}

    private interface Step<T> {
        T run(LoginFlows flows, Call call) throws IOException, InvalidTokenException;
    }

    private final Supplier<Optional<LoginFlows>> configured;
    private final Supplier<LoginIssuer> logins;
    private final Supplier<SignOnCheck> check;
    private final Supplier<ServingContext> node;
    /// Anybody can call these routes. This bounds the requests to the provider, and shares them among addresses.
    private final FairQueue turns = new FairQueue(16, 256);

    public SignOnRoutes(
            Supplier<Optional<LoginFlows>> configured,
            Supplier<LoginIssuer> logins,
            Supplier<SignOnCheck> check,
            Supplier<ServingContext> node) {
        this.configured = configured;
        this.logins = logins;
        this.check = check;
        this.node = node;
    }

    public List<Route> routes() {
        return List.of(
                Route.post(PATH + "/begin", SAME_ORIGIN, "Begins single sign-on, and returns the provider's page.")
                        .with(REDIRECT_URI)
                        .json(Redirect.class, inTurn((flows, call) -> flows.begin(redirectUri(call)))),
                Route.post(PATH + "/finish", SAME_ORIGIN, "Exchanges the provider's code for a login.")
                        // The `chronik login` of earlier releases passes on all parameters of the provider's redirect.
                        .strict(false)
                        .with(CODE, ISSUER, VERIFIER, REDIRECT_URI)
                        .json(SsoLogin.class, inTurn((flows, call) -> logIn(call, finish(flows, call)))),
                Route.post(PATH + "/device", SAME_ORIGIN, "Begins single sign-on with a device code.")
                        .json(DeviceCode.class, inTurn((flows, _) -> flows.beginOnDevice())),
                Route.post(PATH + "/device/poll", SAME_ORIGIN, "Returns a login once the device code is confirmed.")
                        .with(DEVICE_CODE, VERIFIER)
                        .echoing(DeviceCode.class)
                        .json(DevicePoll.class, inTurn(this::logInOnDevice)),
                Route.post(PATH + "/check/finish", SAME_ORIGIN, "Reports on the provider's code, and creates no login.")
                        .with(CODE, ISSUER, VERIFIER, REDIRECT_URI)
                        .json(SignOnChecked.class, inTurn(this::checkCode)),
                Route.post(PATH + "/check/device/poll", SAME_ORIGIN, "Reports on a device code, and creates no login.")
                        .with(DEVICE_CODE, VERIFIER)
                        .echoing(DeviceCode.class)
                        .json(CheckedDevicePoll.class, inTurn(this::checkDeviceCode)),
                Route.post(PATH + "/check/token", SAME_ORIGIN, "Reports the user, groups and ACLs of a token.")
                        .with(TOKEN)
                        .json(
                                SignOnChecked.class,
                                inTurn((_, call) -> checked(
                                        call,
                                        check.get().ofToken(call.parameters().text("token"))))));
    }

    private <T> Function<Call, T> inTurn(Step<T> step) {
        return call -> {
            LoginFlows flows = configured
                    .get()
                    .orElseThrow(() -> new HttpError(
                            404,
                            "this node has no single sign-on; set chronik.oidc.issuer and chronik.oidc.client.id"));
            Authenticator.requirePrivate(call.request());
            InetAddress from = call.request().client().address();
            FairQueue.Turn turn = turns.enter(from);
            try {
                if (turn.await(TURN_WAIT_MS)) return step.run(flows, call);
                throw new HttpError(429, "too many logins are waiting for the identity provider; try again");
            } catch (IOException e) {
                throw failed(502, from, e);
            } catch (InvalidTokenException e) {
                throw failed(403, from, e);
            } finally {
                turns.leave(turn);
            }
        };
    }

    private HttpError failed(int status, InetAddress from, Exception cause) {
        String reason = String.valueOf(cause.getMessage());
        logins.get().onFailure("", from, reason);
        return new HttpError(status, reason);
    }

    private SignedOn finish(LoginFlows flows, Call call) throws IOException, InvalidTokenException {
        JsonObject sent = call.parameters();
        return flows.finish(sent.text("code"), sent.find("iss"), sent.text("verifier"), redirectUri(call), nowMs());
    }

    private LoginFlows.Outcome poll(LoginFlows flows, Call call) throws IOException, InvalidTokenException {
        JsonObject sent = call.parameters();
        return flows.poll(sent.text("deviceCode"), sent.text("verifier"), nowMs());
    }

    private DevicePoll logInOnDevice(LoginFlows flows, Call call) throws IOException, InvalidTokenException {
        return switch (poll(flows, call)) {
            case Pending(boolean mustSlowDown) -> new DevicePoll(mustSlowDown, Optional.empty());
            case SignedOn done -> new DevicePoll(false, Optional.of(logIn(call, done)));
        };
    }

    private SignOnChecked checkCode(LoginFlows flows, Call call) throws IOException {
        try {
            SignedOn done = finish(flows, call);
            return checked(call, check.get().ofLogin(done));
        } catch (InvalidTokenException e) {
            return checked(call, SignOnCheck.ofFailedLogin(e));
        }
    }

    private CheckedDevicePoll checkDeviceCode(LoginFlows flows, Call call) throws IOException {
        try {
            return switch (poll(flows, call)) {
                case Pending(boolean mustSlowDown) -> new CheckedDevicePoll(mustSlowDown, Optional.empty());
                case SignedOn done ->
                    new CheckedDevicePoll(
                            false, Optional.of(checked(call, check.get().ofLogin(done))));
            };
        } catch (InvalidTokenException e) {
            return new CheckedDevicePoll(false, Optional.of(checked(call, SignOnCheck.ofFailedLogin(e))));
        }
    }

    /// A rejection goes to the audit log, like that of any other attempt.
    private SignOnChecked checked(Call call, SignOnReport report) {
        if (report.identity().isEmpty())
            logins.get()
                    .onFailure(
                            "",
                            call.request().client().address(),
                            report.problems().getFirst());
        return new SignOnChecked(report);
    }

    private SsoLogin logIn(Call call, SignedOn done) {
        try {
            LoginIssuer.Issued login =
                    logins.get().logIn(done.user(), call.request().client().address());
            return new SsoLogin(
                    login.id(),
                    login.secret(),
                    done.user().getName(),
                    List.copyOf(Principals.groups(done.user())),
                    login.expiresMs(),
                    done.logoutUrl(),
                    ClusterAccess.of(node.get(), call.request().client()));
        } catch (ApiException e) {
            throw new HttpError(e instanceof RetriableException ? 503 : 403, String.valueOf(e.getMessage()));
        }
    }

    /// The provider decides which ones it accepts.
    private static String redirectUri(Call call) {
        String uri = call.parameters().text("redirectUri");
        if (WebUrl.parse(uri).filter(WebUrl::isPrivate).isPresent()) return uri;
        throw new HttpError(400, "the redirect URI " + uri + " must use https://, or http:// with a loopback address");
    }

    private long nowMs() {
        return node.get().node().clock().nowMs();
    }
}
