package io.chronik.commands.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.protocol.Failure;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class ClientPlaceholdersTest {
    @Command
    private static final class Program {
        @Mixin
        private final ConnectionOptions connection = new ConnectionOptions();
    }

    @Test
    void placeholdersAreResolvedBeforeTheClientSeesThem() {
        assertThat(given(Map.of("PASSWORD", "tulips", "MS", "500")))
                .isEqualTo(Map.of("ssl.key.password", "tulips", "request.timeout.ms", "500"));
    }

    @Test
    void aPlaceholderWithoutAValueIsNotSent() {
        assertThatThrownBy(() -> given(Map.of("MS", "500")))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("-X: ssl.key.password: cannot resolve ${env:PASSWORD}");
    }

    @Test
    void anInvalidValueIsNotQuoted() {
        assertThatThrownBy(() -> given(Map.of("PASSWORD", "500", "MS", "tulips")))
                .hasMessageContaining("request.timeout.ms")
                .hasMessageNotContaining("tulips");
    }

    private static Map<String, String> given(Map<String, String> environment) {
        Program program = new Program();
        new CommandLine(program)
                .parseArgs(
                        "-Xssl.key.password=${env:PASSWORD}",
                        "-Xrequest.timeout.ms=${env:MS}",
                        "-Xconfig.providers=env",
                        "-Xconfig.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider");
        return program.connection.given(environment).values();
    }
}
