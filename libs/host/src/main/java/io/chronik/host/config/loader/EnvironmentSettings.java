package io.chronik.host.config.loader;

import io.chronik.host.config.validation.DynamicQuorumParser;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The settings in `KAFKA_*` and `KAFKA_CFG_*` variables, encoded as in Kafka's container images: `_` stands for
/// `.`, `__` for `_`, and `___` for `-`. Variables for launch scripts, and those that Kubernetes creates for a
/// service named kafka, are skipped.
///
/// @param others unknown variables, and those that applications use for their Kafka clients
record EnvironmentSettings(List<RawSetting> settings, List<String> others) {
    private static final String PREFIX = "KAFKA_";
    private static final String BITNAMI_PREFIX = "KAFKA_CFG_";
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "CLUSTER_ID",
            "chronik.cluster.id",
            "KAFKA_KRAFT_CLUSTER_ID",
            "chronik.cluster.id",
            "KAFKA_INITIAL_CONTROLLERS",
            DynamicQuorumParser.INITIAL);
    private static final List<String> OF_LOG4J = List.of("KAFKA_LOG4J_LOGGERS", "KAFKA_LOG4J_OPTS");
    private static final Pattern NOT_A_SETTING = Pattern.compile(
            "KAFKA_(.*OPTS|LOG4J_.*|TOOLS_.*|JMX_.*|HOME|VERSION|DEBUG|MODE|USER|CLASSPATH|SCALA_VERSION|ENABLE_KRAFT"
                    + "|CREATE_TOPICS(_SEPARATOR)?|VOLUME_DIR|CONF_DIR|BASE_DIR|CERTS_DIR"
                    + "|HEAP_.*|ZOOKEEPER_CLIENT_CNXN_SOCKET"
                    + "|(.*_)?SERVICE_(HOST|PORT)(_.*)?|(.*_)?PORT(_\\d+_(TCP|UDP)(_(PROTO|PORT|ADDR))?)?)");

    static EnvironmentSettings of(Map<String, String> environment, KafkaConfigCatalog catalog) {
        List<RawSetting> settings = new ArrayList<>();
        List<String> others = new ArrayList<>();
        // Sorted, so that the winner among equivalent variables is deterministic.
        new TreeMap<>(environment).forEach((variable, value) -> {
            String other = OTHER_NAMES.get(variable);
            if (other != null) settings.add(new RawSetting(other, value, variable));
            else if (OF_LOG4J.contains(variable)) others.add(variable + " (set CHRONIK_LOG_LEVEL)");
            else if (variable.startsWith(PREFIX)
                    && !NOT_A_SETTING.matcher(variable).matches()) {
                RawSetting setting = new RawSetting(name(variable), value, variable);
                if (variable.startsWith(BITNAMI_PREFIX) || NodeVariableFilter.isMeant(setting, catalog))
                    settings.add(setting);
                else others.add(variable + NodeVariableFilter.suggestion(setting.name(), catalog));
            }
        });
        return new EnvironmentSettings(settings, others);
    }

    private static String name(String variable) {
        String prefix = variable.startsWith(BITNAMI_PREFIX) ? BITNAMI_PREFIX : PREFIX;
        StringBuilder name = new StringBuilder();
        String rest = variable.substring(prefix.length()).toLowerCase(Locale.ROOT);
        for (int i = 0; i < rest.length(); i++) {
            if (rest.startsWith("___", i)) {
                name.append('-');
                i += 2;
            } else if (rest.startsWith("__", i)) {
                name.append('_');
                i += 1;
            } else {
                name.append(rest.charAt(i) == '_' ? '.' : rest.charAt(i));
            }
        }
        return name.toString();
    }
}
