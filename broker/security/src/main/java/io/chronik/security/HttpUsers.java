package io.chronik.security;

import io.chronik.http.auth.UserDirectory;
import io.chronik.http.auth.UserDirectory.User;
import io.chronik.metadata.ClusterImage;
import io.chronik.security.authorization.RequestAuthorizer;
import io.chronik.security.sasl.NodeAuthenticator;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Lets HTTP clients authenticate as the cluster's SCRAM users and as the PLAIN users of the client listeners.
record HttpUsers(NodeAuthenticator authenticator, RequestAuthorizer authorizer, Supplier<ClusterImage> image)
        implements UserDirectory {
    @Override
    public boolean isAuthorizationEnabled() {
        return authorizer.isEnabled();
    }

    @Override
    public Optional<KafkaPrincipal> authenticateClient(String name, String password) {
        return authenticator.verifyClient(name, password);
    }

    @Override
    public Optional<KafkaPrincipal> authenticateBearer(String token) {
        return authenticator.verifyBearerToken(token);
    }

    @Override
    public boolean hasUsers() {
        return !image.get().security().credentials().isEmpty();
    }

    @Override
    public Optional<User> authenticate(String name, String password) {
        return authenticator.signIn(name, password).map(user -> new User(user.principal(), user.isValid()));
    }
}
