package io.chronik.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.chronik.host.config.HostPort;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class InternalListenerWarningTest {
    private static final ImageDelta CHANGE = ImageDelta.whole(ClusterImage.EMPTY, ClusterImage.EMPTY);

    private final Logger log = (Logger) LoggerFactory.getLogger(InternalListenerWarning.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AtomicBoolean rulesCount = new AtomicBoolean();
    private final AtomicBoolean proven = new AtomicBoolean();
    private final InternalListenerWarning listener =
            new InternalListenerWarning(new HostPort("10.0.0.1", 9093), rulesCount::get, proven::get);

    @BeforeEach
    void listen() {
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void end() {
        log.detachAppender(lines);
    }

    @Test
    void warnsOnceThatAclsDoNotApplyOnTheInternalListener() {
        listener.onImage(CHANGE);
        assertThat(lines.list).isEmpty();
        rulesCount.set(true);
        listener.onImage(CHANGE);
        listener.onImage(CHANGE);
        assertThat(lines.list).hasSize(1);
    }

    @Test
    void doesNotWarnWhenNodesNeedACertificate() {
        rulesCount.set(true);
        proven.set(true);
        listener.onImage(CHANGE);
        assertThat(lines.list).isEmpty();
    }
}
