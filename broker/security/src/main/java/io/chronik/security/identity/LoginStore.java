package io.chronik.security.identity;

import static java.util.Objects.requireNonNullElse;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.security.LoginChanges;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.response.ErrorResponses;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;

/// The logins as this node knows them. Thread-safe.
///
/// The console is needed most when the metadata cannot be written: without a quorum, and during an upgrade. A login
/// is then *pending*. It works on this node only, and is stored as soon as that is possible.
public final class LoginStore implements ImageListener, AutoCloseable {
    /// Longer than the election of a controller.
    private static final long WAIT_MS = 3_000;

    /// @param epoch the user's login epoch when the login began
    private record Pending(Login login, long epoch) {}

    private final MetadataService metadata;
    private final LongSupplier nowMs;
    private final Map<String, Pending> pending = new ConcurrentHashMap<>();
    /// Keyed by id: the requests that may still store a pending login.
    private final Map<String, CompletableFuture<?>> submitted = new ConcurrentHashMap<>();

    private volatile boolean isClosed;
    /// The catch-up in flight, and the one that follows it for all who asked meanwhile. Guarded by `this`.
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

    private CompletableFuture<?> next = running;

    public LoginStore(MetadataService metadata, LongSupplier nowMs) {
        this.metadata = metadata;
        this.nowMs = nowMs;
    }

    /// Empty if it has expired or was revoked. Never blocks.
    public Optional<Login> get(String id) {
        // In this order, because a login leaves `pending` after it has entered the image.
        Pending waiting = pending.get(id);
        return Optional.ofNullable(
                        waiting != null
                                ? waiting.login
                                : metadata.image().security().logins().get(id))
                .filter(this::isValid);
    }

    /// Like [#get], but catches up before it gives up, since another node may have just issued the login.
    public Optional<Login> find(String id) {
        return get(id).or(() -> {
            catchUp();
            return get(id);
        });
    }

    List<Login> all() {
        Map<String, Login> all = new HashMap<>();
        pendingLogins().forEach(login -> all.put(login.id(), login));
        all.putAll(metadata.image().security().logins());
        return all.values().stream().filter(this::isValid).toList();
    }

    private List<Login> pendingLogins() {
        return pending.values().stream().map(Pending::login).toList();
    }

    private boolean isValid(Login login) {
        Accounts accounts = metadata.image().security().accounts();
        return login.isValidAt(nowMs.getAsLong())
                && !accounts.effectiveRevocationOf(login.user().getName()).rejectsToken(login.issuedMs());
    }

    /// Blocks until the login is stored, or is known to be pending.
    ///
    /// @throws ApiException if the controller rejects it
    public void add(Login login) {
        // Nobody has the secret yet, so a logout that overtakes the login need not end it.
        long epoch;
        do {
            epoch = epochOf(login, metadata.image());
            add(login, epoch);
        } while (epoch != epochOf(login, metadata.image())
                && !metadata.image().security().logins().containsKey(login.id()));
    }

    private void add(Login login, long epoch) {
        pending.values().removeIf(other -> !isValid(other.login));
        Pending entry = new Pending(login, epoch);
        pending.put(login.id(), entry);
        pendingLogins().stream()
                .filter(other -> other.user().getName().equals(login.user().getName()) && !other.equals(login))
                .sorted(Comparator.comparingLong(Login::issuedMs).reversed())
                .skip(LoginChanges.MAX_PER_USER - 1)
                .forEach(oldest -> pending.remove(oldest.id()));
        if (!isFinalized(metadata.image())) return;
        Optional<Throwable> failure = await(store(entry));
        if (failure.isPresent() && isRejection(failure.get())) throw (ApiException) failure.get();
    }

    private static long epochOf(Login login, ClusterImage image) {
        return image.security().accounts().revocationOf(login.user().getName()).loginEpoch();
    }

    private synchronized CompletableFuture<?> store(Pending entry) {
        Login login = entry.login;
        if (isClosed || !entry.equals(pending.get(login.id())) || !isValid(login))
            return CompletableFuture.completedFuture(null);
        CompletableFuture<?> request =
                IdentityChange.DECISION.submit(metadata, IdentityChange.Add.of(login, entry.epoch));
        submitted.put(login.id(), request);
        return request.whenComplete((_, failure) -> {
            submitted.remove(login.id(), request);
            if (failure == null || isRejection(ErrorResponses.causeOf(failure))) pending.remove(login.id(), entry);
            else
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Thread::startVirtualThread)
                        .execute(() -> retry(entry));
        });
    }

    private void retry(Pending entry) {
        var _ = store(entry);
    }

    private static boolean isRejection(Throwable failure) {
        return failure instanceof ClusterAuthorizationException || failure instanceof PolicyViolationException;
    }

    /// Blocks until the logins are gone from the metadata.
    ///
    /// @throws ApiException if the controller does not respond
    public void revoke(IdentityRequest.RevokeLogins request) {
        List<CompletableFuture<?>> adding = new ArrayList<>();
        synchronized (this) {
            for (Login login : IdentityViews.selected(pendingLogins(), request)) {
                pending.remove(login.id());
                Optional.ofNullable(submitted.get(login.id())).ifPresent(adding::add);
            }
        }
        // The removal must not overtake them.
        for (CompletableFuture<?> addition : adding)
            addition.handle((_, _) -> true).join();
        if (isFinalized(metadata.image()))
            IdentityChange.DECISION.await(metadata, new IdentityChange.Requested(request));
    }

    /// Blocks until this node has every change that was acknowledged before, or for a few seconds. However many
    /// clients ask, the controller gets one request at a time.
    ///
    /// @return false if the controller has not responded
    public boolean catchUp() {
        return !isFinalized(metadata.image()) || await(nextCatchUp()).isEmpty();
    }

    private synchronized CompletableFuture<?> nextCatchUp() {
        if (running.isDone()) {
            running = next;
            next = running.handle((_, _) -> true)
                    .thenComposeAsync(
                            _ -> IdentityChange.DECISION.submit(metadata, new IdentityChange.CatchUp()),
                            Thread::startVirtualThread);
        }
        return next;
    }

    private static Optional<Throwable> await(CompletableFuture<?> request) {
        try {
            request.get(WAIT_MS, TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(e);
        }
    }

    private static boolean isFinalized(ClusterImage image) {
        return MetadataVersions.finalized(image) >= MetadataVersions.LOGINS;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (pending.isEmpty()) return;
        pending.keySet().removeIf(delta.after().security().logins()::containsKey);
        pending.values().removeIf(entry -> entry.epoch < epochOf(entry.login, delta.after()));
        if (isFinalized(delta.after()) && !isFinalized(delta.before()))
            pending.values().forEach(this::retry);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
