package io.chronik.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.net.NoLeaks;
import io.chronik.net.tls.Encryption.Mode;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Which servers a node's internal Kafka client trusts.
@Tag("slow")
@ExtendWith(NoLeaks.class)
class InterNodeTlsTest {
    private final TestCa authority = new TestCa();

    InterNodeTlsTest() throws Exception {}

    private boolean shakesHandsWith(KeyMaterial other) throws Exception {
        InterNodeTls here = new InterNodeTls();
        here.use(authority.node("one", 1), Mode.REQUIRED, true);
        InterNodeTls there = new InterNodeTls();
        there.use(other, Mode.REQUIRED, true);
        SslHandler checking = new SslHandler(here.checkingEngine());
        Handshakes.run(checking, there.context().newHandler(ByteBufAllocator.DEFAULT));
        return checking.handshakeFuture().isSuccess();
    }

    @Test
    void aNodeOfItsCluster() throws Exception {
        assertThat(shakesHandsWith(authority.node("one", 2))).isTrue();
    }

    @Test
    void aCertificateThatOtherNodesWouldRejectIsFoundBeforeTheyDo() throws Exception {
        KeyMaterial good = authority.node("one", 1);
        KeyMaterial untrusted = new KeyMaterial(good.entries(), List.of(new TestCa().certificate()));

        assertThat(InterNodeTls.ownCertificateProblem(good)).isEmpty();
        assertThat(InterNodeTls.ownCertificateProblem(untrusted))
                .contains("the certificate is not signed by a trusted CA");
    }

    @Test
    void nobodyElse() throws Exception {
        var user = authority.issue("CN=node-2");
        KeyMaterial ofUser = new KeyMaterial(
                user.keys().getPrivate(), List.of(user.certificate()), List.of(authority.certificate()));

        assertThatThrownBy(() -> shakesHandsWith(ofUser)).hasStackTraceContaining("not a node certificate");
        assertThatThrownBy(() -> shakesHandsWith(authority.node("two", 2))).hasStackTraceContaining("another cluster");
        assertThatThrownBy(() -> shakesHandsWith(new TestCa().node("one", 2))).hasStackTraceContaining("PKIX");
    }
}
