package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;

import io.chronik.metadata.codec.MalformedCommand;
import io.chronik.metadata.controller.links.SourceAccess;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.security.Revocation;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    /// @param unread why a part that was asked for is missing, unless the source does not have it
    /// @param mayHaveMoreAcls whether the ACLs are unread for a reason that can pass, unlike a missing permission
    public record Reading(SourceAccess access, Map<Link.Synced, String> unread, boolean mayHaveMoreAcls) {
        public List<String> problems() {
            return unread.entrySet().stream()
                    .map(part -> (part.getKey() == Link.Synced.ACLS ? "ACLs" : "Quotas") + " are not copied: "
                            + part.getValue())
                    .toList();
        }
    }

    /// @param clusterId of this cluster
    /// @param link says which parts are wanted
    public Reading access(String clusterId, Link link) {
        Map<Link.Synced, String> unread = new EnumMap<>(Link.Synced.class);
        Set<Link.Synced> parts = EnumSet.noneOf(Link.Synced.class);
        List<AccessEntry> entries = new ArrayList<>();
        Map<String, Revocation> revocations = new HashMap<>();
        Optional<SourceAccess> whole = Optional.empty();
        boolean mayHaveMoreAcls = false;
        if (link.synced().contains(Link.Synced.ACLS)) {
            try {
                whole = withOrigins(clusterId);
                if (whole.isEmpty() && readAcls(entries, revocations)) parts.add(Link.Synced.ACLS);
            } catch (SourceProblem problem) {
                unread.put(Link.Synced.ACLS, problem.text());
                mayHaveMoreAcls =
                        problem.kind() == SourceProblem.Kind.TIMEOUT || problem.kind() == SourceProblem.Kind.OTHER;
            }
        }
        boolean hasQuotas = whole.filter(access -> access.parts().contains(Link.Synced.QUOTAS))
                .isPresent();
        if (link.synced().contains(Link.Synced.QUOTAS) && !hasQuotas) {
            try {
                quotas().ifPresent(quotas -> {
                    entries.addAll(AccessEntry.ofQuotas(quotas));
                    parts.add(Link.Synced.QUOTAS);
                });
            } catch (SourceProblem problem) {
                unread.put(Link.Synced.QUOTAS, problem.text());
            }
        }
        entries.removeIf(entry -> !parts.contains(entry.part()));
        return new Reading(
                whole.orElseGet(() -> SourceAccess.ofOwn(link.source().clusterId(), parts, entries, revocations)),
                unread,
                mayHaveMoreAcls);
    }

    /// Empty for Kafka, and for earlier releases.
    private Optional<SourceAccess> withOrigins(String clusterId) {
        try {
            return source.ask(AccessService.EXTENSION, new AccessService.DescribeAccess(clusterId))
                    .map(AccessService.Access::decode);
        } catch (MalformedCommand unknown) {
            throw new SourceProblem(
                    SourceProblem.Kind.OTHER,
                    "the source runs a later release (" + unknown.getMessage() + "); upgrade this cluster");
        }
    }

    private boolean readAcls(List<AccessEntry> entries, Map<String, Revocation> revocations) {
        Optional<Collection<AclBinding>> acls = acls();
        if (acls.isEmpty()) return false;
        acls.get().forEach(acl -> entries.add(new AccessEntry.Acl(acl)));
        var response = source.ask(IdentityRequest.extension(), new IdentityRequest.DescribeDirectory());
        if (response.orElse(null) instanceof IdentityResponse.Directory directory) {
            entries.addAll(AccessEntry.ofGroups(directory.groups()));
            directory.revokedUsers().forEach((user, timeMs) -> {
                entries.add(new AccessEntry.Block(user));
                revocations.put(user, new Revocation(true, timeMs, timeMs, 0));
            });
        }
        return true;
    }

    /// Empty if the source has no authorizer, which says nothing about the ACLs that it had.
    private Optional<Collection<AclBinding>> acls() {
        var options = new DescribeAclsOptions().timeoutMs(TIMEOUT_MS);
        return source.ifSupported(
                source.admin().describeAcls(AclBindingFilter.ANY, options).values());
    }

    /// Empty if the source cannot describe quotas.
    private Optional<Map<ClientQuotaEntity, Map<String, Double>>> quotas() {
        var options = new DescribeClientQuotasOptions().timeoutMs(TIMEOUT_MS);
        return source.ifSupported(source.admin()
                .describeClientQuotas(ClientQuotaFilter.all(), options)
                .entities());
    }

    public List<String> scramUsers() {
        var options = new DescribeUserScramCredentialsOptions().timeoutMs(TIMEOUT_MS);
        var users = source.admin().describeUserScramCredentials(List.of(), options);
        return source.ifSupported(users.users()).orElse(List.of()).stream()
                .sorted()
                .toList();
    }

    /// The owners of delegation tokens. A source where tokens are disabled rejects the request.
    public List<String> tokenOwners() {
        var options = new DescribeDelegationTokenOptions().timeoutMs(TIMEOUT_MS);
        return source
                .ifSupported(source.admin().describeDelegationToken(options).delegationTokens())
                .orElse(List.of())
                .stream()
                .map(token -> token.tokenInfo().ownerAsString())
                .distinct()
                .sorted()
                .toList();
    }

    public List<String> transactionalIds() {
        var options = new ListTransactionsOptions().timeoutMs(TIMEOUT_MS);
        return source.ifSupported(source.admin().listTransactions(options).all()).orElse(List.of()).stream()
                .map(TransactionListing::transactionalId)
                .sorted()
                .toList();
    }
}
