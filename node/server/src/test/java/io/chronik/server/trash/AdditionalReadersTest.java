package io.chronik.server.trash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdditionalReadersTest {
    /// An ACL is written as `ALLOW ann READ old`, with `old*` for a prefix and an optional host.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ALLOW ann READ old; ALLOW ann READ new                   | false |
        ALLOW ann READ *                                         | false |
        ALLOW * READ ol*; ALLOW bob ALL new                      | false |
        ALLOW ann READ old; ALLOW bob WRITE new                  | false |
        ALLOW ann READ old; ALLOW bob READ ne*                   | false | User:bob
        ALLOW ann READ old; ALLOW bob ALL new                    | false | User:bob
        ALLOW ann READ old; ALLOW * READ new                     | false | User:*
        ALLOW ann READ old 10.0.0.1; ALLOW ann READ new          | false | User:ann
        ALLOW * READ *; DENY eve READ old                        | false | User:eve
        ALLOW * READ *; DENY eve READ old; DENY eve ALL new      | false |
        ALLOW ann READ old                                       | true  | User:*
        ALLOW bob READ new                                       | true  |
        ALLOW ann READ *; DENY Group:temps READ old              | false | Group:temps
        ALLOW Group:web READ *; DENY eve READ old                | false | User:eve
        ALLOW Group:web READ *; DENY Group:temps READ *          | false |
        ALLOW Group:* READ old; ALLOW Group:web READ new         | false |
        ALLOW Group:* READ old; ALLOW ann READ new               | false | User:ann
        ALLOW ann READ *; DENY eve READ old                      | false |
        """)
    void namesWhoCouldReadOnlyTheNewName(String acls, boolean allowIfNoAcl, @Nullable String expected) {
        List<AclBinding> bindings =
                Stream.of(acls.split("; ", -1)).map(AdditionalReadersTest::acl).toList();

        assertThat(AdditionalReaders.of(bindings, "old", "new", allowIfNoAcl))
                .containsExactlyElementsOf(expected == null ? List.of() : List.of(expected));
    }

    private static AclBinding acl(String text) {
        String[] words = text.split(" ", -1);
        boolean prefixed = words[3].length() > 1 && words[3].endsWith("*");
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.TOPIC,
                        prefixed ? words[3].replace("*", "") : words[3],
                        prefixed ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        words[1].contains(":") ? words[1] : "User:" + words[1],
                        words.length > 4 ? words[4] : "*",
                        AclOperation.valueOf(words[2]),
                        AclPermissionType.valueOf(words[0])));
    }
}
