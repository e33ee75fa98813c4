package io.chronik.junit;

import io.chronik.junit.process.HostProcess;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextBootstrapper;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/// Gives an application context a cluster of its own, for as long as it lives. The components are part of the key
/// under which Spring caches the context, so classes that ask for different clusters get different contexts.
///
/// @param ofField what the first static extension declares
/// @param pinned the static extensions that keep a cluster of their own
/// @param instanceFields their extensions do not exist yet, so their settings are added before a test
record SpringCustomizer(
        Optional<EmbeddedChronik> annotation,
        ClusterSpec ofField,
        List<ChronikExtension> pinned,
        List<Field> instanceFields)
        implements ContextCustomizer {
    /// The extension and the context find their cluster under this key, whichever of them comes first.
    private static final ClassValue<MergedContextConfiguration> CACHE_KEYS = new ClassValue<>() {
        @Override
        protected MergedContextConfiguration computeValue(Class<?> testClass) {
            var configuration = bootstrapperOf(testClass).buildMergedContextConfiguration();
            while (configuration.getParent() != null) configuration = configuration.getParent();
            return configuration;
        }
    };

    static SpringCustomizer of(TestDeclarations test) {
        List<ChronikExtension> extensions = test.staticExtensions();
        boolean arePinned = extensions.size() > 1
                || extensions.stream()
                        .anyMatch(extension -> ClusterLease.find(extension).isPresent());
        ClusterSpec ofField =
                extensions.isEmpty() ? ClusterSpec.DEFAULT : extensions.get(0).spec();
        return new SpringCustomizer(
                test.annotation(), ofField, arePinned ? extensions : List.of(), test.instanceFields());
    }

    /// The cluster of an extension in a Spring test.
    static ClusterLease leaseFor(ChronikExtension extension, ExtensionContext context) {
        // The child's JVM starts while Spring reads the configuration.
        HostProcess.shared();
        SpringCustomizer customizer = of(new TestDeclarations(context.getRequiredTestClass()));
        if (customizer.pinned.contains(extension)) return ClusterLease.pooled(extension, extension.spec());
        UnaryOperator<String> placeholders =
                customizer.annotation.filter(ClusterSpec::hasPlaceholders).isPresent()
                        ? SpringExtension.getApplicationContext(context).getEnvironment()::resolvePlaceholders
                        : UnaryOperator.identity();
        return customizer.lease(context.getRequiredTestClass(), placeholders);
    }

    static boolean resolves(ParameterContext parameter, ExtensionContext context) {
        return new SpringExtension().supportsParameter(parameter, context);
    }

    private static TestContextBootstrapper bootstrapperOf(Class<?> testClass) {
        try {
            return BootstrapUtils.resolveTestContextBootstrapper(testClass);
        } catch (IllegalAccessError notPublicInSpring5) {
            Class<?> utils = ClassUtils.resolveClassName("org.springframework.test.context.BootstrapUtils", null);
            Object bootstrap = Objects.requireNonNull(
                    ReflectionTestUtils.invokeMethod(utils, "createBootstrapContext", testClass));
            return Objects.requireNonNull(
                    ReflectionTestUtils.invokeMethod(utils, "resolveTestContextBootstrapper", bootstrap));
        }
    }

    private ClusterLease lease(Class<?> testClass, UnaryOperator<String> placeholders) {
        ClusterSpec spec = spec(placeholders);
        if (pinned.isEmpty()) return ClusterLease.of(CACHE_KEYS.get(testClass), () -> spec);
        ClusterLease lease = ClusterLease.pooled(pinned.get(0), ofField);
        lease.cluster().require(spec);
        return lease;
    }

    private ClusterSpec spec(UnaryOperator<String> placeholders) {
        return annotation
                .map(present -> ClusterSpec.of(present, placeholders))
                .orElse(ClusterSpec.DEFAULT)
                .and(ofField);
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        List<ClusterLease> leases = new ArrayList<>();
        leases.add(lease(configuration.getTestClass(), context.getEnvironment()::resolvePlaceholders));
        pinned.stream().skip(1).forEach(other -> leases.add(ClusterLease.pooled(other, other.spec())));
        leases.forEach(lease -> lease.cluster().onApplicationStart());
        EmbeddedCluster cluster = leases.get(0).cluster();
        addProperties(context, cluster);

        var beans = (DefaultListableBeanFactory) context.getBeanFactory();
        // The first to be registered is the last to be destroyed.
        beans.registerDisposableBean(
                "chronikLeases",
                () -> leases.forEach(lease -> {
                    lease.cluster().onApplicationEnd();
                    lease.close();
                }));
        // This runs after Spring has read the configuration classes, and before it creates their beans.
        BeanFactoryPostProcessor awaitStart =
                factory -> leases.forEach(lease -> lease.cluster().hosted());
        beans.registerSingleton("chronikStart", awaitStart);
        beans.registerSingleton("embeddedChronik", new ChronikExtension(cluster));
        if (annotation.isPresent() && TestDeclarations.brokerType().isPresent())
            beans.registerSingleton("embeddedKafka", SpringBroker.of(cluster, annotation.get()));
    }

    /// The properties rank above system properties, which parallel classes share, and below the test's own properties.
    private void addProperties(ConfigurableApplicationContext context, EmbeddedCluster cluster) {
        Map<String, Object> values = new HashMap<>();
        for (String name : spec(context.getEnvironment()::resolvePlaceholders).properties())
            values.put(name, cluster.addresses().bootstrapServers());
        values.put("chronik.embedded.http-url", cluster.httpUrl());
        values.put("chronik.embedded.jdbc-url", cluster.jdbcUrl());
        var sources = context.getEnvironment().getPropertySources();
        var source = new MapPropertySource("chronik", values);
        String system = StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;
        if (sources.contains(system)) sources.addBefore(system, source);
        else sources.addFirst(source);
    }
}
