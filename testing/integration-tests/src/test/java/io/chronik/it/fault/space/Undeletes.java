package io.chronik.it.fault.space;

import java.util.Map;

/// Creates a topic, deletes it, and takes it back from the trash.
final class Undeletes implements Workload {
    private final Site site;
    private int count;

    Undeletes(Site site) {
        this.site = site;
    }

    @Override
    public void round() {
        String topic = "draft-" + count++;
        Acknowledged draft = new Acknowledged(site.create(topic, Map.of()), false);
        try (var producer = Site.producer(site.cluster())) {
            draft.send(producer, "key", topic).run();
        }
        site.delete(topic);
        site.restore(topic, "topic restore " + topic);
        try (var reader = Site.reader(site.cluster())) {
            draft.check(site, reader);
        }
        site.delete(topic);
    }
}
