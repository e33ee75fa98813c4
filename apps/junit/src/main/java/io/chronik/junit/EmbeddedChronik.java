package io.chronik.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs Chronik for a test class, in place of Spring's `@EmbeddedKafka` and with its attributes. It also works without
/// Spring. Tests can have a [ChronikExtension] or an `EmbeddedKafkaBroker` injected.
///
/// In a Spring test, topics, broker properties and their location may have `${placeholders}`.
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ChronikExtension.class)
public @interface EmbeddedChronik {
    /// Another name for [#count].
    int value() default 1;

    /// The number of nodes, which is also the replication factor of [#topics].
    int count() default 1;

    /// The client port of each node; 0 is any free port.
    int[] ports() default {0};

    String[] topics() default {};

    /// The number of partitions for [#topics], and the default of `num.partitions`.
    int partitions() default 2;

    /// Broker settings, as `name=value`. They override those of [#brokerPropertiesLocation].
    String[] brokerProperties() default {};

    /// A properties file with broker settings, as `classpath:NAME` or `file:PATH`.
    String brokerPropertiesLocation() default "";

    /// A property that gets the address. The default one and `spring.embedded.kafka.brokers` get it in any case.
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";

    /// The seconds that `EmbeddedKafkaBroker.addTopics` waits.
    int adminTimeout() default 10;

    /// Has no effect: a node always hands over its partitions when it stops.
    boolean controlledShutdown() default false;

    /// Has no effect: there is no ZooKeeper.
    boolean kraft() default true;
}
