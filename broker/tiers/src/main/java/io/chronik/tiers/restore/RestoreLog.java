package io.chronik.tiers.restore;

import io.chronik.admin.restore.RestoreReport;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a [RestoreReport] to the log: a line for each topic, note and cut transaction.
final class RestoreLog {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreLog.class);

    private RestoreLog() {}

    static void write(RestoreReport report) {
        report.topics().forEach(RestoreLog::write);
        report.cluster().ifPresent(cluster -> {
            cluster.notes()
                    .forEach(note ->
                            LOG.atWarn().addKeyValue("note", note).log("the restored cluster differs from its source"));
            LOG.atInfo()
                    .addKeyValue("url", cluster.url())
                    .addKeyValue("sourceClusterId", cluster.sourceClusterId())
                    .addKeyValue("recoveryPoint", time(cluster.recoveryPointMs()))
                    .addKeyValue("topics", report.topics().size())
                    .log("restored the cluster; `chronik backup report` has the details");
        });
    }

    private static void write(RestoreReport.Topic topic) {
        LOG.atInfo()
                .addKeyValue("topic", topic.name())
                .addKeyValue(
                        "recoveryPoint",
                        time(topic.partitions().stream()
                                .mapToLong(RestoreReport.Partition::recoveryPointMs)
                                .min()
                                .orElse(-1)))
                .addKeyValue(
                        "endOffsets",
                        topic.partitions().stream()
                                .map(RestoreReport.Partition::endOffset)
                                .toList())
                .log("restored a topic");
        for (String note : topic.notes()) {
            LOG.atWarn()
                    .addKeyValue("topic", topic.name())
                    .addKeyValue("note", note)
                    .log("a restored topic differs from its source");
        }
        for (RestoreReport.Partition partition : topic.partitions()) {
            for (RestoreReport.CutTransaction cut : partition.cutTransactions()) {
                LOG.atWarn()
                        .addKeyValue("partition", topic.name() + "-" + partition.partition())
                        .addKeyValue("producerId", cut.producerId())
                        .addKeyValue("firstOffset", cut.firstOffset())
                        .log("the restore has cut a transaction, which is aborted");
            }
        }
    }

    private static String time(long timeMs) {
        return timeMs < 0 ? "none" : Instant.ofEpochMilli(timeMs).toString();
    }
}
