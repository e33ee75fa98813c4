package io.chronik.registry.api;

import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.protocol.RegistryRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the [RegistryRoute] of a request.
public final class Routes {

    private record Template(RegistryRoute route, List<String> segments) {}

    /// The routes that can follow a context prefix.
    private static final List<Template> TEMPLATES = Stream.of(RegistryRoute.values())
            .filter(route -> route != RegistryRoute.DELETE_CONTEXT)
            .map(route -> new Template(route, List.of(route.pattern().split("/"))))
            .toList();

    private Routes() {}

    public static List<RegistryRoute> all() {
        return List.of(RegistryRoute.values());
    }

    public static Optional<RegistryCall> match(RegistryRequest request) {
        return matchPath(request.path())
                .filter(call -> call.route().method().equals(request.method()))
                .findFirst();
    }

    /// The error for a request that has no route.
    static Rejection unmatched(RegistryRequest request) {
        List<String> methods = matchPath(request.path())
                .map(call -> call.route().method())
                .distinct()
                .toList();
        if (!methods.isEmpty()) {
            return ErrorCode.METHOD_NOT_ALLOWED.because(
                    "This path does not take " + request.method() + ". Use " + String.join(" or ", methods) + ".");
        }
        List<String> path = withoutContext(withoutTrailingSlash(request.path()));
        // Serializers ask for associations first, and fall back to the topic's subject only after a 404.
        String unsupported = switch (path.isEmpty() ? "" : path.getFirst()) {
            case "associations" -> "associations. Subjects are named after topics or records";
            case "exporters" -> "exporters. Copy schemas with 'chronik schema import' or 'export'";
            case "dek-registry" -> "the DEK registry for field-level encryption";
            case "subjects" -> path.getLast().equals("tags") ? "editing tags. Register a new version" : "";
            default -> "";
        };
        return ErrorCode.NO_ROUTE.because(
                unsupported.isEmpty()
                        ? "The schema registry has no such path. Write a slash in a subject as %2F."
                        : "This schema registry does not support " + unsupported + ".");
    }

    /// A context's name with its leading dot, which a path may leave out.
    private static String contextName(String segment) {
        if (SubjectName.isQualified(segment)) return SubjectName.parse(segment).context();
        return segment.startsWith(".") ? segment : "." + segment;
    }

    private static Stream<RegistryCall> matchPath(List<String> fullPath) {
        List<String> path = withoutTrailingSlash(fullPath);
        if (path.size() == 2 && path.getFirst().equals("contexts")) {
            String context = contextName(path.get(1));
            return Stream.of(RegistryRoute.ROOT, RegistryRoute.DELETE_CONTEXT)
                    .map(route -> new RegistryCall(route, context, Map.of()));
        }
        List<String> rest = withoutContext(path);
        String context = rest.size() < path.size() ? contextName(path.get(1)) : SubjectName.DEFAULT_CONTEXT;
        return TEMPLATES.stream()
                .flatMap(template -> bind(template, rest).stream()
                        .map(variables -> new RegistryCall(template.route(), context, variables)));
    }

    private static Optional<Map<String, String>> bind(Template template, List<String> path) {
        // A pattern starts with a slash, so its first segment is empty; the root has none at all.
        List<String> segments = template.segments();
        if (Math.max(segments.size() - 1, 0) != path.size()) return Optional.empty();
        Map<String, String> variables = new HashMap<>();
        for (int i = 0; i < path.size(); i++) {
            String segment = segments.get(i + 1);
            if (segment.startsWith("{")) variables.put(segment.substring(1, segment.length() - 1), path.get(i));
            else if (!segment.equals(path.get(i))) return Optional.empty();
        }
        return Optional.of(variables);
    }

    private static List<String> withoutTrailingSlash(List<String> path) {
        return !path.isEmpty() && path.getLast().isEmpty() ? path.subList(0, path.size() - 1) : path;
    }

    private static List<String> withoutContext(List<String> path) {
        return path.size() > 2 && path.getFirst().equals("contexts") ? path.subList(2, path.size()) : path;
    }
}
