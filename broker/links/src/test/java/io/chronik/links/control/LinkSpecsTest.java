package io.chronik.links.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.SourceProperties;
import io.chronik.metadata.link.Link;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LinkSpecsTest {
    private static final Map<String, String> PLAIN = credentials("PLAIN");

    @Test
    void aStoredPasswordIsNotSentToANewAddress() {
        assertThatThrownBy(() -> move(PLAIN, "a:1,other:1", Optional.empty()))
                .hasMessageContaining("--source-config")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void theAddressCanChangeIfThatRevealsNothing() {
        assertThat(move(PLAIN, "other:1", Optional.of(new SourceProperties(PLAIN))))
                .isEqualTo("other:1");
        assertThat(move(PLAIN, "b:1", Optional.empty())).isEqualTo("b:1");
        assertThat(move(credentials("SCRAM-SHA-512"), "other:1", Optional.empty()))
                .isEqualTo("other:1");
        assertThat(move(Map.of(), "other:1", Optional.empty())).isEqualTo("other:1");
    }

    private static String move(Map<String, String> stored, String address, Optional<SourceProperties> given) {
        Link link = LinkSpecs.create("old", Uuid.ONE_UUID, LinkSpec.of("a:1,b:1", stored), "id");
        var change = new LinkAlteration(
                Optional.of(address), given, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        return LinkSpecs.alter(link, change).source().bootstrapServers();
    }

    private static Map<String, String> credentials(String mechanism) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism,
                "sasl.username", "mirror",
                "sasl.password", "s3cret");
    }
}
