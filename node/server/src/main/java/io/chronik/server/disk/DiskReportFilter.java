package io.chronik.server.disk;

import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.WaitingTask;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Removes from a disk's report the names of topics that the caller may not describe. Pure.
record DiskReportFilter(Predicate<String> exists, Predicate<String> mayDescribe) {
    Disk of(Disk disk) {
        return disk.withNames(
                disk.largestTopics().stream()
                        .filter(each -> mayDescribe.test(each.topic()))
                        .toList(),
                disk.waiting().stream()
                        .map(each -> isVisible(each.task()) ? each : new WaitingTask("a task", each.neededBytes()))
                        .toList());
    }

    /// A task is plain text, such as "the compaction of orders-0". Its last word may be a topic that is gone by now.
    boolean isVisible(String task) {
        List<String> words = Arrays.asList(task.split("[^\\w.-]+"));
        return words.stream().flatMap(DiskReportFilter::topicsIn).filter(exists).allMatch(mayDescribe)
                && topicsIn(words.getLast()).anyMatch(mayDescribe);
    }

    private static Stream<String> topicsIn(String word) {
        return Stream.of(word, word.replaceFirst("-\\d+$", ""));
    }
}
