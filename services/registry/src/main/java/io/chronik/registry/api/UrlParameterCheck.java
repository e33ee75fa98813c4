package io.chronik.registry.api;

import io.chronik.schemas.protocol.RegistryRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Rejects the query parameters and values that the registry would otherwise ignore.
///
/// A parameter of another route passes, because some clients add the options of an operation to each of its requests.
final class UrlParameterCheck {
    private static final Set<String> NAMES = Stream.of(RegistryRoute.values())
            .flatMap(route -> route.parameters().stream())
            .map(RegistryRoute.Parameter::name)
            .collect(Collectors.toUnmodifiableSet());

    /// The Python client's spellings.
    private static final Map<String, String> ALIASES =
            Map.of("deleted_only", "deletedOnly", "reference_format", "referenceFormat");

    private UrlParameterCheck() {}

    static void check(RegistryRequest request, RegistryRoute route) {
        request.query().forEach((name, values) -> {
            String known = ALIASES.getOrDefault(name, name);
            if (!NAMES.contains(known)) {
                if (values.stream().allMatch(value -> value.isEmpty() || value.equalsIgnoreCase("false"))) return;
                throw unsupported(name, route);
            }
            if (!known.equals("key")
                    && !known.equals("value")
                    && Set.copyOf(values).size() > 1) {
                throw ErrorCode.BAD_REQUEST.because("The parameter '" + name + "' has several values. Send one.");
            }
            List<String> choices = choices(known);
            for (String value : values) {
                if (choices.isEmpty() || value.isEmpty() || choices.contains(value.toLowerCase(Locale.ROOT))) continue;
                throw ErrorCode.BAD_REQUEST.because("The parameter '" + name + "' must be "
                        + String.join(" or ", choices) + ", not '" + value + "'.");
            }
        });
    }

    /// Empty if the values are not from a list.
    private static List<String> choices(String name) {
        return switch (name) {
            case "defaultToGlobal",
                    "deleted",
                    "deletedOnly",
                    "details",
                    "fetchMaxId",
                    "force",
                    "latestOnly",
                    "normalize",
                    "permanent",
                    "verbose" -> List.of("true", "false");
            case "format" -> List.of("default", "resolved", "serialized");
            case "referenceFormat" -> List.of("default", "qualified");
            default -> List.of();
        };
    }

    private static Rejection unsupported(String name, RegistryRoute route) {
        String supported =
                route.parameters().stream().map(RegistryRoute.Parameter::name).collect(Collectors.joining(", "));
        return ErrorCode.BAD_REQUEST.because("The parameter '" + name + "' is not supported. This request takes "
                + (supported.isEmpty() ? "no parameters" : supported) + ".");
    }
}
