package io.chronik.server.config;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Treatment;
import io.chronik.metadata.config.UpdateMode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/// Writes docs/configuration.md from the tables that the node itself uses, so that the page can not say anything else.
final class ConfigurationPage {
    private static final String INTRODUCTION = """
        # Configuration

        <!-- Generated from the settings' tables by ConfigurationPageTest. Change the tables, then run it with
             -Dchronik.docs.rewrite=true. -->

        Nothing has to be set. A node without configuration listens on 127.0.0.1, keeps its data in `./chronik-data`,
        and has Kafka's defaults for everything else.

        ## Where settings come from

        Settings have Kafka's names. A later place wins over an earlier one:

        1. the defaults below;
        2. a file: `chronik start --config server.properties`, in Kafka's own format, as any editor saves it (UTF-8, or
           UTF-16; with a byte-order mark or without);
        3. the environment: `KAFKA_NUM_PARTITIONS=3` is `num.partitions=3`. A dot is written `_`, an underscore `__`, a
           dash `___`. `KAFKA_CFG_…` means the same. `CLUSTER_ID` is `chronik.cluster.id`. Variables that start programs
           (`KAFKA_HEAP_OPTS`, `KAFKA_OPTS`, `KAFKA_JMX_…`, `KAFKA_LOG4J_…` and so on) are no settings, and neither are
           those that applications have for their clients (`KAFKA_BOOTSTRAP_SERVERS`, `KAFKA_TOPIC` and so on): the log
           names these in one line;
        4. `--set key=value`, as often as needed;
        5. the flags of `chronik start`: `--data-dir` (`log.dirs`), `--listen` (`listeners`), `--internal`
           (`chronik.internal.listener`), `--http` (`chronik.http.listener`), `--port-offset` (`chronik.port.offset`),
           `--node-id` (`node.id`), `--cluster` (`controller.quorum.voters`), `--join`
           (`controller.quorum.bootstrap.servers`).

        A name that does not exist, or a value that can not be, ends the start before anything is written to disk. Each has
        one line that says where it stands and what to write. `config.unknown=warn` skips unknown names instead. A name
        that Kafka knows and Chronik has no use for is named in the log, once, with the reason. So are:

        - settings of older Kafka releases (`zookeeper.*`), of Confluent Platform and common
          plug-ins (`confluent.*`, `cruise.control.*`);
        - client properties in a node's configuration (`max.request.size`);
        - `listener.name.NAME.…` for a listener that the node does not have. In a variable, the listener `SASL_SSL` is
          written with two underscores: `KAFKA_LISTENER_NAME_SASL__SSL_…`.

        Some settings are translated, where the one on the right is not set. The log names each translation:

        | written | becomes |
        |---|---|
        | the variable `KAFKA_ADVERTISED_LISTENERS` | `listeners` with the same names and ports, as in the `apache/kafka` image |
        | `host.name`, `port`, `advertised.host.name`, `advertised.port` | one PLAINTEXT entry in `listeners` and `advertised.listeners` |
        | `broker.heartbeat.interval.ms` above half the default session timeout | `broker.session.timeout.ms` of at least 9000, Kafka's default |
        | the class `AclAuthorizer` or `SimpleAclAuthorizer` | `StandardAuthorizer` |
        | Bitnami's `KAFKA_CLIENT_USERS` and `KAFKA_CLIENT_PASSWORDS` | the PLAIN users of each SASL listener |
        | Bitnami's `KAFKA_TLS_CLIENT_AUTH`, `KAFKA_TLS_TRUSTSTORE_FILE`, `KAFKA_CERTIFICATE_PASSWORD` | `ssl.client.auth`, `ssl.truststore.location`, the `ssl.*.password` settings |

        Values are taken as they are written: numbers without units or separators (`1073741824`, not `1GB`), no quotes, no
        comment behind them. Nothing is put in for `~` and `${HOME}`, and a data directory of such a name is refused.

        Settings of topics and groups, and those of nodes that say so below, can be changed while the cluster runs, with
        `kafka-configs` or any admin client. The strongest value is in force: the topic's or group's own, then the
        node's (`--entity-type brokers --entity-name 1`), then the one for all nodes (`--entity-default`), then the
        node's configuration, then the default.

        ## Config providers

        Kafka's config providers (KIP-421) keep secrets out of the configuration. Declare a provider, then write a
        placeholder anywhere in a value:

        ```properties
        config.providers=env,file
        config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
        config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
        config.providers.file.param.allowed.paths=/etc/chronik/secrets
        ssl.keystore.password=${file:/etc/chronik/secrets/tls.properties:password}
        broker.rack=${env:ZONE}
        ```

        | class in `org.apache.kafka.common.config.provider` | placeholder | value | `config.providers.NAME.param.…` |
        |---|---|---|---|
        | `EnvVarConfigProvider` (or Strimzi's `io.strimzi.kafka.EnvVarConfigProvider`) | `${NAME:VARIABLE}` | an environment variable | `allowlist.pattern`: a regular expression for the variables it may read |
        | `FileConfigProvider` | `${NAME:FILE:KEY}` | a key of a properties file | `allowed.paths`: the files and directories it may read |
        | `DirectoryConfigProvider` | `${NAME:DIRECTORY:FILE}` | the content of a file, such as a mounted Kubernetes secret | `allowed.paths` |

        Declarations and placeholders work in the file, in `KAFKA_*` variables and in `--set`, and in the client properties
        of the `chronik` command (`--command-config`, `-X`). A node resolves them once, when it starts. Other provider classes
        cannot be loaded.

        A placeholder is never used as the value. If its provider is not declared or has no value for it, the start fails
        and names the setting, the placeholder and the cause; Kafka would keep the text. The same applies to a shell
        variable that nothing expanded, such as `${PASSWORD}`. AlterConfigs and CreateTopics reject values with
        placeholders. If a password really contains `${…}`, supply it through a provider: its values are used as they are.

        Configuration errors do not quote a value that came from a provider. DescribeConfigs hides passwords and, like Kafka,
        shows other settings with their resolved values.

        ## Listeners without TLS

        Whoever reaches a port without TLS and a login may do everything. So a listener that other machines can reach is
        refused unless it has both, the cluster is [secured](security.md), or `chronik.insecure.listener.allow=true` says
        that this is meant: in a trusted network, or in a container, whose published ports are the decision. A listener
        without a host, such as `PLAINTEXT://:9092` in Kafka's sample file, is bound to loopback unless it is allowed.

        """;

    private final KafkaConfigCatalog catalog = new KafkaConfigCatalog();

    String render() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        page.append("## Settings of a node\n\n");
        page.append("`changed`: *start*, only in the node's configuration; *running*, also while it runs.\n\n");
        table(page, ConfigResource.Type.BROKER, "changed");
        page.append("\n## Settings of a topic\n\n");
        page.append("Set when a topic is created or at any time later. The node's setting gives the default.\n\n");
        table(page, ConfigResource.Type.TOPIC, "the node's setting");
        page.append("\n## Settings of a group\n\n");
        table(page, ConfigResource.Type.GROUP, "the node's setting");
        page.append("\n## Known to Kafka, and ignored\n\n");
        page.append("Stored and shown as Kafka's tools expect, without effect.\n\n");
        ignored(page, ConfigResource.Type.BROKER, "Nodes");
        ignored(page, ConfigResource.Type.TOPIC, "Topics");
        ignored(page, ConfigResource.Type.GROUP, "Groups");
        page.append("## Refused\n\nA node does not start with these, unless they have Kafka's default:\n\n");
        refused(page);
        return page.toString();
    }

    private void table(StringBuilder page, ConfigResource.Type type, String lastColumn) {
        page.append("| name | type | default | ").append(lastColumn).append(" | meaning |\n|---|---|---|---|---|\n");
        for (ConfigKey key : keys(type)) {
            if (!key.honoured()) continue;
            String last = type == ConfigResource.Type.BROKER ? changed(key) : synonyms(key);
            page.append("| `%s` | %s | %s | %s | %s |\n"
                    .formatted(
                            key.name(),
                            key.type().name().toLowerCase(Locale.ROOT),
                            shownDefault(key),
                            last,
                            key.documentation()));
        }
    }

    private List<ConfigKey> keys(ConfigResource.Type type) {
        return Stream.concat(catalog.keys(type).stream(), catalog.internalKeys(type).stream())
                .sorted(Comparator.comparing(ConfigKey::name))
                .toList();
    }

    private String changed(ConfigKey key) {
        return catalog.updateMode(key.name()).orElseThrow() == UpdateMode.READ_ONLY ? "start" : "running";
    }

    private static String synonyms(ConfigKey key) {
        return key.synonyms().stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String shownDefault(ConfigKey key) {
        String value = key.defaultValue();
        if (value == null) return "";
        return value.isEmpty() ? "(empty)" : "`" + value + "`";
    }

    /// One paragraph per reason, because most reasons go for many names.
    private void ignored(StringBuilder page, ConfigResource.Type type, String heading) {
        TreeMap<String, TreeSet<String>> namesByReason = new TreeMap<>();
        for (ConfigKey key : keys(type)) {
            if (catalog.treatment(type, key.name()).orElseThrow() instanceof Treatment.Ignored(String reason)) {
                String shown = reason.isEmpty() ? "Chronik has no use for them." : capitalized(reason);
                namesByReason.computeIfAbsent(shown, _ -> new TreeSet<>()).add("`" + key.name() + "`");
            }
        }
        page.append("### ").append(heading).append("\n\n");
        namesByReason.forEach((reason, names) -> page.append("- ")
                .append(reason)
                .append("\n  ")
                .append(String.join(", ", names))
                .append('\n'));
        page.append('\n');
    }

    private void refused(StringBuilder page) {
        List<ConfigKey> keys = List.copyOf(catalog.keys(ConfigResource.Type.BROKER));
        for (ConfigKey key : keys) {
            if (catalog.treatment(ConfigResource.Type.BROKER, key.name()).orElseThrow()
                    instanceof Treatment.Rejected(String advice))
                page.append("- `%s`: %s.\n".formatted(key.name(), advice));
        }
    }

    private static String capitalized(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
