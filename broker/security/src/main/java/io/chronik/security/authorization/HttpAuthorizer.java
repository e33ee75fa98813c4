package io.chronik.security.authorization;

import io.chronik.api.authorization.Permission;
import io.chronik.http.auth.HttpCredentials;
import io.chronik.http.auth.MonitoringAuthorizer;
import io.chronik.metadata.controller.Decision;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Authorizes the HTTP endpoints that describe the cluster. They require DESCRIBE on the cluster, either for a user
/// who sends a password, or for `User:ANONYMOUS` from the client's address.
record HttpAuthorizer(RequestAuthorizer authorizer, BiFunction<String, String, Optional<KafkaPrincipal>> passwords)
        implements MonitoringAuthorizer {
    private static final Permission DESCRIBE = Permission.ofCluster(AclOperation.DESCRIBE);

    @Override
    public Decision authorize(String path, HttpCredentials visitor) {
        if (!authorizer.isEnabled()) return Decision.ALLOWED;
        KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
        HttpCredentials.Login login = visitor.login();
        if (login != null) {
            if (!visitor.isPrivate()) return Decision.INSECURE_CONNECTION;
            Optional<KafkaPrincipal> known = passwords.apply(login.user(), login.password());
            if (known.isEmpty()) {
                KafkaPrincipal claimed = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, login.user());
                authorizer.logDenial(
                        path, claimed, visitor.from(), DESCRIBE.onCluster(), () -> "unknown user or wrong password");
                return Decision.UNAUTHENTICATED;
            }
            principal = known.get();
        }
        if (authorizer.authorize(DESCRIBE.onCluster(), new HttpRequestContext(principal, visitor.from()), path))
            return Decision.ALLOWED;
        return login == null ? Decision.UNAUTHENTICATED : Decision.DENIED;
    }
}
