package io.chronik.server.disk;

import io.chronik.log.space.SpaceReport;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.WaitingWork;
import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.Forecast;
import io.chronik.protocol.disk.DiskStatus.NextToGo;
import io.chronik.protocol.disk.DiskStatus.TopicBytes;
import io.chronik.protocol.disk.DiskStatus.Use;
import io.chronik.protocol.disk.DiskStatus.WaitingTask;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Divides a disk among what takes it, and counts nothing twice. Pure.
///
/// @param topicBytes the open logs, by topic
/// @param filesBytes the [DataFiles], which include caches and search indexes
record DiskBreakdown(SpaceReport report, Map<String, Long> topicBytes, long filesBytes) {
    private static final int MAX_TOPICS = 5;
    private static final int MAX_TASKS = 20;
    private static final Set<SpaceUse> IN_LOGS = Set.of(SpaceUse.UPLOADED, SpaceUse.UNCOMPACTED, SpaceUse.HELD);
    private static final Set<SpaceUse> IN_FILES = Set.of(SpaceUse.CACHES, SpaceUse.SEARCH_INDEXES);

    Disk of(int node, Optional<Forecast> forecast) {
        long sizeBytes = report.usage().totalBytes();
        long freeBytes = report.usage().usableBytes();
        long logsBytes = topicBytes.values().stream().mapToLong(Long::longValue).sum();
        long restBytes = sizeBytes - freeBytes - logsBytes - sizeOf(Set.of(SpaceUse.values())) + sizeOf(IN_LOGS);
        // Sparse or compressed files take less than their length.
        restBytes = Math.max(0, restBytes);
        long otherDataBytes = Math.clamp(filesBytes - sizeOf(IN_FILES), 0, restBytes);
        return new Disk(
                node,
                sizeBytes,
                freeBytes,
                Math.clamp(report.roomBytes(), 0, freeBytes),
                logsBytes,
                largestTopics(),
                report.uses().stream().map(DiskBreakdown::use).toList(),
                otherDataBytes,
                restBytes - otherDataBytes,
                report.next().map(this::next),
                report.waiting().stream()
                        .map(wait -> new WaitingTask(wait.work(), wait.freeBytes() - freeBytes))
                        .filter(task -> task.neededBytes() > 0)
                        .sorted(Comparator.comparingLong(WaitingTask::neededBytes)
                                .reversed())
                        .limit(MAX_TASKS)
                        .toList(),
                forecast);
    }

    private long sizeOf(Set<SpaceUse> kinds) {
        return report.uses().stream()
                .filter(use -> kinds.contains(use.kind()))
                .mapToLong(SpaceReport.Use::sizeBytes)
                .sum();
    }

    private List<TopicBytes> largestTopics() {
        return topicBytes.entrySet().stream()
                .filter(topic -> topic.getValue() > 0)
                .map(topic -> new TopicBytes(topic.getKey(), topic.getValue()))
                .sorted(Comparator.comparingLong(TopicBytes::sizeBytes)
                        .reversed()
                        .thenComparing(TopicBytes::topic))
                .limit(MAX_TOPICS)
                .toList();
    }

    private static Use use(SpaceReport.Use use) {
        SpaceUse kind = use.kind();
        return new Use(kind.label(), kind.text(), use.sizeBytes(), use.yieldableBytes(), IN_LOGS.contains(kind));
    }

    /// The first kind also goes for the sake of later ones, and for waiting work if that loses nothing.
    private NextToGo next(SpaceReport.Use first) {
        SpaceUse kind = first.kind();
        long markBytes = 0;
        for (SpaceReport.Use use : report.uses())
            if (use.yieldableBytes() > 0) markBytes = Math.max(markBytes, use.minFreeBytes());
        for (WaitingWork.Wait wait : report.waiting())
            if (!kind.isLoss() && wait.freeBytes() < report.usage().totalBytes())
                markBytes = Math.max(markBytes, wait.freeBytes());
        return new NextToGo(kind.label(), kind.text(), first.yieldableBytes(), markBytes, kind.isLoss());
    }
}
