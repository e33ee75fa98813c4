import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

/// A Spring Kafka application that books transfers: `Ledger BOOTSTRAP TRANSFERS ENTRIES`. A transfer is `ID PAYER
/// PAYEE AMOUNT`, and becomes a debit and a credit entry in one transaction. Runs until it is killed.
@EnableKafka
@Configuration(proxyBeanMethods = false)
class Ledger {
    private static final int REFUSED = 20;
    private static final int THREADS = 3;

    private final String bootstrap = System.getProperty("bootstrap");
    private final String entries = System.getProperty("entries");
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    @Bean
    ProducerFactory<String, String> producers() {
        var producers = new DefaultKafkaProducerFactory<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
        producers.setTransactionIdPrefix(entries + "-");
        return producers;
    }

    @Bean
    KafkaTemplate<String, String> template(ProducerFactory<String, String> producers) {
        return new KafkaTemplate<>(producers);
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            ProducerFactory<String, String> producers) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", bootstrap);
        settings.put("group.id", entries);
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        // What a killed one had is taken over soon.
        settings.put("session.timeout.ms", 6_000);
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer()));
        factory.setConcurrency(THREADS);
        factory.getContainerProperties().setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        return factory;
    }

    @Bean
    Booking booking(KafkaTemplate<String, String> template) {
        return new Booking(template, entries, refused);
    }

    record Booking(KafkaTemplate<String, String> template, String entries, Set<String> refused) {
        /// Some are refused at first, when one of their entries is written already.
        @KafkaListener(topics = "${transfers}")
        public void book(String transfer) {
            String[] part = transfer.split(" ");
            template.send(entries, part[1], part[0] + " -" + part[3]);
            if (part[0].hashCode() % REFUSED == 0 && refused.add(part[0])) {
                template.flush();
                throw new IllegalStateException("refused at first: " + transfer);
            }
            template.send(entries, part[2], part[0] + " " + part[3]);
        }
    }

    public static void main(String[] arguments) {
        System.setProperty("bootstrap", arguments[0]);
        System.setProperty("transfers", arguments[1]);
        System.setProperty("entries", arguments[2]);
        new AnnotationConfigApplicationContext(Ledger.class).registerShutdownHook();
    }
}
