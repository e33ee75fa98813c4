package io.chronik.quorum.host;

import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.quorum.directory.RaftEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.errors.NotLeaderException;

/// The proposals in progress, in order. Each one first waits, because the library accepts a limited number of bytes
/// at a time. It is then appended at an index, and finally committed and applied.
///
/// The monitor guards the queues; futures are completed outside of it.
final class Proposals {
    /// Bytes appended and not yet committed: three of the library's ten batches at most.
    private static final int WINDOW_BYTES = 16 << 20;

    /// Largest piece handed over at once. A proposal up to this size is one atomic batch of the log, unless it is a
    /// long run of [#INDEPENDENT] commands.
    private static final int PIECE_BYTES = 4 << 20;
    /// A follower does not fetch while it applies a batch, and a leader that sees no fetches resigns. So long runs of
    /// commands are appended this many at a time, each piece when the one before is committed.
    private static final int PACED_ENTRIES = 500;
    /// Two neighbouring commands of one of these types need not be committed together.
    private static final Set<Class<? extends Command>> INDEPENDENT = Set.of(
            Command.CreateTopic.class,
            Command.DeleteTopic.class,
            Command.SetConfig.class,
            Command.AssignPartition.class,
            SecurityCommand.SetCredential.class,
            SecurityCommand.SetQuotas.class);

    private final RaftClient<RaftEntry> client;
    private final Deque<Piece> waiting = new ArrayDeque<>();
    private final Deque<Appended> appended = new ArrayDeque<>();
    private int appendedBytes;
    private int presentEpoch;

    Proposals(RaftClient<RaftEntry> client) {
        this.client = client;
    }

    /// Completes with the index of the last command once it is committed and applied here. Fails with
    /// NOT_CONTROLLER if this node is not, or no longer, the leader in `epoch`; the commands may then still be
    /// committed.
    ///
    /// @throws PolicyViolationException if one entry is larger than a batch may be; nothing is proposed then
    CompletableFuture<Long> add(int epoch, List<RaftEntry> entries) {
        for (RaftEntry entry : entries) {
            if (entry.sizeBytes() > PIECE_BYTES)
                throw new PolicyViolationException("A change of " + entry.sizeBytes()
                        + " bytes is too large for the metadata log; the maximum is " + PIECE_BYTES);
        }
        CompletableFuture<Long> done = new CompletableFuture<>();
        List<Piece> pieces = pieces(epoch, entries, done);
        synchronized (this) {
            waiting.addAll(pieces);
        }
        pump();
        return done;
    }

    /// Appends the waiting pieces that fit in the window.
    void pump() {
        List<Piece> refused = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty() && hasRoom()) {
                Piece piece = waiting.removeFirst();
                if (!append(piece)) refused.add(piece);
            }
        }
        refused.forEach(Piece::fail);
    }

    private boolean hasRoom() {
        if (appended.isEmpty()) return true;
        return appendedBytes < WINDOW_BYTES
                && appended.getLast().piece().entries().size() < PACED_ENTRIES;
    }

    /// Everything up to `lastIndex`, which the leader of `epoch` wrote, is applied.
    void onApplied(int epoch, long lastIndex) {
        List<Appended> done = new ArrayList<>();
        synchronized (this) {
            while (!appended.isEmpty() && appended.peekFirst().lastIndex() <= lastIndex) {
                Appended first = appended.removeFirst();
                appendedBytes -= first.piece().bytes();
                done.add(first);
            }
        }
        for (Appended proposal : done) {
            if (proposal.piece().epoch() == epoch) {
                proposal.piece().succeed(proposal.lastIndex());
            } else {
                proposal.piece().fail();
            }
        }
        pump();
    }

    /// Fails all proposals of epochs before `epoch`.
    void onEpoch(int epoch) {
        List<Piece> lost = new ArrayList<>();
        synchronized (this) {
            presentEpoch = epoch;
            appended.stream().map(Appended::piece).forEach(lost::add);
            lost.addAll(waiting);
            lost.removeIf(piece -> piece.epoch() >= epoch);
            appended.removeIf(proposal -> proposal.piece().epoch() < epoch);
            waiting.removeIf(piece -> piece.epoch() < epoch);
            appendedBytes = appended.stream()
                    .mapToInt(proposal -> proposal.piece().bytes())
                    .sum();
        }
        lost.forEach(Piece::fail);
    }

    private boolean append(Piece piece) {
        if (piece.epoch() < presentEpoch) return false;
        try {
            long lastIndex = client.prepareAppend(piece.epoch(), piece.entries());
            appended.addLast(new Appended(piece, lastIndex));
            appendedBytes += piece.bytes();
            client.schedulePreparedAppend();
            return true;
        } catch (NotLeaderException e) {
            return false;
        }
    }

    private static List<Piece> pieces(int epoch, List<RaftEntry> entries, CompletableFuture<Long> done) {
        List<Piece> pieces = new ArrayList<>();
        List<RaftEntry> gathered = new ArrayList<>();
        int bytes = 0;
        for (RaftEntry entry : entries) {
            boolean full = !gathered.isEmpty() && bytes + entry.sizeBytes() > PIECE_BYTES;
            if (full || (gathered.size() >= PACED_ENTRIES && areIndependent(gathered.getLast(), entry))) {
                pieces.add(new Piece(epoch, List.copyOf(gathered), bytes, false, done));
                gathered.clear();
                bytes = 0;
            }
            gathered.add(entry);
            bytes += entry.sizeBytes();
        }
        pieces.add(new Piece(epoch, List.copyOf(gathered), bytes, true, done));
        return pieces;
    }

    private static boolean areIndependent(RaftEntry one, RaftEntry next) {
        Class<? extends Command> type = one.command().getClass();
        return INDEPENDENT.contains(type) && type.isInstance(next.command());
    }

    private record Piece(int epoch, List<RaftEntry> entries, int bytes, boolean last, CompletableFuture<Long> done) {
        void succeed(long index) {
            if (last) done.complete(index);
        }

        void fail() {
            done.completeExceptionally(
                    new NotControllerException("This is not the correct controller for this cluster."));
        }
    }

    private record Appended(Piece piece, long lastIndex) {}
}
