package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.DescribeAclsOptions;
import org.apache.kafka.clients.admin.DescribeClientQuotasOptions;
import org.apache.kafka.clients.admin.DescribeDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeUserScramCredentialsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/// Reads who may do what at a link's source, and who its clients are. Each method blocks, and throws [SourceProblem].
public record SourceSecurity(SourceConnection source) {
    /// Empty if the source has no authorizer, which says nothing about the ACLs that it had.
    public Optional<Collection<AclBinding>> acls() {
        var options = new DescribeAclsOptions().timeoutMs(TIMEOUT_MS);
        return ifSupported(
                source.admin().describeAcls(AclBindingFilter.ANY, options).values());
    }

    /// Empty if the source cannot describe quotas.
    public Optional<Map<ClientQuotaEntity, Map<String, Double>>> quotas() {
        var options = new DescribeClientQuotasOptions().timeoutMs(TIMEOUT_MS);
        return ifSupported(source.admin()
                .describeClientQuotas(ClientQuotaFilter.all(), options)
                .entities());
    }

    public List<String> scramUsers() {
        var options = new DescribeUserScramCredentialsOptions().timeoutMs(TIMEOUT_MS);
        var users = source.admin().describeUserScramCredentials(List.of(), options);
        return ifSupported(users.users()).orElse(List.of()).stream().sorted().toList();
    }

    /// The owners of delegation tokens. A source where tokens are disabled rejects the request.
    public List<String> tokenOwners() {
        var options = new DescribeDelegationTokenOptions().timeoutMs(TIMEOUT_MS);
        return ifSupported(source.admin().describeDelegationToken(options).delegationTokens())
                .orElse(List.of())
                .stream()
                .map(token -> token.tokenInfo().ownerAsString())
                .distinct()
                .sorted()
                .toList();
    }

    public List<String> transactionalIds() {
        var options = new ListTransactionsOptions().timeoutMs(TIMEOUT_MS);
        return ifSupported(source.admin().listTransactions(options).all()).orElse(List.of()).stream()
                .map(TransactionListing::transactionalId)
                .sorted()
                .toList();
    }

    private <T> Optional<T> ifSupported(Future<T> result) {
        try {
            return Optional.of(source.await(result));
        } catch (SourceProblem problem) {
            if (problem.kind() == SourceProblem.Kind.ABSENT) return Optional.empty();
            throw problem;
        }
    }
}
