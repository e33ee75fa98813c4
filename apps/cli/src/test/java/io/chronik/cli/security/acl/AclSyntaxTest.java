package io.chronik.cli.security.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclSyntaxTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ann              | User:ann
        User:ann         | User:ann
        *                | User:*
        CN=a,O=b:c       | User:CN=a,O=b:c
        User:a:b         | User:a:b
        Group:ops        | Group:ops
        sso:ann          | User:sso:ann
        ann:             | User:ann:
        """)
    void aNameWithoutATypeIsThatOfAUser(String written, String principal) {
        assertThat(AclSyntax.principal(written)).isEqualTo(principal);
    }

    @ParameterizedTest
    @CsvSource({"AlterConfigs", "alter-configs", "ALTER_CONFIGS", "alterconfigs"})
    void operationsAreAcceptedInEveryKafkaSpelling(String written) {
        assertThat(AclSyntax.operation(written)).isEqualTo(AclOperation.ALTER_CONFIGS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        topic:orders          | TOPIC            | orders
        TOPIC:a:b             | TOPIC            | a:b
        transactionalId:t     | TRANSACTIONAL_ID | t
        transactional-id:t    | TRANSACTIONAL_ID | t
        cluster               | CLUSTER          | kafka-cluster
        Cluster:kafka-cluster | CLUSTER          | kafka-cluster
        group:*               | GROUP            | *
        """)
    void resourcesAreKindAndName(String written, ResourceType type, String name) {
        assertThat(AclSyntax.target(written)).isEqualTo(new AclSyntax.AclResource(type, name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders    | orders is not a resource; use TYPE:NAME, for example topic:orders, where TYPE is one of cluster,
        topic:    | topic: has no name; use topic:NAME
        topic     | topic has no name; use topic:NAME
        cluster:a | the cluster resource has no name; use just cluster
        """)
    void anInvalidResourceIsExplained(String written, String message) {
        assertThatThrownBy(() -> AclSyntax.target(written)).hasMessageStartingWith(message);
    }

    @Test
    void aSubjectIsAClusterResourceWithItsOwnOperations() {
        AclSyntax.AclResource subject = AclSyntax.target("subject::.eu:orders-value");

        assertThat(subject).isEqualTo(new AclSyntax.AclResource(ResourceType.CLUSTER, "subject::.eu:orders-value"));
        assertThat(subject.patternType(PatternType.PREFIXED)).isEqualTo(PatternType.PREFIXED);
        assertThatCode(() -> AclSyntax.requireFit(AclOperation.WRITE, subject)).doesNotThrowAnyException();
        assertThatThrownBy(() -> AclSyntax.requireFit(AclOperation.CREATE, subject))
                .hasMessageStartingWith("the operation create does not apply to a subject");
    }

    @Test
    void allSubjectsAreTheEmptyPrefixAndMustBeAskedForWithAStar() {
        assertThat(AclSyntax.target("subject:*").name()).isEqualTo("subject:");
        assertThat(AclSyntax.target("subject:*").patternType(PatternType.LITERAL))
                .isEqualTo(PatternType.PREFIXED);
        assertThatThrownBy(() -> AclSyntax.target("subject:")).hasMessageStartingWith("the subject is empty");
    }

    @Test
    void anOperationThatDoesNotApplyIsRejected() {
        assertThatThrownBy(() -> AclSyntax.requireFit(AclOperation.WRITE, AclSyntax.target("group:a")))
                .hasMessageStartingWith(
                        "the operation write does not apply to a group; choose one of: alter-configs, delete");
        assertThatCode(() -> AclSyntax.requireFit(AclOperation.ALL, AclSyntax.target("group:a")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> AclSyntax.operation("reed")).hasMessage("unknown operation reed; did you mean read?");
        assertThatThrownBy(() -> AclSyntax.operation("any")).hasMessageStartingWith("unknown operation any");
    }
}
