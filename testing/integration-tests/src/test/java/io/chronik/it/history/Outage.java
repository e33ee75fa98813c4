package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.recovery.RecoverCommandLine;
import io.chronik.it.registry.RegistryHttp;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;

/// What happens to the nodes during an event. Afterwards node 1 serves, and [Site#ABSENT] is down.
enum Outage {
    /// The followers' node and the standby are killed.
    NODE {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            leadUp.run();
            killFollowers(site);
        }
    },

    /// The same, after that node was the only replica in sync of the topics that node 1 does not have.
    ONLY_REPLICA {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            site.cluster().node(2).terminate();
            swapFollowersForNode2(site, leadUp);
        }
    },

    /// The same for the topics of the group offsets, the queues and the registry, in which node 2 is then elected.
    ONLY_INTERNAL_REPLICA {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            // Until node 2 has stopped, the controller may give these topics their third replica back.
            Site.await("the internal topics without node 1").until(() -> {
                site.cluster().start();
                placeInternalTopics(site, Replicas.WITHOUT_NODE_1);
                site.cluster().node(2).terminate();
                return INTERNAL_TOPICS.stream().allMatch(topic -> Replicas.areOn(site, topic, Replicas.WITHOUT_NODE_1));
            });
            swapFollowersForNode2(site, leadUp);
            INTERNAL_TOPICS.forEach(topic -> Replicas.electUncleanly(site, topic));
        }

        @Override
        void end(Site site) {
            placeInternalTopics(site, Row.ALL_NODES);
        }
    },

    /// The same as [#NODE], after that node's disk was full while records were written, and has recovered.
    FULL_DISK {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            site.disk().fill();
            try {
                Site.await("the report of the full disk")
                        .untilAsserted(
                                () -> assertThat(site.health().toString()).contains("disk is full"));
                leadUp.run();
            } finally {
                site.disk().heal();
            }
            Trial.concurrently(rows, row -> {
                row.moveTo(Row.ALL_NODES);
                row.compare(Effect.KEEPS);
            });
            killFollowers(site);
        }
    },

    /// The same as [#NODE], after the other nodes were upgraded one by one. The killed ones return with their release.
    FIRST_UPGRADED {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            for (int id : site.cluster().others(Site.ABSENT)) {
                site.cluster().node(id).terminate();
                site.cluster().node(id).thisBuild().start();
                site.cluster().awaitHealthy(3);
                leadUp.run();
            }
            Trial.concurrently(rows, row -> {
                row.moveTo(Row.ALL_NODES);
                row.compare(Effect.KEEPS);
            });
            killFollowers(site);
        }
    },

    /// The same as [#NODE], but the killed nodes return with this build, and both clusters are finalized.
    LAST_UPGRADED {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            NODE.stage(site, rows, leadUp);
            site.cluster().node(Site.ABSENT).thisBuild();
            site.standby().thisBuild();
        }

        @Override
        void end(Site site) {
            site.chronik(FINALIZE);
            Site.await("the standby's upgrade")
                    .untilAsserted(() -> Site.run(site.standby(), FINALIZE).expectSuccess());
        }
    },

    /// Only node 1 keeps its disk.
    MAJORITY {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            leadUp.run();
            ClusterProcess cluster = site.cluster();
            killAll(site);
            cluster.others(1).forEach(id -> loseDisk(cluster.node(id)));
            RecoverCommandLine.run(List.of(cluster.node(1).dataDir()), "--yes").expectSuccess();
            cluster.start(List.of(1)).start(List.of(2));
            site.chronik("storage claim --force");
        }
    },

    /// A new cluster at the same addresses is restored from the backup, and takes over the store.
    ALL_DISKS {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            leadUp.run();
            ClusterProcess cluster = site.cluster();
            killAll(site);
            for (int id : cluster.ids()) {
                loseDisk(cluster.node(id));
                cluster.node(id)
                        .set("chronik.restore.url", site.storeUrl())
                        .set("chronik.restore.allow.takeover", "true");
            }
            cluster.forgetAdmin();
            cluster.start().awaitHealthy(3);
            cluster.node(Site.ABSENT).close();
        }
    },

    /// Another cluster of three takes over with the records and schemas that it has copied.
    SITE {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            ClusterProcess successor = site.newCluster().start();
            Site.link(successor, site.cluster());
            catchUpAndPause(site, successor.node(1), rows);
            leadUp.run();
            successor.awaitHealthy(3);
            site.moveTo(successor);
            successor.node(Site.ABSENT).close();
            site.chronik("link promote --force " + Site.LINK);
            site.chronik("link delete " + Site.LINK);
            site.linkAgain();
        }
    },

    /// The standby takes over, gets records of its own, and hands the topics back.
    SITE_AND_BACK {
        @Override
        void stage(Site site, List<Row> rows, Runnable leadUp) {
            NodeProcess standby = site.standby();
            catchUpAndPause(site, standby, rows);
            leadUp.run();
            site.cluster().node(Site.ABSENT).close();
            Site.run(standby, "link promote --force " + Site.LINK).expectSuccess();
            rows.forEach(row -> row.writer().write(standby, Writer.FEW));
            Site.deleteGroupsAndTopics(site.cluster(), topic -> topic.startsWith("row"));
            Site.link(site.cluster(), standby);
            site.chronik("link promote --wait 1m " + Site.LINK);
            site.chronik("link delete " + Site.LINK);
            site.linkAgain();
        }
    };

    private static final String FINALIZE = "cluster upgrade finalize";
    private static final List<String> INTERNAL_TOPICS =
            List.of("__consumer_offsets", "__share_group_state", RegistryHttp.TOPIC);

    /// @param leadUp writes the records that the event will lose
    abstract void stage(Site site, List<Row> rows, Runnable leadUp);

    /// Runs when all nodes are back.
    void end(Site site) {}

    /// Whether it affects every topic, so that rows with other events cannot share the cluster.
    boolean isClusterWide() {
        return this != NODE && this != ONLY_REPLICA;
    }

    /// They accept writes while one replica is down.
    private static void placeInternalTopics(Site site, List<Integer> replicas) {
        Trial.concurrently(INTERNAL_TOPICS, topic -> {
            Replicas.move(site, topic, replicas);
            site.configure(
                    ConfigResource.Type.TOPIC,
                    topic,
                    Map.of("min.insync.replicas", Integer.toString(replicas.size() - 1)));
        });
    }

    /// Node 2 is down, and so misses the records of `leadUp`.
    private static void swapFollowersForNode2(Site site, Runnable leadUp) {
        leadUp.run();
        killFollowers(site);
        site.cluster().start(List.of(2));
    }

    private static void killFollowers(Site site) {
        site.standby().close();
        site.cluster().node(Site.ABSENT).close();
    }

    private static void killAll(Site site) {
        site.standby().close();
        site.liveNodes().forEach(NodeProcess::close);
    }

    /// Moved, so that a failed run keeps the files.
    private static void loseDisk(NodeProcess node) {
        Path kept = node.directory().resolve("lost-" + System.nanoTime());
        assertThat(node.dataDir().toFile().renameTo(kept.toFile())).isTrue();
    }

    private static void catchUpAndPause(Site site, NodeProcess standby, List<Row> rows) {
        String registry = "http://" + site.cluster().node(1).httpAddress();
        Site.await("the schemas")
                .untilAsserted(
                        () -> Site.run(standby, "schema import " + registry).expectSuccess());
        rows.forEach(row -> row.schemas().setAliases(Site.http(standby)));
        for (Row row : rows)
            Site.await("the mirror")
                    .untilAsserted(() ->
                            assertThat(Entry.scan(standby, row.topic())).containsAll(Entry.latest(row.entries())));
        Site.run(standby, "link verify " + Site.LINK);
        Site.run(standby, "link pause " + Site.LINK).expectSuccess();
    }
}
