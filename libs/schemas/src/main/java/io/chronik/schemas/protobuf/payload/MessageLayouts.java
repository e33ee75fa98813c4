package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.chronik.base.Lazy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The layouts of the messages in a file and its imports, each built when a payload first needs it. Thread-safe.
final class MessageLayouts {
    private final Map<Descriptor, MessageLayout> layouts = new ConcurrentHashMap<>();
    private final Lazy<Map<String, Descriptor>> byFullName;

    MessageLayouts(FileDescriptor file) {
        byFullName = new Lazy<>(() -> index(file));
    }

    MessageLayout of(Descriptor message) {
        MessageLayout known = layouts.get(message);
        return known != null
                ? known
                : layouts.computeIfAbsent(message, _ -> new MessageLayout(message, List.of(), (type, _) -> of(type)));
    }

    /// The layouts of messages that later versions of the file have too. They live as long as their reader.
    static final class Resolved {
        private record Versions(Descriptor message, List<Descriptor> later) {}

        private final MessageLayouts plain;
        private final Map<Versions, MessageLayout> layouts = new ConcurrentHashMap<>();

        Resolved(MessageLayouts plain) {
            this.plain = plain;
        }

        MessageLayout of(Descriptor message, List<Descriptor> later) {
            if (later.isEmpty() || WellKnownType.of(message) != WellKnownType.NONE) return plain.of(message);
            return layouts.computeIfAbsent(
                    new Versions(message, later), _ -> new MessageLayout(message, later, this::of));
        }
    }

    /// The type of an `Any`. The URL is only a name, and is never fetched.
    Optional<MessageLayout> forTypeUrl(String url) {
        return Optional.ofNullable(byFullName.get().get(url.substring(url.lastIndexOf('/') + 1)))
                .map(this::of);
    }

    private static Map<String, Descriptor> index(FileDescriptor root) {
        Map<String, Descriptor> messages = new HashMap<>();
        Set<FileDescriptor> seen = new HashSet<>();
        Deque<FileDescriptor> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            FileDescriptor file = pending.poll();
            if (!seen.add(file)) continue;
            addAll(file.getMessageTypes(), messages);
            pending.addAll(file.getDependencies());
        }
        for (Descriptor type : WellKnownType.descriptors()) messages.putIfAbsent(type.getFullName(), type);
        return messages;
    }

    private static void addAll(List<Descriptor> types, Map<String, Descriptor> messages) {
        for (Descriptor type : types) {
            messages.putIfAbsent(type.getFullName(), type);
            addAll(type.getNestedTypes(), messages);
        }
    }
}
