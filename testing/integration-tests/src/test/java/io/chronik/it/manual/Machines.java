package io.chronik.it.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Service;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Stands in for the manual's machines `10.0.0.N`. They are a loopback network of their own, so nodes keep the
/// default ports, and are started by a page's own commands.
final class Machines implements AutoCloseable {
    private final Path directory;
    private final String network;
    private final List<ManualPage> pages = new ArrayList<>();

    Machines(Path directory) {
        int unique = Ports.free(1);
        this.directory = directory;
        this.network = "127." + unique / 256 + "." + unique % 256 + ".";
    }

    String address(int machine) {
        return network + machine;
    }

    Path dataDir(int machine) {
        return directory.resolve("data-" + machine);
    }

    /// Opens a page whose commands run on the first machine. Closing the machines closes it.
    ManualPage open(String name) {
        ManualPage page = ManualPage.of(name, directory)
                .replace("10.0.0.", network)
                .replace("127.0.0.1", address(1))
                .environment("CHRONIK_BOOTSTRAP", address(1) + ":9092")
                .environment("CHRONIK_HEAP_OPTS", "-Xmx256m")
                .environment("CHRONIK_OPTS", NodeProcess.QUICK_START);
        pages.add(page);
        return page;
    }

    /// Runs the page's `chronik start` that contains `text`. The environment has the machine's defaults.
    Service start(ManualPage page, int machine, String text) {
        String host = address(machine);
        return page.environment("KAFKA_LOG_DIRS", dataDir(machine).toString())
                .environment("KAFKA_LISTENERS", "PLAINTEXT://" + host + ":9092,CONTROLLER://" + host + ":9093")
                .environment("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER")
                .environment("KAFKA_CHRONIK_HTTP_LISTENER", host + ":8080")
                .start(text);
    }

    static Service ready(Service node) {
        await().untilAsserted(() -> assertThat(node.output()).contains("Chronik is ready"));
        return node;
    }

    @Override
    public void close() {
        pages.forEach(ManualPage::close);
    }
}
