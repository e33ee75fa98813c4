package io.chronik.host.config.loader;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.config.ListValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Derives this node's internal listener from its entry in `--cluster`.
final class ClusterFlag {
    private static final String INTERNAL = "chronik.internal.listener";

    private ClusterFlag() {}

    /// This node's address in `--cluster`, unless another setting configures the internal listener. `before` are
    /// the settings from lower-priority sources. The list itself is validated later.
    static Optional<HostPort> ownAddress(StartFlags flags, Map<String, RawSetting> before) {
        if (flags.cluster() == null || flags.internal() != null || before.containsKey(INTERNAL))
            return Optional.empty();
        if (hasControllerListener(before)) return Optional.empty();
        String id = flags.nodeId() != null ? flags.nodeId().toString() : value(before, "node.id", "1");
        int offset =
                flags.portOffset() != null ? flags.portOffset() : number(value(before, "chronik.port.offset", "0"));
        return ListValue.elements(flags.cluster()).stream()
                .filter(element -> element.startsWith(id + "@"))
                .findFirst()
                .flatMap(element -> HostPort.parse(element.substring(id.length() + 1)))
                // The list has the port including the offset, which is added to the setting again later.
                .filter(address -> address.port() - offset > 0)
                .map(address -> new HostPort(address.host(), address.port() - offset));
    }

    private static boolean hasControllerListener(Map<String, RawSetting> before) {
        List<String> names = ListValue.elements(value(before, "controller.listener.names", "CONTROLLER")).stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
        return ListValue.elements(value(before, "listeners", "")).stream()
                .map(element -> element.substring(0, Math.max(0, element.indexOf("://"))))
                .anyMatch(name -> names.contains(name.toUpperCase(Locale.ROOT)));
    }

    private static String value(Map<String, RawSetting> settings, String name, String otherwise) {
        RawSetting setting = settings.get(name);
        return setting == null ? otherwise : setting.value().strip();
    }

    /// Returns 0 for text that is not a number. Validating the setting reports that.
    private static int number(String text) {
        return text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    }
}
