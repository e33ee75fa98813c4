package io.chronik.junit;

import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// A JUnit extension that runs a real node for a test class, in a child process. Each test starts with empty topics
/// and no injected faults. What a running application has created or is using stays.
///
/// ```java
/// @RegisterExtension
/// static final ChronikExtension kafka = new ChronikExtension().topic("orders", 3);
/// ```
///
/// With `@ExtendWith` or [EmbeddedChronik], tests get the extension as a parameter or as a Spring bean. Tests that
/// share a node run one at a time.
public final class ChronikExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                InvocationInterceptor,
                ParameterResolver {
    private final List<DeclaredTopic> topics = new CopyOnWriteArrayList<>();
    private final Map<String, String> settings = new ConcurrentHashMap<>();
    private final ExtensionScopes scopes = new ExtensionScopes(this);
    private final @Nullable EmbeddedCluster injected;

    public ChronikExtension() {
        this(null);
    }

    /// The Spring bean for a cluster.
    ChronikExtension(@Nullable EmbeddedCluster injected) {
        this.injected = injected;
    }

    public ChronikExtension topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /// Declares a topic. `configs` use Kafka's names, such as `cleanup.policy`.
    public ChronikExtension topic(String name, int partitions, Map<String, String> configs) {
        requireNotStarted();
        topics.add(new DeclaredTopic(name, partitions, Map.copyOf(configs)));
        return this;
    }

    /// Sets a broker setting, such as `auto.create.topics.enable`.
    public ChronikExtension set(String name, String value) {
        requireNotStarted();
        settings.put(name, value);
        return this;
    }

    /// The value for `bootstrap.servers`. It is also set as the system property `spring.kafka.bootstrap-servers`.
    public String bootstrapServers() {
        return cluster().addresses().bootstrapServers();
    }

    /// The HTTP port, which serves SQL at `/v1/sql`, such as `http://127.0.0.1:41234`.
    public String httpUrl() {
        requireOn(cluster().addresses().http(), "chronik.http.listener");
        return cluster().httpUrl();
    }

    /// The value for `schema.registry.url`.
    public String schemaRegistryUrl() {
        return httpUrl();
    }

    /// The URL for SQL through PostgreSQL's JDBC driver.
    public String jdbcUrl() {
        requireOn(cluster().addresses().postgres(), "chronik.sql.postgres.listener");
        return cluster().jdbcUrl();
    }

    /// Delays every Produce and Fetch response by `delay`. Records are still written immediately.
    public void slow(Duration delay) {
        cluster().hosted().slow(delay);
    }

    /// Rejects the next `requests` Produce requests with NOT_ENOUGH_REPLICAS, which producers retry.
    public void refuse(int requests) {
        refuse(requests, "NOT_ENOUGH_REPLICAS");
    }

    /// Rejects the next `requests` Produce requests with a Kafka error, such as `TOPIC_AUTHORIZATION_FAILED`.
    public void refuse(int requests, String error) {
        cluster().hosted().refuse(requests, error);
    }

    /// Reports to clients that the partition has no leader, as during a leader election.
    public void loseLeadership(String topic, int partition) {
        cluster().hosted().loseLeadership(topic, partition);
    }

    /// Stops the node and keeps its data.
    public void stop() {
        cluster().hosted().stop();
    }

    /// Closes all connections, and restarts the node at the same address with its data.
    public void restart() {
        stop();
        cluster().hosted().start();
    }

    /// Removes all injected faults, and starts the node if it is stopped.
    public void heal() {
        cluster().hosted().heal();
    }

    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor, ExtensionContext context)
            throws Throwable {
        beforeConstruction(context);
        return invocation.proceed();
    }

    /// With `PER_CLASS`, the instance and its application are created before [#beforeAll].
    private void beforeConstruction(ExtensionContext context) {
        boolean isPerClass = context.getTestInstanceLifecycle().equals(Optional.of(TestInstance.Lifecycle.PER_CLASS));
        if (isPerClass && context.getTestMethod().isEmpty()) scopes.enterClassBeforeConstruction(context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        scopes.enterClass(context);
    }

    /// Takes a turn, so that the method's topics are not mistaken for those of a parallel test.
    @Override
    public void interceptBeforeAllMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        EmbeddedCluster cluster = cluster();
        cluster.takeTurn();
        try {
            invocation.proceed();
        } finally {
            cluster.endTurn();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        scopes.enterTest(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        scopes.leaveTest(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        scopes.leaveClass(context);
    }

    /// JUnit rejects a parameter that two resolvers support, be the other one Spring or another such extension.
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        boolean isBroker = TestDeclarations.brokerType().equals(Optional.of(type))
                && annotation(context).isPresent();
        if (type != ChronikExtension.class && !isBroker) return false;
        if (ExtensionScopes.isSpringTest(context) && SpringCustomizer.resolves(parameter, context)) return false;
        var resolvers = context.getStore(ExtensionContext.Namespace.create(ChronikExtension.class));
        if (resolvers.get(type) == null) resolvers.put(type, this);
        return equals(resolvers.get(type));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (parameter.getParameter().getType() == ChronikExtension.class) return this;
        beforeConstruction(context);
        return SpringBroker.of(cluster(), annotation(context).orElseThrow());
    }

    ClusterSpec spec() {
        return ClusterSpec.of(settings, topics);
    }

    /// Waits until it has started.
    private EmbeddedCluster cluster() {
        EmbeddedCluster cluster = injected != null ? injected : scopes.cluster();
        cluster.hosted();
        return cluster;
    }

    private static Optional<EmbeddedChronik> annotation(ExtensionContext context) {
        return new TestDeclarations(context.getRequiredTestClass()).annotation();
    }

    private static void requireOn(String address, String setting) {
        if (address.equals("off")) throw new IllegalStateException(setting + " is off; remove that setting");
    }

    private void requireNotStarted() {
        if (injected != null || scopes.isStarted())
            throw new IllegalStateException("declare topics and settings before the node starts");
    }
}
