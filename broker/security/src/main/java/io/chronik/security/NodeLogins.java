package io.chronik.security;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.base.Principals;
import io.chronik.metadata.controller.security.AccountChanges;
import io.chronik.metadata.security.Login;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.security.authorization.RequestAuthorizer;
import io.chronik.security.identity.LoginSecret;
import io.chronik.security.identity.LoginStore;
import io.chronik.security.sasl.CredentialStore;
import io.chronik.security.sasl.InvalidTokenException;
import io.chronik.security.sasl.LoginIssuer;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.server.feature.NodeContext;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Begins and ends logins, and writes that to the audit log. Thread-safe; blocks.
record NodeLogins(
        NodeContext node,
        Supplier<LoginStore> store,
        CredentialStore credentials,
        NodeAuthenticator authenticator,
        RequestAuthorizer authorizer)
        implements LoginIssuer {
    private static final String LIFETIME = "chronik.login.lifetime.ms";

    @Override
    public Issued logIn(KafkaPrincipal user, InetAddress from) {
        credentials.whyNoProviderUsers().ifPresent(reason -> {
            throw new UnsupportedVersionException(reason);
        });
        return issue(user, Login.Method.SSO, "", from);
    }

    /// Empty if the password is wrong.
    Optional<Issued> logIn(String name, String password, InetAddress from) {
        // Read first, so that the old password cannot get a login that goes with the new one.
        String passwords = authenticator.passwordsOf(name);
        return authenticator
                .verifyPassword(name, password)
                .map(user -> issue(user.principal(), Login.Method.PASSWORD, passwords, from));
    }

    private Issued issue(KafkaPrincipal user, Login.Method method, String passwords, InetAddress from) {
        long nowMs = node.clock().nowMs();
        if (credentials.revocation(user.getName()).rejectsToken(nowMs))
            throw new ClusterAuthorizationException(AccountChanges.revoked(user.getName()));
        LoginSecret secret = LoginSecret.generate();
        Login login = new Login(
                secret.id(),
                user,
                method,
                from.getHostAddress(),
                nowMs,
                nowMs + node.config().settings().number(LIFETIME),
                secret.digest(passwords),
                method == Login.Method.SSO ? authenticator.scramKeysOf(secret.text()) : Map.of());
        store.get().add(login);
        AdminChange change = AdminChange.of("logged in", Errors.NONE.code())
                .with("login", login.id())
                .with("method", method.name().toLowerCase(Locale.ROOT))
                .with("expires", Instant.ofEpochMilli(login.expiresMs()))
                .with("groups", Principals.groups(user));
        authorizer.audit(Caller.ofHttp(user, from), change).join();
        return new Issued(login.id(), secret.text(), user, login.expiresMs());
    }

    void logOut(LoginSecret secret, InetAddress from) {
        if (store.get().get(secret.id()).isEmpty() && !store.get().catchUp())
            throw new TimeoutException("this node cannot reach the controller; log out on another node");
        KafkaPrincipal user;
        try {
            user = authenticator.verifyToken(secret.text()).principal();
        } catch (InvalidTokenException alreadyEnded) {
            return;
        }
        store.get().revoke(new IdentityRequest.RevokeLogins(List.of(secret.id()), Optional.empty()));
        authorizer
                .audit(
                        Caller.ofHttp(user, from),
                        AdminChange.of("logged out", Errors.NONE.code()).with("login", secret.id()))
                .join();
    }

    @Override
    public void onFailure(String user, InetAddress from, String reason) {
        authorizer.auditAuthentication(Caller.ofHttp(KafkaPrincipal.ANONYMOUS, from), user, "OIDC", reason);
    }
}
