package io.chronik.tiers.collect;

import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.tiers.owner.Heartbeat;
import io.chronik.tiers.owner.OriginalCluster;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.store.WriteAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Knows whether this node may write to its store, and on the controller keeps the cluster's claim to it.
///
/// It lists the store's markers again and again, and after each change of the claim. Each new controller rotates the
/// claim at once ([ClaimProtocol]), which outdates every earlier copy of the data directories.
///
/// ```
///   Check:   Scheduled ──timer, new claim──▶ Running ──done──▶ Scheduled
///                                               └──new claim──▶ Outdated ──done──▶ Running
///   Access:  any ──a listing──▶ Writing, Denied or Doubted;  Writing ──a request fails──▶ Denied
///   Health:  Working ──a request fails──▶ Failing ──a check succeeds after the failure has expired──▶ Working
/// ```
///
/// The state belongs to the lane. The public methods are thread-safe and never block.
public final class StoreOwnership implements WriteAccess, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreOwnership.class);

    /// `chronik storage check` writes its probes here, also to a store without an owner.
    private static final String PROBES = "checks/";

    private final Lane lane;
    private final Steps steps;
    private final int nodeId;
    private final MetadataService metadata;
    private final ObjectStore store;
    private final ClaimProtocol claims;
    private final CollectSettings settings;
    private final Backoff backoff;
    private final OriginalCluster original = new OriginalCluster();

    private Check check = new Check.Scheduled(() -> {});
    private volatile Access access = new Access.Denied("");
    private volatile Health health = new Health.Working();
    private volatile boolean closed;
    private boolean rotatedAsController;
    private long retryMs;
    private long pausedUntilMs;
    private long pauseMs;

    private sealed interface Check {
        record Scheduled(Lane.Timer timer) implements Check {}

        record Running() implements Check {}

        /// Running, and the next follows at once.
        record Outdated() implements Check {}
    }

    /// What the last listing has shown.
    private sealed interface Access {
        /// The problem, for the operator; empty if there is none.
        String problem();

        record Writing(long generation, String problem) implements Access {}

        record Denied(String problem) implements Access {}

        /// Denied for a reason that [may be transient][Ownership#mayBeTransient], and so is no problem at first.
        record Doubted(boolean isCopy, long sinceMs, String problem) implements Access {}
    }

    private sealed interface Health {
        record Working() implements Health {}

        /// Until `expiresMs`, it stays a finding even if checks succeed.
        record Failing(String text, long expiresMs) implements Health {}
    }

    public StoreOwnership(
            Lane lane,
            int nodeId,
            MetadataService metadata,
            ObjectStore store,
            LongSupplier random,
            CollectSettings settings) {
        this.lane = lane;
        this.steps = new Steps(lane);
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.store = store;
        this.claims = new ClaimProtocol(steps, metadata, store, random);
        this.settings = settings;
        this.backoff = new Backoff(settings.minRetryMs(), settings.maxRetryMs());
        this.retryMs = settings.minRetryMs();
        this.pausedUntilMs = lane.nowMs();
    }

    public void start() {
        metadata.addListener(delta -> {
            boolean changed = delta.everything()
                    || !delta.before()
                            .tiers()
                            .claim()
                            .equals(delta.after().tiers().claim())
                    || MetadataVersions.finalized(delta.before()) != MetadataVersions.finalized(delta.after());
            lane.execute(() -> onImage(changed));
        });
    }

    @Override
    public OptionalLong generation() {
        return !closed && access instanceof Access.Writing writing
                ? OptionalLong.of(writing.generation())
                : OptionalLong.empty();
    }

    /// Stops writing until a listing succeeds, unless the failure is about a single object.
    @Override
    public void onFailure(Throwable thrown) {
        StoreFailure.in(thrown)
                .filter(cause -> cause.kind() != StoreFailure.Kind.CONTENT)
                .ifPresent(cause -> lane.execute(() -> onReported(cause)));
    }

    /// One sentence for each problem with the store or its ownership.
    public List<String> findings() {
        String failure = health instanceof Health.Failing failing ? failing.text() : "";
        return Stream.of(access.problem(), failure)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /// Makes this cluster the owner, whoever was. The objects that it does not refer to become garbage after
    /// `retentionMs`. Works on any node, also before [#start]. After a failure, call it again.
    ///
    /// @return the new generation
    public CompletableFuture<Long> takeOver(long nowMs, long retentionMs) {
        CompletableFuture<Long> taken = claims.takeOver(nowMs, retentionMs);
        steps.whenDone(taken, failed -> {
            if (failed.isPresent()) return;
            LOG.atInfo().addKeyValue("url", store.url()).log("took over the object store");
            check();
        });
        return taken;
    }

    @Override
    public void close() {
        closed = true;
    }

    ObjectStore store() {
        return store;
    }

    ClaimProtocol claims() {
        return claims;
    }

    /// Whether another cluster with this one's id owns the store.
    boolean isCopy() {
        return access instanceof Access.Doubted doubted && doubted.isCopy();
    }

    private void onImage(boolean claimChanged) {
        boolean isNewController = isController()
                && !rotatedAsController
                && generation().isPresent()
                && access.problem().isEmpty();
        if (!isController()) rotatedAsController = false;
        if (claimChanged) retryMs = settings.minRetryMs();
        if (claimChanged || (isNewController && health instanceof Health.Working && check instanceof Check.Scheduled))
            check();
    }

    private void onReported(StoreFailure cause) {
        boolean isRepeated = health instanceof Health.Failing failing && lane.nowMs() < failing.expiresMs();
        report(cause, lane.nowMs() + 2 * settings.maxRetryMs());
        if (generation().isEmpty()) return;
        if (cause.kind() == StoreFailure.Kind.NO_SUCH_OBJECT || cause.kind() == StoreFailure.Kind.DAMAGED_OBJECT) {
            rescheduleCheck(settings.maxRetryMs());
            return;
        }
        // A store that lists but rejects writes passes every probe, so the pause has a backoff of its own.
        pauseMs = backoff.after(isRepeated ? pauseMs : 0);
        pausedUntilMs = lane.nowMs() + pauseMs;
        stopWriting();
        rescheduleCheck(pauseMs);
    }

    private void stopWriting() {
        if (access instanceof Access.Writing) access = new Access.Denied(access.problem());
    }

    private void check() {
        if (closed) return;
        if (!(check instanceof Check.Scheduled(Lane.Timer timer))) {
            check = new Check.Outdated();
            return;
        }
        timer.cancel();
        startCheck();
    }

    private void startCheck() {
        check = new Check.Running();
        steps.whenDone(steps.start(() -> steps.then(claims.markerKeys(), this::onMarkers)), this::onChecked);
    }

    private CompletableFuture<Void> onMarkers(List<String> keys) {
        ClusterImage image = metadata.image();
        Optional<StoreClaim> claim = image.tiers().claim();
        Ownership ownership = claims.ownership(keys, image);
        if (ownership.state() == Ownership.State.UNCLAIMED) return onUnclaimed(image);
        if (ownership.state() == Ownership.State.RECOVERED) {
            return steps.accept(
                    Heartbeat.read(store),
                    heartbeat -> publish(
                            ownership.given(
                                    original.onRead(heartbeat, image.recovery().generation(), lane.nowMs()),
                                    store.url()),
                            claim));
        }
        publish(ownership, claim);
        if (!isController()) return Steps.done();
        if (ownership.state() == Ownership.State.ROTATING)
            return steps.accept(claims.mark(claim.orElseThrow()), _ -> check());
        if (ownership.state() != Ownership.State.OWNED || rotatedAsController) return Steps.done();
        return steps.accept(claims.rotate(claim.orElseThrow()), _ -> rotatedAsController = true);
    }

    private CompletableFuture<Void> onUnclaimed(ClusterImage image) {
        Optional<StoreClaim> claim = image.tiers().claim();
        if (MetadataVersions.finalized(image) < MetadataVersions.TIERS) {
            String text = MetadataVersions.notFinalized(image, MetadataVersions.TIERS, "chronik.storage.url");
            publish(new Ownership(Ownership.State.UNCLAIMED, text), claim);
            return Steps.done();
        }
        return steps.then(findObject(""), found -> {
            if (found.isPresent() && !found.get().startsWith(OwnerMarker.PREFIX)) {
                publish(Ownership.occupied(store.url(), found.get()), claim);
                return Steps.done();
            }
            publish(
                    new Ownership(
                            Ownership.State.UNCLAIMED,
                            "The controller has not claimed the store " + store.url()
                                    + ", so nothing is uploaded. Check that all nodes have the same chronik.storage.url."),
                    claim);
            if (found.isPresent() || !isController()) return Steps.done();
            rotatedAsController = false;
            boolean isBegun = claim.isPresent() && claim.get().url().equals(store.url());
            long next = claim.map(StoreClaim::generation).orElse(0L) + 1;
            CompletableFuture<?> claimed =
                    isBegun ? claims.mark(claim.orElseThrow()) : claims.change(claim, next, Ownership.NO_TOKEN);
            return steps.accept(claimed, _ -> check());
        });
    }

    /// The key of some object that is no probe, from the page `continuation` on.
    private CompletableFuture<Optional<String>> findObject(String continuation) {
        return steps.then(store.list("", continuation), page -> {
            Optional<String> found = page.entries().stream()
                    .map(ObjectStore.Entry::key)
                    .filter(key -> !key.startsWith(PROBES))
                    .min(Comparator.naturalOrder());
            return found.isEmpty() && page.hasMore()
                    ? findObject(page.next())
                    : CompletableFuture.completedFuture(found);
        });
    }

    private void publish(Ownership ownership, Optional<StoreClaim> claim) {
        String before = access.problem();
        access = accessUnder(ownership, claim, lane.nowMs());
        String problem = access.problem();
        if (!problem.isEmpty() && !problem.equals(before))
            LOG.atWarn().addKeyValue("problem", problem).log("the object store needs attention");
    }

    private Access accessUnder(Ownership ownership, Optional<StoreClaim> claim, long nowMs) {
        if (ownership.allowsWriting() && !Ownership.isFirst(claim.orElseThrow()) && nowMs >= pausedUntilMs)
            return new Access.Writing(claim.orElseThrow().generation(), ownership.problem());
        if (!ownership.mayBeTransient()) return new Access.Denied(ownership.problem());
        long sinceMs = access instanceof Access.Doubted doubted ? doubted.sinceMs() : nowMs;
        String problem = nowMs - sinceMs >= settings.maxRetryMs() ? ownership.problem() : "";
        return new Access.Doubted(ownership.state() == Ownership.State.COPY, sinceMs, problem);
    }

    private void onChecked(Optional<Throwable> thrown) {
        if (closed) return;
        Optional<StoreFailure> cause = thrown.flatMap(StoreFailure::in);
        if (cause.isPresent()) {
            stopWriting();
            report(cause.get(), lane.nowMs());
        } else if (thrown.isPresent()) {
            LOG.atDebug().addKeyValue("cause", Steps.describe(thrown.get())).log("cannot change the store's claim yet");
        } else if (health instanceof Health.Failing failing && lane.nowMs() >= failing.expiresMs()) {
            health = new Health.Working();
            LOG.atInfo().addKeyValue("url", store.url()).log("the object store works again");
        }
        if (check instanceof Check.Outdated) {
            startCheck();
        } else if (thrown.isEmpty() && generation().isPresent()) {
            retryMs = settings.minRetryMs();
            checkIn(health instanceof Health.Working ? settings.checkIntervalMs() : settings.maxRetryMs());
        } else {
            checkIn(retryMs);
            retryMs = backoff.after(retryMs);
        }
    }

    /// A running check schedules the next one itself.
    private void rescheduleCheck(long delayMs) {
        if (!(check instanceof Check.Scheduled(Lane.Timer timer))) return;
        timer.cancel();
        checkIn(delayMs);
    }

    private void checkIn(long delayMs) {
        check = new Check.Scheduled(lane.after(delayMs, this::check));
    }

    private void report(StoreFailure cause, long expiresMs) {
        String summary = "The object store " + store.url() + " " + describe(cause.kind()) + ": ";
        if (!(health instanceof Health.Failing failing && failing.text().startsWith(summary))) {
            LOG.atWarn()
                    .addKeyValue("url", store.url())
                    .addKeyValue("kind", cause.kind())
                    .addKeyValue("cause", cause.getMessage())
                    .log("a request to the object store failed");
        }
        health = new Health.Failing(summary + cause.getMessage(), expiresMs);
    }

    private static String describe(StoreFailure.Kind kind) {
        return switch (kind) {
            case NO_SUCH_OBJECT -> "lacks an object";
            case DAMAGED_OBJECT -> "has a damaged object";
            case NO_SUCH_BUCKET -> "does not exist";
            case WRONG_REGION -> "is in another region";
            case AUTHENTICATION -> "does not accept this node's credentials";
            case EXPIRED_CREDENTIALS -> "reports that this node's credentials have expired";
            case ACCESS_DENIED -> "denies access";
            case TLS -> "fails the TLS handshake";
            case THROTTLED -> "throttles requests";
            case TIMEOUT -> "does not respond in time";
            case UNREACHABLE -> "is unreachable";
            case TRUNCATED -> "sends truncated responses";
            case SERVER_ERROR -> "responds with errors";
            case CONTENT -> "was sent an unreadable object";
        };
    }

    private boolean isController() {
        return metadata.controllerId() == nodeId;
    }
}
