package io.chronik.iceberg.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.AccessLevel;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.RecordCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// The part of Iceberg's REST catalog API that readers need.
///
/// @param catalog empty if the node has no object store
public record RestRoutes(
        NodeSettings settings, Supplier<Optional<StoreCatalog>> catalog, Function<Call, TableAccess> access) {
    private static final String NAME = "chronik";
    private static final char LEVEL_SEPARATOR = 0x1f;
    private static final String NAMESPACES = "/namespaces";
    private static final String NAMESPACE = NAMESPACES + "/{namespace}";
    private static final String TABLES = NAMESPACE + "/tables";
    private static final String TABLE = TABLES + "/{table}";
    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Permission READ = Permission.of(ResourceType.TOPIC, AclOperation.READ);

    public List<Route> routes() {
        List<Route.BodyType> json = List.of(Route.BodyType.of(Response.JSON));
        Parameter namespace = Parameter.text("namespace", "Always `chronik`.");
        Parameter table = Parameter.text("table", "The name of the table.");
        return List.of(
                get("/config", "Returns the defaults and endpoints of the Iceberg catalog.")
                        .raw(json, _ -> config()),
                get(NAMESPACES, "Lists Iceberg namespaces.")
                        .with(Parameter.text("parent", "Lists the namespaces within this one."))
                        .raw(json, RestRoutes::namespaces),
                get(NAMESPACE, "Describes the Iceberg namespace.")
                        .with(namespace)
                        .raw(json, inNamespace(_ -> json(Map.of("namespace", List.of(NAME), "properties", Map.of())))),
                get(TABLES, "Lists Iceberg tables.").with(namespace).raw(json, inNamespace(this::tables)),
                get(TABLE, "Returns the metadata of an Iceberg table.")
                        .with(namespace, table)
                        .raw(json, fromStore(this::load)));
    }

    /// The response for a request that no route takes.
    public static Response reject(Request request) {
        return error(
                request.isRead()
                        ? new HttpError(404, "the catalog has no such endpoint; /iceberg/v1/config lists them")
                        : new HttpError(406, "the catalog is read-only; a table is written through its topic"));
    }

    private static Route.Builder get(String path, String description) {
        return Route.get("/iceberg/v1" + path, AccessLevel.READ, description).errors(RestRoutes::error);
    }

    private Response config() {
        Map<String, String> defaults = new TreeMap<>();
        settings.text("chronik.storage.s3.endpoint")
                .ifPresent(url -> defaults.putAll(
                        Map.of("s3.endpoint", url, "s3.path-style-access", "true", "client.region", "us-east-1")));
        settings.text("chronik.storage.s3.path.style").ifPresent(flag -> defaults.put("s3.path-style-access", flag));
        settings.text("chronik.storage.s3.region").ifPresent(region -> defaults.put("client.region", region));
        List<String> endpoints = Stream.concat(
                        Stream.of(NAMESPACES, NAMESPACE, TABLES, TABLE).map("GET /v1/{prefix}"::concat),
                        Stream.of(NAMESPACE, TABLE).map("HEAD /v1/{prefix}"::concat))
                .toList();
        return json(Map.of("defaults", defaults, "overrides", Map.of(), "endpoints", endpoints));
    }

    private static Response namespaces(Call call) {
        Optional<String> parent = call.parameters().find("parent").filter(name -> !name.isEmpty());
        parent.ifPresent(RestRoutes::requireNamespace);
        return json(Map.of("namespaces", parent.isPresent() ? List.of() : List.of(List.of(NAME))));
    }

    private static Function<Call, Response> inNamespace(Function<Call, Response> handler) {
        return fromStore(call -> {
            requireNamespace(call.parameters().text("namespace"));
            return handler.apply(call);
        });
    }

    private static Function<Call, Response> fromStore(Function<Call, Response> handler) {
        return call -> {
            try {
                Response response = handler.apply(call);
                return call.request().method().equals("HEAD") ? Response.text(204, "") : response;
            } catch (Failure | TableStopped e) {
                throw new HttpError(503, String.valueOf(e.getMessage()));
            }
        };
    }

    private static void requireNamespace(String name) {
        if (!name.equals(NAME))
            throw new HttpError(404, "there is no namespace " + name + "; the tables are in " + NAME)
                    .withDetail("type", "NoSuchNamespaceException");
    }

    private Response tables(Call call) {
        ClientPermissions allowed = access.apply(call).permissions();
        List<Map<String, Object>> identifiers = new ArrayList<>();
        catalog.get()
                .ifPresent(all -> all.heads(_ -> {}).forEach((name, head) -> {
                    if (head.version().filter(version -> !version.isExternal()).isPresent()
                            && allowed.isAllowed(DESCRIBE.on(head.topic())))
                        identifiers.add(Map.of("namespace", List.of(NAME), "name", name));
                }));
        return json(Map.of("identifiers", identifiers));
    }

    private Response load(Call call) {
        // Some clients take all before a name's last dot for the namespace.
        String namespace = call.parameters().text("namespace").replace(LEVEL_SEPARATOR, '.');
        String qualified = namespace + "." + call.parameters().text("table");
        if (!qualified.startsWith(NAME + ".")) throw noTable(qualified);
        String name = qualified.substring(NAME.length() + 1);
        Optional<Head> head = catalog.get().flatMap(all -> all.head(name));
        TableAccess sender = access.apply(call);
        // Others ask in that way for a metadata table, such as orders.snapshots, and go on only after status 404.
        if (!namespace.equals(NAME)
                && head.filter(found -> sender.permissions().isAllowed(DESCRIBE.on(found.topic())))
                        .isEmpty()) throw noTable(name);
        if (!sender.permissions().authorize(READ.on(head.map(Head::topic).orElse(name))))
            throw new HttpError(
                    403, call.principal() + " is not authorized: the table " + name + " needs READ on its topic");
        TableVersion version = head.flatMap(Head::version).orElseThrow(() -> noTable(name));
        if (version.isExternal()) throw noTable(name + " here: it is in the external catalog");
        Optional<String> forbidden = sender.forbiddenSubject(version.state());
        if (forbidden.isPresent())
            throw new HttpError(
                    403,
                    call.principal() + " is not authorized: the table " + name + " needs READ on " + forbidden.get()
                            + ", from which it has columns");
        NodeStore store = catalog.get().orElseThrow().store();
        String location = version.metadataLocation();
        byte[] metadata = store.find(new TableKeys(store.url(), name, "").keyOf(location))
                .orElseThrow(() -> TableStopped.missing(location));
        return Response.compressible(Response.JSON, out -> {
            out.write("{\"config\":{},\"metadata-location\":".getBytes(UTF_8));
            out.write(RecordCodec.write(String.class, location));
            out.write(",\"metadata\":".getBytes(UTF_8));
            out.write(metadata);
            out.write('}');
        });
    }

    private static HttpError noTable(String name) {
        return new HttpError(404, "there is no table " + name).withDetail("type", "NoSuchTableException");
    }

    private static Response json(Object body) {
        return Response.compressible(Response.JSON, Response.jsonBody(body));
    }

    private static Response error(HttpError error) {
        Object type = error.detail("type").orElseGet(() -> switch (error.status()) {
            case 400 -> "BadRequestException";
            case 401 -> "NotAuthorizedException";
            case 403 -> "ForbiddenException";
            case 404 -> "NotFoundException";
            case 406 -> "UnsupportedOperationException";
            case 503 -> "ServiceUnavailableException";
            default -> "RESTException";
        });
        return new Response(
                error.status(),
                Response.JSON,
                false,
                error.toJson().headers(),
                Response.jsonBody(Map.of(
                        "error",
                        Map.of("message", String.valueOf(error.getMessage()), "type", type, "code", error.status()))));
    }
}
