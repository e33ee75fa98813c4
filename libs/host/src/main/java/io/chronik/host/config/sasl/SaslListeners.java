package io.chronik.host.config.sasl;

import static java.util.Objects.requireNonNull;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// How clients authenticate on each listener whose protocol is SASL, from the settings and the JAAS file together.
///
/// @param configs by the listener's name
/// @param notices lines for the log about security settings and JAAS options that have no effect
public record SaslListeners(Map<String, SaslConfig> configs, List<String> notices) {
    public SaslListeners {
        configs = Map.copyOf(configs);
        notices = List.copyOf(notices);
    }

    /// Reads the JAAS file that the `system` properties name, if any: blocks on the disk.
    ///
    /// @throws ConfigProblem with everything that is wrong
    public static SaslListeners read(NodeConfig config, Properties system) {
        List<Listener> listeners = config.listeners().clients().stream()
                .filter(listener -> listener.securityProtocol().startsWith("SASL_"))
                .toList();
        List<String> problems = new ArrayList<>();
        List<String> notices = new ArrayList<>(UnusedSecuritySettings.of(config));
        JaasFile file = file(system.getProperty(JaasFile.PROPERTY, ""), listeners, notices);
        Map<String, SaslConfig> configs = new LinkedHashMap<>();
        for (Listener listener : listeners)
            configs.put(
                    listener.name(),
                    new SaslConfigParser(config.settings(), listener.name(), system, problems, notices)
                            .read(listener.securityProtocol().equals("SASL_SSL"), file));
        if (!problems.isEmpty())
            throw new ConfigProblem(problems.stream().distinct().toList());
        return new SaslListeners(configs, notices.stream().distinct().toList());
    }

    public SaslConfig of(Listener listener) {
        return requireNonNull(configs.get(listener.name()));
    }

    private static JaasFile file(String property, List<Listener> listeners, List<String> notices) {
        if (property.isBlank()) return JaasFile.NONE;
        if (listeners.isEmpty()) {
            notices.add(JaasFile.PROPERTY + " is ignored: no listener for clients uses SASL_PLAINTEXT or SASL_SSL");
            return JaasFile.NONE;
        }
        JaasFile file = JaasFile.read(property);
        List<String> used = listeners.stream()
                .flatMap(listener -> file.sectionOf(listener.name()).stream())
                .toList();
        if (file.sections().isEmpty())
            notices.add("JAAS file " + file.path() + " is ignored: it has no section " + JaasFile.SERVER);
        for (String section : file.sections().keySet())
            if (!used.contains(section))
                notices.add("section " + section + " of " + file.path() + " is ignored: a SASL listener uses the"
                        + " section with its name in lower case before .KafkaServer, or else KafkaServer");
        return file;
    }
}
