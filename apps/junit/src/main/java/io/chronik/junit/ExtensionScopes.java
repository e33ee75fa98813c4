package io.chronik.junit;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The test classes and tests that an extension is active in, each with its cluster. Those can differ, as when two
/// Spring tests inherit one static extension. Thread-safe.
final class ExtensionScopes {
    private final ChronikExtension extension;

    /// The latest is first.
    private final List<Scope> open = new CopyOnWriteArrayList<>();

    /// The lease for use outside JUnit's callbacks, as in a field's initializer. It lasts until the next class or test
    /// has ended.
    private @Nullable ClusterLease early;

    /// `context` is null if a program calls the callbacks itself.
    private record Scope(@Nullable ExtensionContext context, boolean isTest, Thread thread, ClusterLease lease) {}

    /// JUnit closes this with its context. Before 5.13, it closes only a `CloseableResource`.
    @SuppressWarnings("deprecation")
    private record OnClose(Runnable action) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            action.run();
        }
    }

    ExtensionScopes(ChronikExtension extension) {
        this.extension = extension;
    }

    synchronized boolean isStarted() {
        return early != null || !open.isEmpty();
    }

    /// The cluster of this thread's innermost scope, else of the latest test, else of the latest class.
    synchronized EmbeddedCluster cluster() {
        Optional<Scope> scope = find(each -> each.thread.equals(Thread.currentThread()))
                .or(() -> find(Scope::isTest))
                .or(() -> find(each -> true));
        if (scope.isPresent()) return scope.get().lease.cluster();
        if (early == null) {
            early = ClusterLease.pooled(extension, extension.spec());
            AddressProperties.enter(early.cluster());
        }
        return early.cluster();
    }

    /// Idempotent.
    void enterClass(@Nullable ExtensionContext context) {
        if (find(context, false).isPresent()) return;
        EmbeddedCluster cluster = enter(context, false, lease(context));
        cluster.require(extension.spec());
        cluster.onSetUp();
        if (!isSpringTest(context)) cluster.hosted();
    }

    /// JUnit skips `afterAll` if it cannot create the instance.
    void enterClassBeforeConstruction(ExtensionContext context) {
        context.getStore(ExtensionContext.Namespace.create(this))
                .put(OnClose.class, new OnClose(() -> leaveClass(context)));
        enterClass(context);
    }

    void enterTest(@Nullable ExtensionContext context) {
        ClusterLease lease = lease(context);
        lease.cluster().takeTurn();
        EmbeddedCluster cluster = enter(context, true, lease);
        cluster.require(extension.spec());
        cluster.hosted().onTestStart();
    }

    void leaveTest(@Nullable ExtensionContext context) {
        find(context, true)
                .ifPresent(scope ->
                        leave(scope, () -> scope.lease.cluster().hosted().onTestEnd()));
    }

    void leaveClass(@Nullable ExtensionContext context) {
        find(context, false).ifPresent(scope -> {
            scope.lease.cluster().takeTurn();
            leave(scope, () -> scope.lease.cluster().hosted().heal());
        });
    }

    static boolean isSpringTest(@Nullable ExtensionContext context) {
        return declarations(context)
                .filter(test -> test.usesSpring() && test.usesChronik())
                .isPresent();
    }

    private ClusterLease lease(@Nullable ExtensionContext context) {
        Optional<TestDeclarations> test = declarations(context);
        if (context != null && isSpringTest(context)) return checked(SpringCustomizer.leaseFor(extension, context));
        Optional<EmbeddedChronik> annotation = test.flatMap(TestDeclarations::annotation);
        if (annotation.isEmpty()) return ClusterLease.pooled(extension, extension.spec());
        Class<?> annotated = test.flatMap(TestDeclarations::annotatedClass).orElseThrow();
        return checked(ClusterLease.of(annotated, () -> ClusterSpec.of(annotation.get(), UnaryOperator.identity())));
    }

    private synchronized ClusterLease checked(ClusterLease lease) {
        if (early == null || early.cluster().equals(lease.cluster())) return lease;
        lease.close();
        endEarlyUse();
        throw new IllegalStateException(
                "the ChronikExtension was used in an initializer, before it could know the node of"
                        + " its Spring context or @EmbeddedChronik; use it in @BeforeAll, @BeforeEach or the test instead");
    }

    private EmbeddedCluster enter(@Nullable ExtensionContext context, boolean isTest, ClusterLease lease) {
        open.add(0, new Scope(context, isTest, Thread.currentThread(), lease));
        AddressProperties.enter(lease.cluster());
        return lease.cluster();
    }

    /// Runs `last` in the caller's turn, and ends that.
    private void leave(Scope scope, Runnable last) {
        EmbeddedCluster cluster = scope.lease.cluster();
        try {
            last.run();
        } finally {
            open.remove(scope);
            AddressProperties.leave(cluster);
            cluster.endTurn();
            scope.lease.close();
            if (open.isEmpty()) endEarlyUse();
        }
    }

    private synchronized void endEarlyUse() {
        if (early == null) return;
        AddressProperties.leave(early.cluster());
        early.close();
        early = null;
    }

    private Optional<Scope> find(@Nullable ExtensionContext context, boolean isTest) {
        return find(scope -> scope.isTest == isTest && Objects.equals(scope.context, context));
    }

    private Optional<Scope> find(Predicate<Scope> wanted) {
        return open.stream().filter(wanted).findFirst();
    }

    private static Optional<TestDeclarations> declarations(@Nullable ExtensionContext context) {
        return Optional.ofNullable(context)
                .flatMap(ExtensionContext::getTestClass)
                .map(TestDeclarations::new);
    }
}
