package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.protobuf.descriptor.Declarations.DeclaredOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Stores the options of a [DescriptorDraft] in its descriptor, by reading each one as Protobuf's text format.
///
/// Registries accept options whose definition is not imported, and Kafka Connect writes such schemas. Those options
/// stay in the schema's text, and are left out of its serialized descriptor.
final class OptionInterpreter {
    /// Leaves room for the levels of the descriptor around an option, within the limit of its binary parser.
    private static final int MAX_VALUE_DEPTH = 32;

    private static final TextFormat.Parser PARSER = TextFormat.Parser.newBuilder()
            .setSingularOverwritePolicy(TextFormat.Parser.SingularOverwritePolicy.FORBID_SINGULAR_OVERWRITES)
            .setRecursionLimit(MAX_VALUE_DEPTH)
            .build();

    private record Undefined(Message.Builder options, RawOption option) {}

    private final List<DeclaredOptions> declarations;
    private final VisibleNames names;
    private final ExtensionRegistry extensions;
    private final Strictness strictness;
    private final List<Undefined> undefined = new ArrayList<>();

    OptionInterpreter(
            List<DeclaredOptions> declarations,
            VisibleNames names,
            ExtensionRegistry extensions,
            Strictness strictness) {
        this.declarations = declarations;
        this.names = names;
        this.extensions = extensions;
        this.strictness = strictness;
    }

    /// Runs before linking, which depends on options such as `packed` and `features`.
    void storeStandardOptions() throws InvalidSchemaException {
        store(false);
    }

    /// Runs after linking, because a file may use the options that it defines.
    void storeCustomOptions() throws InvalidSchemaException {
        store(true);
    }

    /// Adds the remaining options as `uninterpreted_option`s, for [OptionPrinter].
    void storeUndefinedOptions() {
        for (Undefined entry : undefined) {
            var text = UninterpretedOption.newBuilder()
                    .setAggregateValue(entry.option().value());
            text.addNameBuilder().setNamePart(entry.option().name()).setIsExtension(false);
            var field = entry.options().getDescriptorForType().findFieldByName("uninterpreted_option");
            entry.options().addRepeatedField(field, text.build());
        }
    }

    private void store(boolean custom) throws InvalidSchemaException {
        for (DeclaredOptions declared : declarations) {
            Message.Builder owner = declared.owner();
            Message.Builder options =
                    owner.getFieldBuilder(owner.getDescriptorForType().findFieldByName("options"));
            for (RawOption option : declared.options()) {
                if (option.isCustom() != custom) continue;
                Optional<String> text = asTextFormat(option, declared.scope(), options);
                if (text.isEmpty() || !merge(text.get(), option, options)) {
                    undefined.add(new Undefined(options, option));
                }
            }
        }
    }

    /// `(a).b = 1` becomes `[pkg.a] { b: 1 }`. Empty if the option is not defined.
    private Optional<String> asTextFormat(RawOption option, String scope, Message.Builder options)
            throws InvalidSchemaException {
        String first = option.path().getFirst();
        if (first.equals("uninterpreted_option")) throw option.start().error("this option name is reserved");
        if (!first.startsWith("(") && options.getDescriptorForType().findFieldByName(first) == null)
            return Optional.empty();
        List<String> fields = new ArrayList<>();
        for (String part : option.path()) {
            if (part.startsWith("(")) {
                var extension = names.extension(scope, part.substring(1, part.length() - 1));
                if (extension.isEmpty()) return Optional.empty();
                fields.add("[" + extension.get().fullName() + "]");
            } else {
                fields.add(part);
            }
        }
        return Optional.of(String.join(" { ", fields) + ": " + option.value() + " }".repeat(fields.size() - 1));
    }

    private boolean merge(String text, RawOption option, Message.Builder options) throws InvalidSchemaException {
        try {
            var value = DynamicMessage.newBuilder(options.getDescriptorForType());
            PARSER.merge(text, extensions, value);
            options.mergeFrom(value.buildPartial().toByteString());
            return true;
        } catch (TextFormat.ParseException | InvalidProtocolBufferException | RuntimeException e) {
            if (strictness == Strictness.LENIENT) return false;
            // The parser's own position refers to `text`.
            String reason = String.valueOf(e.getMessage())
                    .replaceAll("\\d+:\\d+:\\s*", "")
                    .replaceAll("\\s+", " ");
            throw option.start().error("the option " + option.name() + " is not valid: " + reason);
        }
    }
}
