package io.chronik.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Translates between messages and the indexes by which the wire format names them.
///
/// Clients disagree about the entry types of maps, which protoc puts among the nested messages. Python and Go count
/// them. JavaScript skips them, and so does Java when it normalizes. A payload does not say who wrote it.
final class MessagePaths {
    private MessagePaths() {}

    /// The messages that the path can mean, at most two; first the one that results from counting map entries.
    static List<Descriptor> candidates(FileDescriptor file, List<Integer> path) {
        List<Integer> indexes = path.isEmpty() ? List.of(0) : path;
        Descriptor counting = find(file, indexes, false);
        Descriptor skipping = indexes.size() == 1 ? counting : find(file, indexes, true);
        return Stream.of(counting, skipping).filter(Objects::nonNull).distinct().toList();
    }

    /// A full name takes precedence, then a name within the package, then the outermost message with that simple name.
    static Optional<List<Integer>> pathOf(FileDescriptor file, String name) {
        String fullName = name.startsWith(".") ? name.substring(1) : name;
        List<Descriptor> messages = declaredMessages(file);
        return withFullName(messages, fullName)
                .or(() -> withFullName(messages, file.getPackage() + "." + name))
                .or(() -> messages.stream()
                        .filter(message -> message.getName().equals(name))
                        .findFirst())
                .map(MessagePaths::pathOf);
    }

    /// The message that another version of the file has for `message`. The package may have changed.
    static Optional<Descriptor> counterpart(FileDescriptor version, Descriptor message) {
        return declaredMessages(version).stream()
                .filter(other -> nameInPackage(other).equals(nameInPackage(message)))
                .findFirst();
    }

    private static String nameInPackage(Descriptor message) {
        int prefix = message.getFile().getPackage().length();
        return message.getFullName().substring(prefix == 0 ? 0 : prefix + 1);
    }

    /// All messages but map entries, outer ones first.
    static List<Descriptor> declaredMessages(FileDescriptor file) {
        List<Descriptor> messages = new ArrayList<>(withoutMapEntries(file.getMessageTypes()));
        for (int i = 0; i < messages.size(); i++) {
            messages.addAll(withoutMapEntries(messages.get(i).getNestedTypes()));
        }
        return messages;
    }

    private static @Nullable Descriptor find(FileDescriptor file, List<Integer> indexes, boolean skipMapEntries) {
        Descriptor message = null;
        for (int index : indexes) {
            List<Descriptor> level = message == null ? file.getMessageTypes() : message.getNestedTypes();
            if (skipMapEntries && message != null) level = withoutMapEntries(level);
            if (index < 0 || index >= level.size()) return null;
            message = level.get(index);
            if (message.getOptions().getMapEntry()) return null;
        }
        return message;
    }

    private static Optional<Descriptor> withFullName(List<Descriptor> messages, String fullName) {
        return messages.stream()
                .filter(message -> message.getFullName().equals(fullName))
                .findFirst();
    }

    private static List<Integer> pathOf(Descriptor message) {
        List<Integer> path = new ArrayList<>();
        for (Descriptor level = message; level != null; level = level.getContainingType()) {
            path.addFirst(level.getIndex());
        }
        return List.copyOf(path);
    }

    private static List<Descriptor> withoutMapEntries(List<Descriptor> messages) {
        return messages.stream()
                .filter(message -> !message.getOptions().getMapEntry())
                .toList();
    }
}
