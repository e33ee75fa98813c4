package io.chronik.registry.service;

import io.chronik.admin.carrier.BindingRequest;
import io.chronik.admin.carrier.RegistryCodec;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientSecurity;
import io.chronik.api.authorization.Permission;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.net.ClientRequest;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.resource.ResourceType;

/// Serves the registry requests that the CLI and the console send over the Kafka protocol, as the principal of
/// their connection. Thread-safe.
public final class CarrierHandler {
    // The limits of HTTP.
    private static final int MAX_BODY_BYTES = 4 << 20;
    private static final int MAX_PATH_CHARS = 8 << 10;

    private static final int MAX_CONCURRENT = 1_000;
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private final RegistryService service;
    private final ClusterMetadata metadata;
    private final ClientSecurity security;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

    CarrierHandler(RegistryService service, ClusterMetadata metadata, ClientSecurity security) {
        this.metadata = metadata;
        this.security = security;
        this.service = service;
    }

    /// Blocks, so call it on a virtual thread.
    public void handle(ClientRequest request) {
        request.reply(new DescribeClusterResponse(RegistryCodec.EXTENSION.response(respond(request))));
    }

    private RegistryResponse respond(ClientRequest request) {
        byte[] field = RegistryCodec.EXTENSION.fieldIn(request.body().data()).orElseThrow();
        if (field.length > MAX_BODY_BYTES) {
            return RegistryResponse.error(
                    413, "The request is too large: the limit is " + (MAX_BODY_BYTES >> 20) + " MiB");
        }
        if (!slots.tryAcquire()) {
            return RegistryResponse.error(
                    503,
                    "This node is busy: it serves at most " + MAX_CONCURRENT
                            + " registry requests at a time; try again");
        }
        try {
            RegistryRequest decoded = RegistryCodec.readRequest(ByteBuffer.wrap(field));
            if (decoded.path().stream().mapToInt(String::length).sum() > MAX_PATH_CHARS) {
                return RegistryResponse.error(
                        414, "The request's path is too long: the limit is " + MAX_PATH_CHARS + " characters");
            }
            Caller caller = Caller.of(request);
            return BindingRequest.topicOf(decoded)
                    .map(topic -> binding(topic, caller))
                    .orElseGet(() -> service.handle(decoded, caller));
        } catch (BufferUnderflowException malformed) {
            return RegistryResponse.error(400, "The request is malformed, or has too many parameters");
        } finally {
            slots.release();
        }
    }

    private RegistryResponse binding(String topic, Caller caller) {
        if (!security.permissionsOf(caller).isAllowed(DESCRIBE_TOPIC.on(topic))) {
            return RegistryResponse.error(403, "Not authorized: this needs DESCRIBE on the topic " + topic + ".");
        }
        ClusterImage image = metadata.image();
        List<Uuid> ids = new ArrayList<>();
        image.topic(topic).ifPresent(found -> {
            ids.addAll(image.trash().allIds(found.id()));
            image.links().mirror(found.id()).ifPresent(mirror -> ids.add(mirror.sourceTopicId()));
        });
        // Until a copy can list the restored contexts of its source, each topic has them all.
        return BindingRequest.response(
                image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic)),
                SchemaValidationCheck.allowsBaseName(image) ? Optional.of(ids) : Optional.empty());
    }
}
