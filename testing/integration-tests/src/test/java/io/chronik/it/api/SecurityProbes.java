package io.chronik.it.api;

import static io.chronik.it.api.Probe.error;
import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.wire.RawKafka;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// Requests for users, ACLs, quotas and delegation tokens, on a node without authentication or authorization.
final class SecurityProbes {
    private static final byte SCRAM = ScramMechanism.SCRAM_SHA_256.type();
    private static final byte NAMED = 0;
    private static final byte UNKNOWN_MATCH = 9;

    private SecurityProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.SASL_HANDSHAKE,
                        shows(
                                "on a listener without SASL: ILLEGAL_SASL_STATE",
                                (kafka, version) -> handshake(kafka, version, "PLAIN")),
                        shows("an unknown mechanism: the same", (kafka, version) -> handshake(kafka, version, "NONE"))),
                new Probe(
                        ApiKeys.SASL_AUTHENTICATE,
                        shows(
                                "on a listener without SASL: ILLEGAL_SASL_STATE",
                                (kafka, version) -> authenticate(kafka, version, 10)),
                        shows("an empty token: the same", (kafka, version) -> authenticate(kafka, version, 0))),
                new Probe(
                        ApiKeys.DESCRIBE_ACLS,
                        shows(
                                "without authorization: SECURITY_DISABLED",
                                (kafka, version) -> describeAcls(kafka, version, null)),
                        shows(
                                "of one principal: the same",
                                (kafka, version) -> describeAcls(kafka, version, "User:a"))),
                new Probe(
                        ApiKeys.CREATE_ACLS,
                        shows(
                                "without authorization: SECURITY_DISABLED",
                                (kafka, version) -> createAcl(kafka, version, "User:a")),
                        shows(
                                "a principal without a type: the same",
                                (kafka, version) -> createAcl(kafka, version, "a"))),
                new Probe(
                        ApiKeys.DELETE_ACLS,
                        shows(
                                "without authorization: SECURITY_DISABLED",
                                (kafka, version) -> deleteAcls(kafka, version, null)),
                        shows("of one principal: the same", (kafka, version) -> deleteAcls(kafka, version, "User:a"))),
                new Probe(
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        shows(
                                "without authentication: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
                                (kafka, version) -> createToken(kafka, version, -1)),
                        shows(
                                "with an explicit lifetime: the same",
                                (kafka, version) -> createToken(kafka, version, 1000))),
                new Probe(
                        ApiKeys.RENEW_DELEGATION_TOKEN,
                        shows(
                                "without authentication: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
                                (kafka, version) -> renewToken(kafka, version, 1)),
                        shows("an empty HMAC: the same", (kafka, version) -> renewToken(kafka, version, 0))),
                new Probe(
                        ApiKeys.EXPIRE_DELEGATION_TOKEN,
                        shows(
                                "without authentication: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
                                (kafka, version) -> expireToken(kafka, version, 1)),
                        shows("an empty HMAC: the same", (kafka, version) -> expireToken(kafka, version, 0))),
                new Probe(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        shows(
                                "without authentication: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
                                (kafka, version) -> describeTokens(kafka, version, false)),
                        shows(
                                "for an empty list of owners: the same",
                                (kafka, version) -> describeTokens(kafka, version, true))),
                new Probe(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        shows("what was set for a user", SecurityProbes::describesQuotas),
                        shows("an unknown match type: INVALID_REQUEST", SecurityProbes::refusesMatch)),
                new Probe(
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        shows(
                                "a rate for a user",
                                (kafka, version) -> assertThat(quota(kafka, version, "altered", 1e6))
                                        .isEqualTo(Errors.NONE)),
                        shows(
                                "a rate of 0: INVALID_REQUEST",
                                (kafka, version) -> assertThat(quota(kafka, version, "altered", 0))
                                        .isEqualTo(Errors.INVALID_REQUEST))),
                new Probe(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        shows("mechanism and iterations", SecurityProbes::describesUser),
                        shows("an unknown user: RESOURCE_NOT_FOUND", SecurityProbes::refusesUnknownUser)),
                new Probe(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        shows(
                                "a new user",
                                (kafka, version) -> assertThat(user(kafka, version, "altered", 4096))
                                        .isEqualTo(Errors.NONE)),
                        shows(
                                "too few iterations: UNACCEPTABLE_CREDENTIAL",
                                (kafka, version) -> assertThat(user(kafka, version, "altered", 1))
                                        .isEqualTo(Errors.UNACCEPTABLE_CREDENTIAL))));
    }

    private static void handshake(RawKafka kafka, short version, String mechanism) {
        var request = new SaslHandshakeRequestData().setMechanism(mechanism);
        var answer = kafka.wire().call(ApiKeys.SASL_HANDSHAKE, version, request, SaslHandshakeResponseData.class);
        assertThat(error(answer.errorCode())).isEqualTo(Errors.ILLEGAL_SASL_STATE);
    }

    private static void authenticate(RawKafka kafka, short version, int bytes) {
        var request = new SaslAuthenticateRequestData().setAuthBytes(new byte[bytes]);
        var answer = kafka.wire().call(ApiKeys.SASL_AUTHENTICATE, version, request, SaslAuthenticateResponseData.class);
        assertThat(error(answer.errorCode())).isEqualTo(Errors.ILLEGAL_SASL_STATE);
    }

    private static void describeAcls(RawKafka kafka, short version, @Nullable String principal) {
        var request = new DescribeAclsRequestData()
                .setResourceTypeFilter(ResourceType.ANY.code())
                .setPrincipalFilter(principal)
                .setOperation(AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code());
        var answer = kafka.wire().call(ApiKeys.DESCRIBE_ACLS, version, request, DescribeAclsResponseData.class);
        assertThat(error(answer.errorCode())).isEqualTo(Errors.SECURITY_DISABLED);
    }

    private static void createAcl(RawKafka kafka, short version, String principal) {
        var request = new CreateAclsRequestData()
                .setCreations(List.of(new AclCreation()
                        .setResourceType(ResourceType.TOPIC.code())
                        .setResourceName("t")
                        .setResourcePatternType(PatternType.LITERAL.code())
                        .setPrincipal(principal)
                        .setHost("*")
                        .setOperation(AclOperation.READ.code())
                        .setPermissionType(AclPermissionType.ALLOW.code())));
        var answer = kafka.wire().call(ApiKeys.CREATE_ACLS, version, request, CreateAclsResponseData.class);
        assertThat(error(answer.results().getFirst().errorCode())).isEqualTo(Errors.SECURITY_DISABLED);
    }

    private static void deleteAcls(RawKafka kafka, short version, @Nullable String principal) {
        var request = new DeleteAclsRequestData()
                .setFilters(List.of(new DeleteAclsFilter()
                        .setResourceTypeFilter(ResourceType.TOPIC.code())
                        .setPrincipalFilter(principal)
                        .setOperation(AclOperation.ANY.code())
                        .setPermissionType(AclPermissionType.ANY.code())));
        var answer = kafka.wire().call(ApiKeys.DELETE_ACLS, version, request, DeleteAclsResponseData.class);
        assertThat(error(answer.filterResults().getFirst().errorCode())).isEqualTo(Errors.SECURITY_DISABLED);
    }

    private static void assertNotAllowed(short code) {
        assertThat(error(code)).isEqualTo(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
    }

    private static void createToken(RawKafka kafka, short version, long lifeMs) {
        assertNotAllowed(kafka.wire()
                .call(
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        version,
                        new CreateDelegationTokenRequestData().setMaxLifetimeMs(lifeMs),
                        CreateDelegationTokenResponseData.class)
                .errorCode());
    }

    private static void renewToken(RawKafka kafka, short version, int bytes) {
        assertNotAllowed(kafka.wire()
                .call(
                        ApiKeys.RENEW_DELEGATION_TOKEN,
                        version,
                        new RenewDelegationTokenRequestData().setHmac(new byte[bytes]),
                        RenewDelegationTokenResponseData.class)
                .errorCode());
    }

    private static void expireToken(RawKafka kafka, short version, int bytes) {
        assertNotAllowed(kafka.wire()
                .call(
                        ApiKeys.EXPIRE_DELEGATION_TOKEN,
                        version,
                        new ExpireDelegationTokenRequestData().setHmac(new byte[bytes]),
                        ExpireDelegationTokenResponseData.class)
                .errorCode());
    }

    private static void describeTokens(RawKafka kafka, short version, boolean ofNobody) {
        var request = new DescribeDelegationTokenRequestData();
        if (!ofNobody) request.setOwners(null);
        assertNotAllowed(kafka.wire()
                .call(ApiKeys.DESCRIBE_DELEGATION_TOKEN, version, request, DescribeDelegationTokenResponseData.class)
                .errorCode());
    }

    private static Errors quota(RawKafka kafka, short version, String user, double rate) {
        var request = new AlterClientQuotasRequestData()
                .setEntries(List.of(new AlterClientQuotasRequestData.EntryData()
                        .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                                .setEntityType("user")
                                .setEntityName(user)))
                        .setOps(List.of(new AlterClientQuotasRequestData.OpData()
                                .setKey("producer_byte_rate")
                                .setValue(rate)))));
        var answer =
                kafka.wire().call(ApiKeys.ALTER_CLIENT_QUOTAS, version, request, AlterClientQuotasResponseData.class);
        return error(answer.entries().getFirst().errorCode());
    }

    private static DescribeClientQuotasResponseData quotas(RawKafka kafka, short version, String user, byte match) {
        var request = new DescribeClientQuotasRequestData()
                .setComponents(List.of(new ComponentData()
                        .setEntityType("user")
                        .setMatchType(match)
                        .setMatch(user)));
        return kafka.wire()
                .call(ApiKeys.DESCRIBE_CLIENT_QUOTAS, version, request, DescribeClientQuotasResponseData.class);
    }

    private static void describesQuotas(RawKafka kafka, short version) {
        assertThat(quota(kafka, version, "described", 12345)).isEqualTo(Errors.NONE);
        assertThat(quotas(kafka, version, "described", NAMED)
                        .entries()
                        .getFirst()
                        .values()
                        .getFirst()
                        .value())
                .isEqualTo(12345);
    }

    private static void refusesMatch(RawKafka kafka, short version) {
        assertThat(error(quotas(kafka, version, "described", UNKNOWN_MATCH).errorCode()))
                .isEqualTo(Errors.INVALID_REQUEST);
    }

    /// He is gone again afterwards: a node with users is another one.
    private static Errors user(RawKafka kafka, short version, String name, int iterations) {
        var made = alterUsers(
                kafka,
                version,
                new AlterUserScramCredentialsRequestData()
                        .setUpsertions(List.of(new ScramCredentialUpsertion()
                                .setName(name)
                                .setMechanism(SCRAM)
                                .setIterations(iterations)
                                .setSalt(new byte[8])
                                .setSaltedPassword(new byte[32]))));
        if (made == Errors.NONE) assertThat(delete(kafka, version, name)).isEqualTo(Errors.NONE);
        return made;
    }

    private static Errors delete(RawKafka kafka, short version, String name) {
        return alterUsers(
                kafka,
                version,
                new AlterUserScramCredentialsRequestData()
                        .setDeletions(List.of(
                                new ScramCredentialDeletion().setName(name).setMechanism(SCRAM))));
    }

    private static Errors alterUsers(RawKafka kafka, short version, AlterUserScramCredentialsRequestData request) {
        var answer = kafka.wire()
                .call(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        version,
                        request,
                        AlterUserScramCredentialsResponseData.class);
        return error(answer.results().getFirst().errorCode());
    }

    private static DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult described(
            RawKafka kafka, short version, String name) {
        return kafka.wire()
                .call(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        version,
                        new DescribeUserScramCredentialsRequestData().setUsers(List.of(new UserName().setName(name))),
                        DescribeUserScramCredentialsResponseData.class)
                .results()
                .getFirst();
    }

    private static void describesUser(RawKafka kafka, short version) {
        alterUsers(
                kafka,
                version,
                new AlterUserScramCredentialsRequestData()
                        .setUpsertions(List.of(new ScramCredentialUpsertion()
                                .setName("described")
                                .setMechanism(SCRAM)
                                .setIterations(5000)
                                .setSalt(new byte[8])
                                .setSaltedPassword(new byte[32]))));
        assertThat(described(kafka, version, "described")
                        .credentialInfos()
                        .getFirst()
                        .iterations())
                .isEqualTo(5000);
        assertThat(delete(kafka, version, "described")).isEqualTo(Errors.NONE);
    }

    private static void refusesUnknownUser(RawKafka kafka, short version) {
        assertThat(error(described(kafka, version, "nobody").errorCode())).isEqualTo(Errors.RESOURCE_NOT_FOUND);
    }
}
