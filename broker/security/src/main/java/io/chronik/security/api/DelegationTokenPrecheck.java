package io.chronik.security.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateDelegationTokenRequest;
import org.apache.kafka.common.requests.CreateDelegationTokenResponse;
import org.apache.kafka.common.requests.ExpireDelegationTokenResponse;
import org.apache.kafka.common.requests.RenewDelegationTokenResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Rejects delegation token requests before they reach the controller, unless the client has authenticated with
/// SASL or a certificate. A client that authenticated with a token is rejected too.
final class DelegationTokenPrecheck {
    private static final long NO_TIME = -1;

    private DelegationTokenPrecheck() {}

    static boolean allowed(ClientConnection connection) {
        KafkaPrincipal principal = connection.principal();
        return !principal.tokenAuthenticated()
                && connection.protocol() != SecurityProtocol.PLAINTEXT
                && !(connection.protocol() == SecurityProtocol.SSL && principal.equals(KafkaPrincipal.ANONYMOUS));
    }

    /// Returns `handlers` with this check in front of those that change tokens.
    static Map<ApiKeys, ApiHandler> before(Map<ApiKeys, ApiHandler> handlers) {
        Map<ApiKeys, ApiHandler> checked = new EnumMap<>(handlers);
        checked.computeIfPresent(ApiKeys.CREATE_DELEGATION_TOKEN, (_, handler) -> request -> create(request, handler));
        checked.computeIfPresent(
                ApiKeys.RENEW_DELEGATION_TOKEN,
                (_, handler) -> request -> pass(
                        request,
                        handler,
                        new RenewDelegationTokenResponse(new RenewDelegationTokenResponseData()
                                .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                                .setExpiryTimestampMs(NO_TIME))));
        checked.computeIfPresent(
                ApiKeys.EXPIRE_DELEGATION_TOKEN,
                (_, handler) -> request -> pass(
                        request,
                        handler,
                        new ExpireDelegationTokenResponse(new ExpireDelegationTokenResponseData()
                                .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                                .setExpiryTimestampMs(NO_TIME))));
        return checked;
    }

    private static void pass(ClientRequest request, ApiHandler handler, AbstractResponse rejection) {
        if (allowed(request.connection())) handler.handle(request);
        else request.reply(rejection);
    }

    private static void create(ClientRequest request, ApiHandler handler) {
        CreateDelegationTokenRequestData data = ((CreateDelegationTokenRequest) request.body()).data();
        KafkaPrincipal requester = request.connection().principal();
        String name = data.ownerPrincipalName();
        KafkaPrincipal owner =
                name == null || name.isEmpty() ? requester : new KafkaPrincipal(data.ownerPrincipalType(), name);
        if (allowed(request.connection())) handler.handle(request);
        else
            request.reply(CreateDelegationTokenResponse.prepareResponse(
                    request.header().apiVersion(), 0, Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, owner, requester));
    }
}
