package io.chronik.host.config.loader;

import io.chronik.host.config.validation.DynamicQuorumParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The options that a container passes to `kafka-storage format`, as settings. Chronik has no format step.
final class FormatArguments {
    private static final String VARIABLE = "STORAGE_FORMAT_ARGS";

    private FormatArguments() {}

    /// Options without a counterpart go to `notices`, without their values: `--add-scram` has a password.
    static List<RawSetting> of(Map<String, String> environment, List<String> notices) {
        String text = environment.getOrDefault(VARIABLE, "").strip();
        if (text.isEmpty()) return new ArrayList<>();
        List<RawSetting> settings = new ArrayList<>();
        for (String argument : text.split("\\s+(?=--[a-z]|-[A-Za-z]\\b)", -1)) {
            String[] parts = argument.split("[=\\s]+", 2);
            String value = parts.length == 2 ? parts[1].replaceAll("[\"']", "") : "";
            switch (parts[0]) {
                case "--standalone", "-s" -> settings.add(initialControllers(DynamicQuorumParser.STANDALONE));
                case "--no-initial-controllers", "-N" -> settings.add(initialControllers(DynamicQuorumParser.NONE));
                case "--initial-controllers", "-I" -> settings.add(initialControllers(value));
                case "--cluster-id", "-t" -> settings.add(new RawSetting("chronik.cluster.id", value, VARIABLE));
                case "--add-scram", "-S" ->
                    notices.add(VARIABLE + ": --add-scram is ignored: create users with `chronik security user set`");
                default -> notices.add(VARIABLE + ": " + parts[0] + " is ignored: Chronik has no format step");
            }
        }
        return settings;
    }

    private static RawSetting initialControllers(String value) {
        return new RawSetting(DynamicQuorumParser.INITIAL, value, VARIABLE);
    }
}
