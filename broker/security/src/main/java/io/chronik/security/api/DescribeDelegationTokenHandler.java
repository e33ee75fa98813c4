package io.chronik.security.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.TokenSecret;
import io.chronik.net.ClientRequest;
import io.chronik.quorum.controller.MetadataService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeDelegationTokenRequest;
import org.apache.kafka.common.requests.DescribeDelegationTokenResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// DescribeDelegationToken: returns the tokens of the requested owners with their HMACs. [SecurityAuthorization]
/// then removes those that the client may not see.
final class DescribeDelegationTokenHandler implements ApiHandler {
    private static final short VERSION_WITH_REQUESTER = 3;

    private final MetadataService metadata;
    private final Optional<TokenSecret> key;

    DescribeDelegationTokenHandler(MetadataService metadata, Map<String, String> settings) {
        this.metadata = metadata;
        this.key = TokenSecret.of(settings);
    }

    @Override
    public void handle(ClientRequest request) {
        DescribeDelegationTokenResponseData response = new DescribeDelegationTokenResponseData();
        if (!DelegationTokenPrecheck.allowed(request.connection())) {
            response.setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code());
        } else if (key.isEmpty()) {
            response.setErrorCode(Errors.DELEGATION_TOKEN_AUTH_DISABLED.code());
        } else {
            var filter = ((DescribeDelegationTokenRequest) request.body()).data();
            for (DelegationToken token :
                    new TreeMap<>(metadata.image().security().tokens()).values()) {
                if (isWanted(token, filter)) {
                    response.tokens()
                            .add(described(token, key.get(), request.header().apiVersion()));
                }
            }
        }
        request.reply(new DescribeDelegationTokenResponse(response));
    }

    /// A request without owners matches all tokens.
    private static boolean isWanted(DelegationToken token, DescribeDelegationTokenRequestData filter) {
        return filter.owners() == null
                || filter.owners().stream()
                        .anyMatch(owner ->
                                token.concerns(new KafkaPrincipal(owner.principalType(), owner.principalName())));
    }

    private static DescribedDelegationToken described(DelegationToken token, TokenSecret key, short version) {
        DescribedDelegationToken described = new DescribedDelegationToken()
                .setTokenId(token.id())
                .setPrincipalType(token.owner().getPrincipalType())
                .setPrincipalName(token.owner().getName())
                .setIssueTimestamp(token.issued())
                .setExpiryTimestamp(token.expires())
                .setMaxTimestamp(token.ends())
                .setHmac(key.passwordOf(token.id()))
                .setRenewers(renewers(token));
        if (version < VERSION_WITH_REQUESTER) return described;
        return described
                .setTokenRequesterPrincipalType(token.requester().getPrincipalType())
                .setTokenRequesterPrincipalName(token.requester().getName());
    }

    private static List<DescribedDelegationTokenRenewer> renewers(DelegationToken token) {
        return token.renewers().stream()
                .map(renewer -> new DescribedDelegationTokenRenewer()
                        .setPrincipalType(renewer.getPrincipalType())
                        .setPrincipalName(renewer.getName()))
                .toList();
    }
}
