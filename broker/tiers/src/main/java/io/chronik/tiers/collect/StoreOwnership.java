package io.chronik.tiers.collect;

import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.server.controller.MetadataService;
import io.chronik.tiers.owner.Heartbeat;
import io.chronik.tiers.owner.OriginalCluster;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.owner.Takeover;
import io.chronik.tiers.store.WriteAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Knows whether this node may write to its store, and on the controller keeps the cluster's claim to it.
///
/// A claim changes in three steps: commit it, write its [OwnerMarker], and list the markers to confirm that it is the
/// only newest one. Any controller finishes a change that another has begun. Only a confirmed claim is rotated, so of
/// two clusters that share a past, the first to rotate locks the other out. Each new controller rotates at once, which
/// outdates every earlier copy of the data directories.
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
    private final LongSupplier random;
    private final CollectSettings settings;
    private final Backoff backoff;
    private final OriginalCluster original = new OriginalCluster();

    private Lane.Timer timer = () -> {};
    private boolean checking;
    private boolean checkAgain;
    private boolean rotatedAsController;
    private long retryMs;
    private long doubtfulSinceMs = -1;
    /// Until then, the failure that another part has reported stays a finding.
    private long failureExpiresMs;
    private long pausedUntilMs;
    private long pauseMs;

    private volatile boolean closed;
    private volatile boolean isCopy;
    private volatile OptionalLong generation = OptionalLong.empty();
    private volatile String problem = "";
    private volatile String failure = "";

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
        this.random = random;
        this.settings = settings;
        this.backoff = new Backoff(settings.minRetryMs(), settings.maxRetryMs());
        this.retryMs = settings.minRetryMs();
        this.pausedUntilMs = lane.nowMs();
        this.failureExpiresMs = lane.nowMs();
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
        return generation;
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
        return Stream.of(problem, failure).filter(text -> !text.isEmpty()).toList();
    }

    /// Makes this cluster the owner, whoever was. The objects that it does not refer to become garbage after
    /// `retentionMs`. Works on any node, also before [#start]. After a failure, call it again.
    ///
    /// @return the new generation
    public CompletableFuture<Long> takeOver(long nowMs, long retentionMs) {
        CompletableFuture<Long> taken = steps.start(() -> steps.then(markerKeys(), keys -> {
            long ours = claim().map(StoreClaim::generation).orElse(0L);
            // The owner may have committed one generation more than it has written.
            long next = Math.max(ours, Ownership.newestGeneration(keys)) + 2;
            Optional<StoreClaim> from = claim();
            return steps.then(Takeover.record(store, next, nowMs, retentionMs), _ -> change(from, next, newToken()));
        }));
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
        generation = OptionalLong.empty();
    }

    ObjectStore store() {
        return store;
    }

    /// Whether another cluster with this one's id owns the store.
    boolean isCopy() {
        return isCopy;
    }

    /// Begins the next generation, and returns it once it is confirmed.
    CompletableFuture<Long> rotate() {
        return steps.then(confirm(), claim -> change(Optional.of(claim), claim.generation() + 1, claim.token()));
    }

    /// Completes with the claim if the store has its marker and no newer one.
    CompletableFuture<StoreClaim> confirm() {
        return steps.then(steps.start(this::markerKeys), keys -> CompletableFuture.completedFuture(confirmed(keys)));
    }

    private StoreClaim confirmed(List<String> keys) {
        ClusterImage image = metadata.image();
        Ownership ownership = ownership(keys, image);
        if (ownership.state() == Ownership.State.OWNED)
            return image.tiers().claim().orElseThrow();
        throw new NotOwner(
                ownership.problem().isEmpty()
                        ? "The claim of the store " + store.url() + " is not complete yet."
                        : ownership.problem());
    }

    /// The cluster does not own the store, or cannot be sure at the moment.
    static final class NotOwner extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotOwner(String message) {
            super(message);
        }
    }

    private CompletableFuture<Long> change(Optional<StoreClaim> from, long next, Uuid previousToken) {
        Uuid expected = from.map(StoreClaim::token).orElse(Ownership.NO_TOKEN);
        var change = new ClaimChanges.Change(expected, store.url(), next, newToken(), previousToken);
        return steps.then(ClaimChanges.DECISION.submit(metadata, change), committed -> {
            if (!committed)
                throw new NotOwner("The claim of the store " + store.url() + " has just changed. Try again.");
            return steps.then(steps.then(mark(change.claim()), _ -> markerKeys()), keys -> {
                // A controller that has seen the marker may have begun the next generation already.
                if (claim().orElseThrow().generation() == next
                        || !ownership(keys, metadata.image()).allowsWriting()) confirmed(keys);
                // The previous marker stays, so that a listing that runs meanwhile cannot miss both.
                List<OwnerMarker> old = Ownership.markers(keys)
                        .filter(marker -> marker.generation() < next - 1)
                        .toList();
                return steps.forEach(old, marker -> store.delete(marker.key())).handle((_, _) -> next);
            });
        });
    }

    private CompletableFuture<Void> mark(StoreClaim claim) {
        OwnerMarker marker = new OwnerMarker(
                claim.generation(), claim.token(), metadata.image().recovery().generation(), metadata.clusterId());
        return store.put(marker.key(), marker.content());
    }

    private void onImage(boolean claimChanged) {
        boolean isNewController = isController() && !rotatedAsController && generation.isPresent() && problem.isEmpty();
        if (!isController()) rotatedAsController = false;
        if (claimChanged) retryMs = settings.minRetryMs();
        if (claimChanged || (isNewController && failure.isEmpty() && !checking)) check();
    }

    private void onReported(StoreFailure cause) {
        boolean isRepeated = lane.nowMs() < failureExpiresMs;
        report(cause);
        failureExpiresMs = lane.nowMs() + 2 * settings.maxRetryMs();
        if (cause.kind() == StoreFailure.Kind.NO_SUCH_OBJECT || cause.kind() == StoreFailure.Kind.DAMAGED_OBJECT) {
            if (!checking && generation.isPresent()) checkIn(settings.maxRetryMs());
            return;
        }
        if (generation.isEmpty()) return;
        // A store that lists but rejects writes passes every probe, so the pause has a backoff of its own.
        pauseMs = backoff.after(isRepeated ? pauseMs : 0);
        pausedUntilMs = lane.nowMs() + pauseMs;
        generation = OptionalLong.empty();
        if (!checking) checkIn(pauseMs);
    }

    private void check() {
        if (closed) return;
        checkAgain = checking;
        if (checking) return;
        checking = true;
        timer.cancel();
        steps.whenDone(steps.start(() -> steps.then(markerKeys(), this::onMarkers)), this::onChecked);
    }

    private CompletableFuture<Void> onMarkers(List<String> keys) {
        ClusterImage image = metadata.image();
        Optional<StoreClaim> claim = image.tiers().claim();
        Ownership ownership = ownership(keys, image);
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
            return steps.accept(mark(claim.orElseThrow()), _ -> checkAgain = true);
        if (ownership.state() != Ownership.State.OWNED || rotatedAsController) return Steps.done();
        StoreClaim confirmed = claim.orElseThrow();
        return steps.accept(
                change(claim, confirmed.generation() + 1, confirmed.token()), _ -> rotatedAsController = true);
    }

    private CompletableFuture<Void> onUnclaimed(ClusterImage image) {
        Optional<StoreClaim> claim = image.tiers().claim();
        if (MetadataVersions.finalized(image) < MetadataVersions.TIERS) {
            String text = MetadataVersions.notFinalized(image, MetadataVersions.TIERS, "chronik.storage.url");
            publish(new Ownership(Ownership.State.UNCLAIMED, text), claim);
            return Steps.done();
        }
        return steps.then(store.list("", ""), listing -> {
            Optional<String> found = listing.entries().stream()
                    .map(ObjectStore.Entry::key)
                    .filter(key -> !key.startsWith(PROBES))
                    .min(Comparator.naturalOrder());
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
                    isBegun ? mark(claim.orElseThrow()) : change(claim, next, Ownership.NO_TOKEN);
            return steps.accept(claimed, _ -> checkAgain = true);
        });
    }

    private void publish(Ownership ownership, Optional<StoreClaim> claim) {
        boolean mayWrite = !closed
                && ownership.allowsWriting()
                && !Ownership.isFirst(claim.orElseThrow())
                && lane.nowMs() >= pausedUntilMs;
        generation = mayWrite ? OptionalLong.of(claim.orElseThrow().generation()) : OptionalLong.empty();
        isCopy = ownership.state() == Ownership.State.COPY;
        if (!ownership.mayBeTransient()) doubtfulSinceMs = -1;
        else if (doubtfulSinceMs < 0) doubtfulSinceMs = lane.nowMs();
        boolean isCertain = doubtfulSinceMs < 0 || lane.nowMs() - doubtfulSinceMs >= settings.maxRetryMs();
        String text = isCertain ? ownership.problem() : "";
        if (text.equals(problem)) return;
        problem = text;
        if (!text.isEmpty()) LOG.atWarn().addKeyValue("problem", text).log("the object store needs attention");
    }

    private void onChecked(Optional<Throwable> thrown) {
        checking = false;
        if (closed) return;
        Optional<StoreFailure> cause = thrown.flatMap(StoreFailure::in);
        if (cause.isPresent()) {
            generation = OptionalLong.empty();
            failureExpiresMs = lane.nowMs();
            report(cause.get());
        } else if (thrown.isPresent()) {
            LOG.atDebug().addKeyValue("cause", Steps.describe(thrown.get())).log("cannot change the store's claim yet");
        } else if (!failure.isEmpty() && lane.nowMs() >= failureExpiresMs) {
            failure = "";
            LOG.atInfo().addKeyValue("url", store.url()).log("the object store works again");
        }
        if (checkAgain) {
            check();
        } else if (thrown.isEmpty() && generation.isPresent()) {
            retryMs = settings.minRetryMs();
            checkIn(failure.isEmpty() ? settings.checkIntervalMs() : settings.maxRetryMs());
        } else {
            checkIn(retryMs);
            retryMs = backoff.after(retryMs);
        }
    }

    private void checkIn(long delayMs) {
        timer.cancel();
        timer = lane.after(delayMs, this::check);
    }

    private void report(StoreFailure cause) {
        String summary = "The object store " + store.url() + " " + describe(cause.kind()) + ": ";
        if (!failure.startsWith(summary)) {
            LOG.atWarn()
                    .addKeyValue("url", store.url())
                    .addKeyValue("kind", cause.kind())
                    .addKeyValue("cause", cause.getMessage())
                    .log("a request to the object store failed");
        }
        failure = summary + cause.getMessage();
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

    private CompletableFuture<List<String>> markerKeys() {
        return steps.keys(store, OwnerMarker.PREFIX);
    }

    private Ownership ownership(List<String> keys, ClusterImage image) {
        return Ownership.of(
                keys,
                image.tiers().claim(),
                store.url(),
                metadata.clusterId(),
                image.recovery().generation());
    }

    private Optional<StoreClaim> claim() {
        return metadata.image().tiers().claim();
    }

    private boolean isController() {
        return metadata.controllerId() == nodeId;
    }

    private Uuid newToken() {
        return new Uuid(random.getAsLong() | 1, random.getAsLong());
    }
}
