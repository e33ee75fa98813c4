package io.chronik.cli.link;

import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.StateDifference;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The text of a promotion: which topics accept producers now, and what was lost.
final class PromotionText {
    private PromotionText() {}

    static void print(Promotion promotion, PrintWriter out) {
        Table table = new Table("TOPIC", "STATUS", "DETAILS");
        boolean isAllHere = promotion
                .state()
                .map(StateDifference::lacking)
                .filter(List::isEmpty)
                .isPresent();
        String whole = isAllHere ? "nothing was lost" : "has all records and group offsets";
        for (Promotion.Topic topic : promotion.promoted())
            table.row(topic.topic(), "promoted", losses(topic).orElse(whole));
        promotion.notPromoted().forEach(topic -> table.row(topic.topic(), "not promoted", topic.cause()));
        table.print(out);
        if (!promotion.promoted().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(PromotionText::isWhole)) {
            out.println();
            lossesByPartition(promotion).print(out);
        }
        List<StateDifference> state = promotion.state().orElse(List.of());
        if (!state.isEmpty()) out.println();
        state.forEach(difference -> LinkText.line(out, difference.describe()));
    }

    /// Empty only if it is certain that no record or group offset was lost.
    static Optional<String> losses(Promotion.Topic topic) {
        long lost = 0;
        long aborted = 0;
        int unknown = 0;
        for (Promotion.Partition partition : topic.partitions()) {
            lost += partition.lostRecords().or(partition::lastKnownLag).orElse(0L);
            aborted += partition.abortedTransactions();
            if (partition.lostRecords().isEmpty()) unknown++;
        }
        List<String> losses = new ArrayList<>();
        if (lost > 0) losses.add("lost " + (unknown > 0 ? "at least " : "") + LinkText.count(lost, "record"));
        if (aborted > 0) losses.add("aborted " + LinkText.count(aborted, "open transaction"));
        if (unknown > 0)
            losses.add("the source's end is unknown for " + LinkText.count(unknown, "partition")
                    + ", so any later records there are lost");
        losses.addAll(topic.differences());
        if (losses.isEmpty() && !topic.identical().orElse(false))
            losses.add("the end offsets are equal; compare the rest with chronik link verify");
        return losses.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", losses));
    }

    private static boolean isWhole(Promotion.Partition partition) {
        return partition.lostRecords().orElse(-1L) == 0 && partition.abortedTransactions() == 0;
    }

    private static Table lossesByPartition(Promotion promotion) {
        Table table =
                new Table("TOPIC", "PARTITION", "END-OFFSET", "SOURCE-END", "LOST-RECORDS", "ABORTED-TRANSACTIONS");
        for (Promotion.Topic topic : promotion.promoted()) {
            for (Promotion.Partition each : topic.partitions()) {
                if (isWhole(each)) continue;
                String lost = each.lostRecords()
                        .map(String::valueOf)
                        .or(() -> each.lastKnownLag().map(lag -> ">=" + lag))
                        .orElse("unknown");
                String sourceEnd = LinkText.records(each.sourceEndOffset());
                table.row(
                        topic.topic(), each.partition(), each.endOffset(), sourceEnd, lost, each.abortedTransactions());
            }
        }
        return table;
    }
}
