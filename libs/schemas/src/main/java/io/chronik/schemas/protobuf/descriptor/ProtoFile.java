package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.ExtensionRegistry;
import java.util.Base64;

/// A linked `.proto` file. Nothing changes it once [ProtoLoader] has returned it.
public final class ProtoFile {
    /// The descriptor with its custom options, which [#descriptor] was built without.
    ///
    /// @param printable also has the options that nothing defines
    /// @param declaresMapEntries the source spells out the entry types of its maps
    record Contents(FileDescriptorProto serializable, FileDescriptorProto printable, boolean declaresMapEntries) {}

    private final FileDescriptor descriptor;
    private final Contents contents;
    private final VisibleNames names;
    private final ExtensionRegistry extensions;

    ProtoFile(FileDescriptor descriptor, Contents contents, VisibleNames names, ExtensionRegistry extensions) {
        this.descriptor = descriptor;
        this.contents = contents;
        this.names = names;
        this.extensions = extensions;
    }

    public FileDescriptor descriptor() {
        return descriptor;
    }

    /// The file in a uniform layout, without comments.
    ///
    /// Confluent's Java client counts the messages that it sees in the text. Where it has spelled out a map's entry
    /// type before another nested message, the entry type therefore stays. All others are written as
    /// `map<K, V>`.
    public String canonicalText() {
        return new ProtoPrinter(
                        contents.printable(),
                        new OptionPrinter(names, extensions, false),
                        contents.declaresMapEntries())
                .print();
    }

    public String normalizedText() {
        return new ProtoPrinter(contents.printable(), new OptionPrinter(names, extensions, true), false).print();
    }

    /// The `FileDescriptorProto` in base64.
    public String serialized() {
        return Base64.getEncoder().encodeToString(contents.serializable().toByteArray());
    }
}
