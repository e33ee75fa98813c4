package io.chronik.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.spi.InetAddressResolverProvider;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class NameResolutionTest {
    @Test
    void theJdkFindsItAsItsOnlyResolver() {
        assertThat(ServiceLoader.load(InetAddressResolverProvider.class))
                .singleElement()
                .isInstanceOf(NameResolution.class);
    }
}
