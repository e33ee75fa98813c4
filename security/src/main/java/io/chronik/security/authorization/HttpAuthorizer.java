package io.chronik.security.authorization;

import io.chronik.metadata.controller.Decision;
import io.chronik.server.authorization.Permission;
import io.chronik.server.http.auth.HttpCredentials;
import io.chronik.server.http.auth.MonitoringAuthorizer;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/// Authorizes the HTTP endpoints that describe the cluster. They require DESCRIBE on the cluster, either for a user
/// who sends a password, or for `User:ANONYMOUS` from the client's address.
record HttpAuthorizer(RequestAuthorizer authorizer, BiFunction<String, String, Optional<KafkaPrincipal>> passwords)
        implements MonitoringAuthorizer {
    private static final Permission DESCRIBE = Permission.ofCluster(AclOperation.DESCRIBE);

    /// Presents an HTTP request to the authorizer as a DescribeCluster request over plaintext.
    private record HttpRequestContext(KafkaPrincipal principal, InetAddress clientAddress)
            implements AuthorizableRequestContext {
        @Override
        public String listenerName() {
            return "HTTP";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public int requestType() {
            return ApiKeys.DESCRIBE_CLUSTER.id;
        }

        @Override
        public int requestVersion() {
            return 0;
        }

        @Override
        public String clientId() {
            return "";
        }

        @Override
        public int correlationId() {
            return 0;
        }
    }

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
