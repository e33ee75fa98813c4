package io.chronik.net.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.client.Impersonation;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class PeerIdentityTest {
    @Test
    void aNodeAsAClientImpersonatesItself() {
        Impersonation node = Impersonation.OF_NODE;

        assertThat(PeerIdentity.NODE_AS_CLIENT)
                .isEqualTo(new Impersonation(node.principal(), InetAddress.ofLiteral("127.0.0.1"), node.client())
                        .clientId());
    }
}
