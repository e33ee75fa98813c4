package io.chronik.tiers.upkeep;

import io.chronik.admin.backup.ObjectIssue;
import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a leader knows about the objects of one partition's copy, and the work that is due on them: an [ObjectCheck],
/// an [ObjectImport], or a new copy. Owned by the copier's lane, except for [#issue()].
public final class CopyUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(CopyUpkeep.class);
    private static final Backoff BACKOFF = new Backoff(500, 15_000);

    /// A single failure is usually followed by a success.
    private static final int FAILURES_TO_REPORT = 3;

    private final Lane lane;
    private final IntConsumer onRepaired;

    private boolean isEmpty;
    private boolean mayBeForeign;
    private boolean isForeign;
    private ObjectCheck.Result checked = ObjectCheck.Result.NONE;
    private Optional<String> foreignDamage = Optional.empty();
    private boolean canRecopy;
    private boolean isRecopyDue;

    // Requests are numbered, because a check answers only those from before its start.
    private long requested;
    private long awaited;
    private long answered;
    private long requestedMs = Long.MIN_VALUE;
    private long sampleBytes;

    private boolean hadTurn;
    private long retryAtMs = Long.MIN_VALUE;
    private int failureCount;
    private String failure = "";
    private volatile Optional<ObjectIssue> issue = Optional.empty();

    /// @param isRestored whether the copy can have objects in another store
    /// @param onRepaired gets the number of objects that were written again
    public CopyUpkeep(Lane lane, RemoteLog inherited, boolean isRestored, IntConsumer onRepaired) {
        this.lane = lane;
        this.onRepaired = onRepaired;
        this.isEmpty = inherited.isEmpty();
        this.mayBeForeign = isRestored && !isEmpty;
        this.isForeign =
                mayBeForeign && !inherited.manifest().orElseThrow().url().isEmpty();
        if (isEmpty) requestedMs = lane.nowMs();
        publish();
    }

    /// Any thread.
    public Optional<ObjectIssue> issue() {
        return issue;
    }

    boolean hasObjects() {
        return !isEmpty;
    }

    /// `Long.MIN_VALUE` if an earlier leader has made the copy, and this one has not checked it.
    long requestedMs() {
        return requestedMs;
    }

    boolean isRepairing() {
        return issue.filter(known -> known.kind() == ObjectIssue.Kind.REPAIRING).isPresent();
    }

    boolean isAwaited() {
        return awaited > answered;
    }

    void requestCheck(long bytes, boolean isAwaited) {
        sampleBytes = requested > answered ? Math.max(sampleBytes, bytes) : bytes;
        requested++;
        requestedMs = lane.nowMs();
        if (isAwaited) awaited = requested;
        publish();
    }

    /// Call it with each state of the copy.
    public void onSeen(RemoteLog log) {
        if (log.isEmpty() && !isEmpty) onReplaced();
        isEmpty = log.isEmpty();
    }

    /// The committed copy has none of the former objects.
    public void onReplaced() {
        checked = ObjectCheck.Result.NONE;
        foreignDamage = Optional.empty();
        mayBeForeign = false;
        isForeign = false;
        isRecopyDue = false;
        answered = requested;
        failureCount = 0;
        publish();
    }

    /// Whether only a new copy of the local log can repair the damage.
    public boolean isRecopyDue() {
        return isRecopyDue;
    }

    /// An upload or the load of a manifest begins. If a new copy fails, the next check asks for another.
    public void onOtherTransfer(boolean replacesCopy) {
        hadTurn = false;
        if (replacesCopy) isRecopyDue = false;
    }

    /// When [#start] should be called, or `Long.MAX_VALUE`. It takes turns with the partition's other transfers.
    public long dueAtMs(boolean isOtherDue) {
        boolean hasWork = !isEmpty && (isCheckDue() || mayBeForeign);
        return hasWork && !(isOtherDue && hadTurn) ? retryAtMs : Long.MAX_VALUE;
    }

    private boolean isCheckDue() {
        return requested > answered || checked.hasMore();
    }

    /// Completes on the lane, with a manifest to commit if there is one. A failure is kept for [#issue()].
    public CompletableFuture<Optional<ObjectImport.Imported>> start(UpkeepContext context) {
        hadTurn = true;
        canRecopy = !context.log().mode().isServed()
                || context.log().startOffset() == context.local().startOffset();
        // If one of the two keeps failing, the other still gets its turn.
        boolean checks = isCheckDue() && !(mayBeForeign && failureCount % 2 == 1);
        long request = requested;
        CompletableFuture<Optional<ObjectImport.Imported>> work = checks
                ? new ObjectCheck(context, checked, checked.hasMore() ? 0 : sampleBytes)
                        .start()
                        .thenAcceptAsync(result -> onChecked(context, result, request), lane::execute)
                        .thenApply(_ -> Optional.empty())
                : new ObjectImport(context).start().thenApplyAsync(this::onImported, lane::execute);
        return work.handleAsync(
                (imported, thrown) -> {
                    if (thrown == null) failureCount = 0;
                    else onFailure(thrown, checks);
                    publish();
                    return thrown == null ? imported : Optional.empty();
                },
                lane::execute);
    }

    private void onChecked(UpkeepContext context, ObjectCheck.Result result, long request) {
        boolean isDamaged = result.damage().isPresent() && !result.hasMore();
        if (isDamaged && !result.damage().equals(checked.damage())) {
            LOG.atError()
                    .addKeyValue("partition", context.id())
                    .addKeyValue("object", result.damage().orElseThrow())
                    .addKeyValue("copiesAgain", canRecopy)
                    .log("an object is missing or damaged in the store");
        }
        checked = result;
        answered = Math.max(answered, request);
        isRecopyDue = isDamaged && canRecopy;
        onRepaired.accept(result.repairedCount());
    }

    private Optional<ObjectImport.Imported> onImported(Optional<ObjectImport.Imported> imported) {
        mayBeForeign = imported.isPresent();
        isForeign = mayBeForeign;
        foreignDamage = Optional.empty();
        return imported;
    }

    private void onFailure(Throwable thrown, boolean checks) {
        failure = StoreFailure.in(thrown).map(StoreFailure::getMessage).orElseGet(thrown::toString);
        retryAtMs = lane.nowMs() + BACKOFF.afterFailures(failureCount++);
        if (checks) return;
        isRecopyDue = canRecopy;
        if (UpkeepContext.isDamage(thrown) || StoreFailure.is(thrown, StoreFailure.Kind.NO_SUCH_BUCKET))
            foreignDamage = Optional.of(failure);
    }

    private void publish() {
        Optional<String> damage = checked.damage().or(() -> foreignDamage);
        String why = failureCount >= FAILURES_TO_REPORT ? failure : "";
        if (damage.isPresent())
            issue = of(
                    canRecopy || checked.hasMore() ? ObjectIssue.Kind.REPAIRING : ObjectIssue.Kind.LOST, damage.get());
        else if (isForeign) issue = of(ObjectIssue.Kind.FOREIGN, why);
        else if (isAwaited() || mayBeForeign || !why.isEmpty()) issue = of(ObjectIssue.Kind.UNCHECKED, why);
        else issue = Optional.empty();
    }

    private static Optional<ObjectIssue> of(ObjectIssue.Kind kind, String detail) {
        return Optional.of(new ObjectIssue(kind, 1, detail));
    }
}
