package io.chronik.quorum.controller;

import io.chronik.base.Principals;
import io.chronik.base.Tags;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.TaggedFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The client on whose behalf a node sends a request to the controller. It travels as a tagged field, which the
/// receiving node writes after removing the client's own tagged fields, so a client cannot forge it.
///
/// @param clientId empty if the client has none
/// @param version the version of the client's request; the forwarded request may have another
public record Requester(KafkaPrincipal principal, String clientId, short version) {
    private static final Requester NOBODY = new Requester(KafkaPrincipal.ANONYMOUS, "", Short.MAX_VALUE);

    public static Requester of(ClientRequest request) {
        String clientId = request.header().clientId();
        return new Requester(
                request.connection().principal(),
                clientId == null ? "" : clientId,
                request.header().apiVersion());
    }

    public void writeTo(ApiMessage request) {
        List<RawTaggedField> tags = request.unknownTaggedFields();
        tags.clear(); // Drop the client's unknown tagged fields.
        byte[][] texts = {
            bytes(principal.getPrincipalType()), bytes(principal.getName()), bytes(clientId),
        };
        // Last, where an older release does not look.
        byte[] withGroups = bytes(Principals.groups(principal).isEmpty() ? "" : Principals.encode(principal));
        ByteBuffer field =
                ByteBuffer.allocate(withGroups.length + texts[0].length + texts[1].length + texts[2].length + 14);
        for (byte[] text : texts) field.putInt(text.length).put(text);
        field.putShort(version).put(withGroups);
        tags.add(new RawTaggedField(Tags.REQUESTER, field.array()));
    }

    /// Whether a node sent the request on its own behalf.
    boolean isNode() {
        return equals(NOBODY);
    }

    /// Anonymous if the request has no such field.
    public static Requester of(ApiMessage request) {
        return TaggedFields.find(request, Tags.REQUESTER).map(Requester::read).orElse(NOBODY);
    }

    private static Requester read(ByteBuffer field) {
        KafkaPrincipal principal = new KafkaPrincipal(text(field), text(field));
        String clientId = text(field);
        short version = field.getShort();
        if (field.hasRemaining())
            principal = Principals.decode(StandardCharsets.UTF_8.decode(field).toString());
        return new Requester(principal, clientId, version);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(ByteBuffer field) {
        byte[] bytes = new byte[field.getInt()];
        field.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
