package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/// A single node that mirrors the ledger through a cluster link, and is never restarted.
final class Standby implements Workload {
    private final Site site;
    private final Records ledger;
    private final NodeProcess node;
    private final CompletableFuture<Boolean> ready;
    private final KafkaConsumer<String, String> consumer;
    private boolean isLinked;

    Standby(Site site, Records ledger) {
        this.site = site;
        this.ledger = ledger;
        node = Site.withTimers(NodeProcess.in(site.directory().resolve("standby")));
        ready = node.launch();
        consumer = Records.reader(node);
    }

    @Override
    public void work() {
        if (isLinked) return;
        assertThat(Clients.get(ready)).as(node::tail).isTrue();
        String source = "--source " + site.bootstrap() + " --source-config " + site.administrator();
        Cli.run(node, ("link create shop --sync configs --topics " + Transactions.LEDGER + " " + source).split(" "))
                .expectSuccess();
        isLinked = true;
    }

    @Override
    public void check() {
        ledger.checkCopy(consumer, Transactions.LEDGER);
    }

    @Override
    public void close() {
        consumer.close();
        node.close();
    }
}
