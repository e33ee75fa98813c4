package io.chronik.metadata.controller.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclChangesTest {
    private static final AclBinding READ = acl(ResourceType.TOPIC, "orders", PatternType.LITERAL, "User:bob");
    private static final AclBinding PREFIX = acl(ResourceType.TOPIC, "ord", PatternType.PREFIXED, "User:bob");
    private static final AclBinding GROUP = acl(ResourceType.GROUP, "orders", PatternType.LITERAL, "User:bob");

    private ClusterImage image = ClusterImage.EMPTY;

    private static AclBinding acl(ResourceType type, String name, PatternType pattern, String principal) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    private <R> R applied(Decision<R> decision) {
        for (Command command : decision.commands()) image = image.apply(command);
        return decision.reply();
    }

    private CreateAclsResponseData create(AclBinding... acls) {
        return applied(AclChanges.create(creation(List.of(acls)), image));
    }

    private static CreateAclsRequestData creation(List<AclBinding> acls) {
        return new CreateAclsRequestData()
                .setCreations(acls.stream().map(CreateAclsRequest::aclCreation).toList());
    }

    private DeleteAclsResponseData delete(AclBindingFilter... filters) {
        return applied(AclChanges.delete(
                new DeleteAclsRequestData()
                        .setFilters(List.of(filters).stream()
                                .map(DeleteAclsRequest::deleteAclsFilter)
                                .toList()),
                image));
    }

    private static AclBinding from(String host) {
        return new AclBinding(
                READ.pattern(), new AccessControlEntry("User:bob", host, AclOperation.READ, AclPermissionType.DENY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/8", "10.0.0.5/8", "0.0.0.0/0", "::/0", "2001:db8::/32", "::1", "localhost"})
    void aHostThatKafkaAcceptsIsStoredAsWritten(String host) {
        assertThat(create(from(host)).results()).allMatch(one -> one.errorCode() == 0);
        assertThat(image.security().acls()).containsExactly(from(host));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/33", "10.0.0/8", "10.0.0.0/", "*/8", "::1/129", "::ffff:10.0.0.0/104", "x:y/8"})
    void anInvalidRangeIsRejectedAndTheOtherAclsAreCreated(String host) {
        // When
        var results = create(from(host), READ).results();
        // Then
        assertThat(results.getFirst().errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(results.getFirst().errorMessage()).startsWith("Invalid CIDR notation '" + host + "': ");
        assertThat(image.security().acls()).containsExactly(READ);
    }

    @Test
    void anEmptyHostIsRejected() {
        assertThat(create(from("")).results().getFirst().errorMessage())
                .isEqualTo("Host pattern cannot be null or empty");
    }

    @Test
    void anInvalidRangeThatAnOlderVersionStoredCanBeDeleted() {
        // Given
        AclBinding stored = from("10.0.0.0/33");
        image = image.apply(new SecurityCommand.AddAcls(List.of(stored)));
        // When
        var deleted = delete(stored.toFilter());
        // Then
        assertThat(deleted.filterResults().getFirst().matchingAcls()).hasSize(1);
        assertThat(image.security().acls()).isEmpty();
    }

    @Test
    void aRuleIsThereOnceHoweverOftenItIsMade() {
        // When
        var first = create(READ, READ, GROUP);
        var second = create(READ);

        // Then
        assertThat(first.results()).hasSize(3).allMatch(one -> one.errorCode() == 0);
        assertThat(second.results()).hasSize(1).allMatch(one -> one.errorCode() == 0);
        assertThat(image.security().acls()).containsExactlyInAnyOrder(READ, GROUP);
        assertThat(AclChanges.create(creation(List.of(READ)), image).commands()).isEmpty();
    }

    @Test
    void whatMakesNoSenseIsRefusedAndTheRestMade() {
        // When
        CreateAclsRequestData request = creation(List.of(
                acl(ResourceType.CLUSTER, "mine", PatternType.LITERAL, "User:bob"),
                acl(ResourceType.TOPIC, "", PatternType.LITERAL, "User:bob"),
                READ,
                READ,
                acl(ResourceType.TOPIC, "a", PatternType.LITERAL, "bob"),
                GROUP));
        request.creations().get(2).setResourceType(ResourceType.ANY.code());
        request.creations().get(3).setResourcePatternType(PatternType.MATCH.code());
        var answer = applied(AclChanges.create(request, image));

        // Then
        assertThat(answer.results().subList(0, 5))
                .allMatch(one -> one.errorCode() == Errors.INVALID_REQUEST.code())
                .extracting(one -> one.errorMessage())
                .containsExactly(
                        "The only valid name for the CLUSTER resource is kafka-cluster",
                        "Invalid empty resource name",
                        "resourceType must not be ANY",
                        "patternType must not be MATCH",
                        "Could not parse principal from `bob` (no colon is present separating the principal type from"
                                + " the principal name)");
        assertThat(image.security().acls()).containsExactly(GROUP);
    }

    @Test
    void eachFilterTellsWhatItMatchedAndAllOfThatGoes() {
        // Given
        create(READ, PREFIX, GROUP);

        // When
        var answer = delete(READ.toFilter(), AclBindingFilter.ANY, PREFIX.toFilter());

        // Then
        assertThat(answer.filterResults())
                .extracting(one -> one.matchingAcls().size())
                .containsExactly(1, 3, 1);
        assertThat(image.security().acls()).isEmpty();
    }

    @Test
    void aRequestMakesAtMostTenThousandRules() {
        // Given
        List<AclBinding> many = IntStream.rangeClosed(0, AclChanges.MAX_PER_REQUEST)
                .mapToObj(i -> acl(ResourceType.TOPIC, "t" + i, PatternType.LITERAL, "User:bob"))
                .toList();

        // When
        applied(AclChanges.create(creation(many.subList(1, many.size())), image));

        // Then
        assertThat(image.security().acls()).hasSize(AclChanges.MAX_PER_REQUEST);
        assertThatThrownBy(() -> AclChanges.create(creation(many), ClusterImage.EMPTY))
                .isInstanceOf(PolicyViolationException.class);
    }
}
