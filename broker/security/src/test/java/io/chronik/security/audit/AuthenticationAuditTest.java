package io.chronik.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.host.logging.LogFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthenticationAuditTest {
    private static final AuditLog.Origin ORIGIN =
            new AuditLog.Origin(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), "", "HTTP");

    @Test
    void repeatedSuccessesAreWrittenOnceAndRepeatedFailuresAreCounted(@TempDir Path directory) throws IOException {
        // Given
        VirtualTime time = new VirtualTime();
        Path file = directory.resolve("audit");
        AuditLog audit = new AuditLog(time.lane(), new LogFile(file, 0, 1).logger(AuditLog.class));
        // When
        for (int i = 0; i < 100; i++) audit.addAuthentication(ORIGIN, "ann", "PLAIN", "wrong password");
        for (int i = 0; i < 100; i++) audit.addAuthentication(ORIGIN, "ann", "PLAIN", null);
        time.advance(AuditLog.RECENT_MS);
        audit.addAuthentication(ORIGIN, "ann", "PLAIN", null);
        // Then
        assertThat(Files.readAllLines(file))
                .hasSize(AuditLog.LINES_IN_PERIOD + 3)
                .anyMatch(line -> line.contains("\"leftOut\":90"))
                .filteredOn(line -> line.contains("\"authenticated\""))
                .hasSize(2);
    }
}
