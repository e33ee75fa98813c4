package io.chronik.queues.redrive;

import io.chronik.admin.redrive.RedriveResponse.Outcome;
import io.chronik.base.Cap;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.redrive.LedgerRequest.Candidate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The state of every dead letter that was ever returned. One write both returns a letter and rules out returning it
/// again, so a redrive can be interrupted anywhere. Pure; not thread-safe.
///
/// A decision changes nothing. The caller makes its changes durable, and then [applies][#apply] them.
final class Ledger {
    /// The heap of a page apart from its runs.
    private static final int PAGE_BYTES = 160;

    /// Bounds the size of one write.
    private static final Cap MAX_PAGES = Cap.of("queues.ledger-pages", 256, 1);

    /// @param page null deletes it
    record Change(QueueId queue, LetterId start, @Nullable LedgerPage page) {}

    record Decision(List<Change> changes, LedgerResponse response) {}

    private final Map<QueueId, NavigableMap<LetterId, LedgerPage>> queues = new LinkedHashMap<>();
    private long heapBytes;

    /// No page of the request's partition may be [in doubt][#isInDoubt].
    Decision decide(LedgerRequest.Return request, LetterLogs logs) {
        Draft draft = new Draft();
        List<Outcome> outcomes = new ArrayList<>();
        Map<QueueId, List<QueueId>> namesakes = new HashMap<>();
        List<Uuid> formerIds = logs.formerIds(request.logStart());
        int returned = 0;
        for (Candidate candidate : request.candidates()) {
            if (returned == request.limit()) break;
            int state = candidate.isDuplicate() ? LetterState.FINISHED : LetterState.RETURNED;
            if (wasReturned(
                    draft, candidate, namesakes.computeIfAbsent(candidate.queue(), this::namesakesOf), formerIds)) {
                outcomes.add(Outcome.RETURNED_BEFORE);
                continue;
            }
            draft.raise(candidate.queue(), candidate.letter(), state);
            outcomes.add(candidate.isDuplicate() ? Outcome.DUPLICATE : Outcome.RETURNED);
            if (!candidate.isDuplicate()) returned++;
        }
        List<Change> changes = new ArrayList<>();
        if (!request.dryRun()) {
            changes.addAll(finishedBefore(request.logStart(), formerIds));
            changes.addAll(draft.changes(LedgerPage.NO_EPOCH, logs.leaderEpoch(request.logStart())));
        }
        return new Decision(changes, new LedgerResponse.Returned(outcomes));
    }

    /// A letter names its source topic only by name, so its job may have been finished in an earlier topic of that
    /// name.
    private static boolean wasReturned(
            Draft draft, Candidate candidate, List<QueueId> namesakes, List<Uuid> formerIds) {
        for (LetterId letter : candidate.letter().withFormer(formerIds)) {
            if (draft.stateOf(candidate.queue(), letter) != LetterState.NOT_RETURNED) return true;
            for (QueueId other : namesakes) if (draft.stateOf(other, letter) == LetterState.FINISHED) return true;
        }
        return false;
    }

    /// The queues of the same group and partition in other topics.
    private List<QueueId> namesakesOf(QueueId queue) {
        return queues.keySet().stream()
                .filter(other -> other.partition() == queue.partition()
                        && other.groupId().equals(queue.groupId())
                        && !other.equals(queue))
                .toList();
    }

    /// Whether the dead-letter partition of `letter` may have lost letters that the ledger knows.
    boolean isInDoubt(LetterId letter, LetterLogs logs) {
        for (LetterId id : letter.withFormer(logs.formerIds(letter))) {
            for (var pages : queues.values()) {
                for (var page : pages.subMap(id.at(0), id.at(Long.MAX_VALUE)).entrySet())
                    if (logs.isInDoubt(page.getKey(), page.getValue())) return true;
            }
        }
        return false;
    }

    /// Whether a letter that `queue` would be given may have been replaced by another.
    boolean isInDoubt(QueueId queue, LetterLogs logs) {
        return pagesOf(queue).entrySet().stream()
                .anyMatch(page -> page.getValue().unfinishedCount() > 0
                        && logs.mayHaveOtherLetters(page.getKey(), page.getValue()));
    }

    /// Rewrites some of the pages whose dead-letter partitions have lost letters, because new letters get their
    /// offsets.
    List<Change> follow(LetterLogs logs) {
        return rewritten((_, start, page) -> logs.followed(start, page));
    }

    private interface Rewrite {
        /// Empty if the page stays.
        Optional<LedgerPage> of(QueueId queue, LetterId start, LedgerPage page);
    }

    private List<Change> rewritten(Rewrite rewrite) {
        List<Change> changes = new ArrayList<>();
        queues.forEach((queue, pages) -> pages.forEach((start, page) -> {
            if (MAX_PAGES.isReachedBy(changes.size())) return;
            rewrite.of(queue, start, page)
                    .ifPresent(next -> changes.add(new Change(queue, start, next.usedCount() == 0 ? null : next)));
        }));
        return changes;
    }

    /// Deletes the finished pages whose dead letters have all left their topic.
    private List<Change> finishedBefore(LetterId logStart, List<Uuid> formerIds) {
        List<Change> deletions = new ArrayList<>();
        for (LetterId first : logStart.withFormer(formerIds)) {
            queues.forEach((queue, pages) -> pages.subMap(first.at(0), LedgerPage.startOf(first))
                    .forEach((start, page) -> {
                        if (page.unfinishedCount() == 0 && !MAX_PAGES.isReachedBy(deletions.size()))
                            deletions.add(new Change(queue, start, null));
                    }));
        }
        return deletions;
    }

    /// The pages that letters are taken from are written even if their states stay the same. That stores the leader
    /// epoch, and shows that this ledger is still the current one.
    Decision decide(LedgerRequest.Exchange request) {
        QueueId queue = request.queue();
        NavigableMap<LetterId, LedgerPage> pages = pagesOf(queue);
        if (pages.values().stream().anyMatch(page -> page.leaderEpoch() > request.leaderEpoch()))
            return new Decision(List.of(), new LedgerResponse.Fenced());
        long unfinished = unfinishedCount(queue);
        Draft draft = new Draft();
        for (StoredLetter change : request.changes()) {
            int before = draft.stateOf(queue, change.letter());
            if (before == LetterState.NOT_RETURNED) continue; // Its page was deleted.
            draft.raise(queue, change.letter(), change.state());
            if (before != LetterState.FINISHED && change.state() == LetterState.FINISHED) unfinished--;
        }
        List<StoredLetter> taken = new ArrayList<>();
        int pageCount = 0;
        LetterId from = request.from().orElse(LetterId.FIRST);
        for (var page : pages.tailMap(LedgerPage.startOf(from)).entrySet()) {
            if (taken.size() == request.wanted() || MAX_PAGES.isReachedBy(pageCount)) break;
            if (page.getValue().unfinishedCount() == 0) continue;
            LetterId start = page.getKey();
            int[] states = draft.edit(queue, start);
            int takenBefore = taken.size();
            for (int i = start.compareTo(from) < 0 ? LedgerPage.indexOf(from) : 0;
                    i < states.length && taken.size() < request.wanted();
                    i++) {
                if (LetterState.isUnfinished(states[i]))
                    taken.add(new StoredLetter(start.at(start.offset() + i), states[i]));
            }
            if (taken.size() > takenBefore) pageCount++;
        }
        return new Decision(
                draft.changes(request.leaderEpoch(), LedgerPage.NO_EPOCH),
                new LedgerResponse.Exchanged(taken, unfinished));
    }

    List<LedgerResponse.QueueCount> counts(String groupId) {
        return queues.keySet().stream()
                .filter(queue -> queue.groupId().equals(groupId) && unfinishedCount(queue) > 0)
                .map(queue -> new LedgerResponse.QueueCount(queue, unfinishedCount(queue)))
                .toList();
    }

    long unfinishedCount(QueueId queue) {
        return pagesOf(queue).values().stream()
                .mapToLong(LedgerPage::unfinishedCount)
                .sum();
    }

    /// The first unfinished letter of each dead-letter partition that has one.
    List<LetterId> firstUnfinished() {
        Map<LetterId, LetterId> byPartition = new TreeMap<>();
        for (var pages : queues.values()) {
            pages.forEach((start, page) -> {
                LetterId known = byPartition.get(start.at(0));
                if (page.unfinishedCount() == 0 || (known != null && known.offset() < start.offset())) return;
                LetterId first = start.at(start.offset() + page.firstUnfinishedIndex());
                if (known == null || first.offset() < known.offset()) byPartition.put(start.at(0), first);
            });
        }
        return List.copyOf(byPartition.values());
    }

    /// Deletes some of the pages whose dead-letter topic is gone. Where the source topic is gone, the finished letters
    /// stay finished, and the others can be returned to a new topic of its name.
    List<Change> withoutTopics(Predicate<Uuid> isSourceGone, Predicate<Uuid> areLettersGone) {
        return rewritten((queue, start, page) -> areLettersGone.test(start.topicId())
                ? Optional.of(LedgerPage.EMPTY)
                : Optional.of(page)
                        .filter(_ -> page.unfinishedCount() > 0 && isSourceGone.test(queue.topicId()))
                        .map(LedgerPage::finished));
    }

    /// Rewrites some of the pages in which `withdrawn` has unfinished letters, which can then be returned again.
    List<Change> withoutUnfinished(QueueId withdrawn) {
        return rewritten((queue, _, page) -> queue.equals(withdrawn) && page.unfinishedCount() > 0
                ? Optional.of(page.finished())
                : Optional.empty());
    }

    /// How much the heap would grow by `changes`.
    long growthBytes(List<Change> changes) {
        return changes.stream().mapToLong(this::growthBytes).sum();
    }

    private long growthBytes(Change change) {
        return bytesOf(change.page()) - bytesOf(pagesOf(change.queue()).get(change.start()));
    }

    private static long bytesOf(@Nullable LedgerPage page) {
        return page == null ? 0 : PAGE_BYTES + page.sizeBytes();
    }

    void apply(Change change) {
        heapBytes += growthBytes(change);
        NavigableMap<LetterId, LedgerPage> pages = queues.computeIfAbsent(change.queue(), _ -> new TreeMap<>());
        if (change.page() == null) pages.remove(change.start());
        else pages.put(change.start(), change.page());
        if (pages.isEmpty()) queues.remove(change.queue());
    }

    long heapBytes() {
        return heapBytes;
    }

    private NavigableMap<LetterId, LedgerPage> pagesOf(QueueId queue) {
        return queues.getOrDefault(queue, Collections.emptyNavigableMap());
    }

    /// The pages that a decision has read, and those that it writes.
    private final class Draft {
        private record Key(QueueId queue, LetterId start) {}

        private final Map<Key, int[]> read = new LinkedHashMap<>();
        private final Map<Key, int[]> edited = new LinkedHashMap<>();

        int stateOf(QueueId queue, LetterId letter) {
            return states(new Key(queue, LedgerPage.startOf(letter)))[LedgerPage.indexOf(letter)];
        }

        void raise(QueueId queue, LetterId letter, int state) {
            edit(queue, LedgerPage.startOf(letter))[LedgerPage.indexOf(letter)] =
                    Math.max(state, stateOf(queue, letter));
        }

        int[] edit(QueueId queue, LetterId start) {
            return edited.computeIfAbsent(new Key(queue, start), this::states);
        }

        private int[] states(Key key) {
            return read.computeIfAbsent(key, _ -> stored(key).states());
        }

        private LedgerPage stored(Key key) {
            return pagesOf(key.queue()).getOrDefault(key.start(), LedgerPage.EMPTY);
        }

        List<Change> changes(int leaderEpoch, int letterEpoch) {
            List<Change> changes = new ArrayList<>();
            edited.forEach((key, states) -> changes.add(new Change(
                    key.queue(),
                    key.start(),
                    LedgerPage.of(
                            states,
                            Math.max(leaderEpoch, stored(key).leaderEpoch()),
                            Math.max(letterEpoch, stored(key).letterEpoch())))));
            return changes;
        }
    }
}
