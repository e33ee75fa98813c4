package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.FileTrees;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;

/// Damages a segment on the first node, which a scrub must repair from a peer or the object store.
final class Repairs implements Workload {
    private static final String INTACT = "the second record";

    private final Site site;
    private int count;

    Repairs(Site site) {
        this.site = site;
    }

    @Override
    public void round() throws IOException {
        String topic = "damaged-" + count++;
        boolean needsStore = site.nodes().size() == 1;
        Map<String, String> configs = Map.of("remote.storage.enable", Boolean.toString(needsStore));
        Acknowledged records = new Acknowledged(site.create(topic, configs), false);
        try (var producer = Site.producer(site.cluster())) {
            for (String value : List.of("the first record", INTACT, "the third record"))
                records.send(producer, "key", value).run();
        }
        if (needsStore)
            site.await("the upload of " + topic)
                    .until(() -> site.offset(records.partition(), OffsetSpec.latestTiered()) == 2);
        Path replica = site.nodes().getFirst().dataDir().resolve("partitions/" + site.topicId(topic) + "-0");
        damage(site.await("the records in their file")
                .until(() -> FileTrees.containing(replica, INTACT), files -> files.size() == 1)
                .getFirst());
        site.await("the repair of " + topic).untilAsserted(() -> {
            site.chronik("scrub start --wait");
            assertThat(FileTrees.containing(replica, INTACT))
                    .anyMatch(file -> file.toString().endsWith(".log"));
        });
        try (var reader = Site.reader(site.cluster())) {
            records.check(site, reader);
        }
        site.delete(topic);
    }

    private static void damage(Path segment) throws IOException {
        int at = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(INTACT);
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), at);
        }
    }
}
