package io.chronik.cli.security.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.acl.AclOperation;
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
        ann:             | User:ann:
        """)
    void aNameWithoutATypeIsThatOfAUser(String written, String principal) {
        assertThat(AclSyntax.principal(written)).isEqualTo(principal);
    }

    @ParameterizedTest
    @CsvSource({"AlterConfigs", "alter-configs", "ALTER_CONFIGS", "alterconfigs"})
    void operationsAreTakenInEverySpellingOfKafkas(String written) {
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
        orders    | orders is no resource: write KIND:NAME, as in topic:orders, with cluster, delegation-token, group,
        topic:    | topic: has no name: write topic:NAME
        topic     | topic has no name: write topic:NAME
        cluster:a | there is one cluster: write cluster, without a name
        """)
    void whatIsNoResourceIsExplained(String written, String message) {
        assertThatThrownBy(() -> AclSyntax.target(written)).hasMessageStartingWith(message);
    }

    @Test
    void anOperationThatNobodyAsksForIsRefused() {
        assertThatThrownBy(() -> AclSyntax.requireFit(AclOperation.WRITE, AclSyntax.target("group:a")))
                .hasMessageStartingWith("nobody can write a group; there is alter-configs, delete");
        assertThatCode(() -> AclSyntax.requireFit(AclOperation.ALL, AclSyntax.target("group:a")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> AclSyntax.operation("reed"))
                .hasMessage("there is no operation reed; did you mean read?");
        assertThatThrownBy(() -> AclSyntax.operation("any")).hasMessageStartingWith("there is no operation any");
    }
}
