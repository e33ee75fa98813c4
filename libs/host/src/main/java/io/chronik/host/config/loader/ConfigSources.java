package io.chronik.host.config.loader;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.HostPort;
import io.chronik.host.text.PropertiesFile;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.ListValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Merges the settings of all sources, and remembers which source each value came from. A part that cannot be read
/// is reported as a problem, and the rest is still merged.
final class ConfigSources {
    private final KafkaConfigCatalog catalog;
    private final List<String> problems;
    private final List<String> notices;
    private final SortedMap<String, RawSetting> merged = new TreeMap<>();

    ConfigSources(KafkaConfigCatalog catalog, List<String> problems, List<String> notices) {
        this.catalog = catalog;
        this.problems = problems;
        this.notices = notices;
    }

    SortedMap<String, RawSetting> merged() {
        return merged;
    }

    private void put(RawSetting setting) {
        if (isGeneratedId(setting)) {
            notices.add("broker.id=-1 is ignored: Chronik generates no ids; set node.id on each node of a cluster");
            return;
        }
        String name = SettingValidator.keptName(setting.name());
        merged.put(name, new RawSetting(name, setting.value(), setting.origin()));
        // Two names for one setting: the later source wins, whichever name it uses.
        if (name.equals("node.id")) merged.remove("broker.id");
        if (name.equals("broker.id")) merged.remove("node.id");
    }

    private static boolean isGeneratedId(RawSetting setting) {
        return setting.name().equals("broker.id") && setting.value().strip().equals("-1");
    }

    /// An unreadable file is reported alone, because other checks would complain about settings that are in it.
    void readFile(Path file) {
        try {
            PropertiesFile read = PropertiesFile.read(file);
            problems.addAll(read.problems());
            Map<String, RawSetting> lines = new TreeMap<>();
            for (PropertiesFile.Entry entry : read.entries()) {
                RawSetting setting = new RawSetting(entry.name(), entry.value(), entry.place());
                RawSetting before = lines.put(oneName(entry.name()), setting);
                if (before != null) reportIfDifferent(before, setting);
                put(setting);
            }
        } catch (IOException e) {
            throw new ConfigProblem("Cannot read the configuration " + e.getMessage());
        }
    }

    void readEnvironment(Map<String, String> environment) {
        EnvironmentSettings found = EnvironmentSettings.of(environment, catalog);
        Map<String, RawSetting> variables = new TreeMap<>();
        for (RawSetting setting : found.settings()) {
            RawSetting before = variables.put(oneName(setting.name()), setting);
            if (before != null) reportIfDifferent(before, setting);
            put(setting);
        }
        FormatArguments.of(environment, notices).forEach(this::put);
        if (!found.others().isEmpty())
            notices.add("These variables have no effect on the node: " + String.join(", ", found.others()));
    }

    private static String oneName(String name) {
        return name.equals("broker.id") ? "node.id" : SettingValidator.keptName(name);
    }

    private void reportIfDifferent(RawSetting loser, RawSetting winner) {
        if (!loser.value().equals(winner.value()) && !isGeneratedId(loser) && !isGeneratedId(winner))
            notices.add(winner.name() + " is set twice: " + winner.origin() + " overrides " + loser.origin());
    }

    void readSets(List<String> texts) {
        for (String text : texts) {
            int equals = text.indexOf('=');
            if (equals <= 0) problems.add("--set " + text + " is not key=value, as in --set num.partitions=3");
            else put(new RawSetting(text.substring(0, equals).strip(), text.substring(equals + 1), "--set"));
        }
    }

    void readFlags(StartFlags flags) {
        List<RawSetting> settings = new ArrayList<>();
        if (flags.dataDir() != null)
            settings.add(new RawSetting("log.dirs", flags.dataDir().toString(), "--data-dir"));
        if (flags.listen() != null) settings.add(new RawSetting("listeners", listenOn(flags.listen()), "--listen"));
        if (flags.internal() != null)
            settings.add(new RawSetting("chronik.internal.listener", flags.internal(), "--internal"));
        if (flags.http() != null) settings.add(new RawSetting("chronik.http.listener", flags.http(), "--http"));
        if (flags.portOffset() != null)
            settings.add(
                    new RawSetting("chronik.port.offset", flags.portOffset().toString(), "--port-offset"));
        if (flags.nodeId() != null)
            settings.add(new RawSetting("node.id", flags.nodeId().toString(), "--node-id"));
        if (flags.cluster() != null)
            settings.add(new RawSetting("controller.quorum.voters", flags.cluster(), "--cluster"));
        if (flags.join() != null)
            settings.add(new RawSetting("controller.quorum.bootstrap.servers", flags.join(), "--join"));
        ClusterFlag.ownAddress(flags, merged)
                .ifPresent(address ->
                        settings.add(new RawSetting("chronik.internal.listener", address.toString(), "--cluster")));
        settings.forEach(this::put);
    }

    /// `--listen` replaces only the client listeners. Controller listeners from other sources are kept.
    private String listenOn(String address) {
        if (HostPort.parse(address).isEmpty()) {
            problems.add("--listen " + address + " is not HOST:PORT, as in --listen 127.0.0.1:9092");
            return "PLAINTEXT://127.0.0.1:9092";
        }
        List<String> controllerNames = elements("controller.listener.names", "CONTROLLER");
        StringBuilder listeners = new StringBuilder("PLAINTEXT://" + address);
        for (String element : elements("listeners", "")) {
            int scheme = element.indexOf("://");
            boolean controller = scheme > 0 && controllerNames.contains(element.substring(0, scheme));
            if (controller) listeners.append(',').append(element);
        }
        return listeners.toString();
    }

    private List<String> elements(String name, String otherwise) {
        RawSetting setting = merged.get(name);
        return ListValue.elements(setting == null ? otherwise : setting.value());
    }
}
