package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Loads one schema and the files that it imports, which are its references and the [BuiltInFiles].
public final class ProtoLoader {
    /// The file name of the schema itself. Clients replace it with the name that they know the schema by.
    private static final String ROOT_NAME = "default";

    /// No declaration can be written with these characters alone.
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+][A-Za-z0-9+/=\r\n]*+");

    private final Map<String, String> references = new HashMap<>();
    private final Map<String, FileDescriptor> loaded = new HashMap<>();
    private final SequencedSet<String> importChain = new LinkedHashSet<>();
    private final Symbol symbols = Symbol.newRoot();
    private final OptionExtensions extensions = new OptionExtensions();
    private final SizeBudget totalBudget = new SizeBudget();

    private ProtoLoader() {}

    /// Each text is either `.proto` source or a `FileDescriptorProto` in base64.
    public static ProtoFile load(SchemaSource source, Strictness strictness) throws InvalidSchemaException {
        var loader = new ProtoLoader();
        for (var dependency : source.dependencies()) loader.references.put(dependency.name(), dependency.text());
        String name = ROOT_NAME;
        while (loader.references.containsKey(name)) name += "_";
        return loader.loadFile(name, source.text(), strictness);
    }

    private ProtoFile loadFile(String name, String text, Strictness strictness) throws InvalidSchemaException {
        if (text.length() > SchemaLimits.MAX_SCHEMA_BYTES) {
            throw new InvalidSchemaException("the schema is larger than the limit of " + SchemaLimits.MAX_SCHEMA_BYTES
                    + " bytes; split it and use references");
        }
        String content = text.startsWith("\uFEFF") ? text.substring(1) : text;
        if (!BASE64.matcher(content.strip()).matches()) return loadText(name, content, strictness);
        String printed = printDescriptor(name, decode(content.strip()), strictness);
        try {
            return loadText(name, printed, strictness);
        } catch (InvalidSchemaException e) {
            throw new InvalidSchemaException("in the descriptor's .proto text, " + e.getMessage());
        }
    }

    private ProtoFile loadText(String name, String text, Strictness strictness) throws InvalidSchemaException {
        var draft = new DescriptorDraft(text, totalBudget);
        Declarations declarations = draft.declarations();
        FileDescriptorProto.Builder file = draft.file().setName(name);
        List<FileDescriptor> imports = loadImports(file.getDependencyList(), declarations.positions(), strictness);
        Linker.define(symbols, file);
        VisibleNames names = visibleNames(name, imports);
        var options = new OptionInterpreter(declarations.options(), names, extensions.registry(), strictness);
        options.storeStandardOptions();
        FileDescriptor descriptor = link(file, imports, declarations.positions(), totalBudget, strictness);
        options.storeCustomOptions();
        FileDescriptorProto serializable = file.buildPartial();
        options.storeUndefinedOptions();
        var contents = new ProtoFile.Contents(serializable, file.buildPartial(), declarations.declaresMapEntries());
        return new ProtoFile(descriptor, contents, names, extensions.registry());
    }

    private static FileDescriptorProto decode(String base64) throws InvalidSchemaException {
        try {
            return FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(base64));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw new InvalidSchemaException(
                    "line 1, column 1: the schema is neither .proto text nor a complete FileDescriptorProto in base64, nested at most "
                            + SchemaLimits.MAX_DEPTH + " levels deep");
        }
    }

    private String printDescriptor(String name, FileDescriptorProto proto, Strictness strictness)
            throws InvalidSchemaException {
        FileDescriptorProto.Builder file = proto.toBuilder().setName(name).clearSourceCodeInfo();
        file.addAllDependency(proto.getOptionDependencyList()).clearOptionDependency();
        var positions = new Positions();
        List<FileDescriptor> imports = loadImports(file.getDependencyList(), positions, strictness);
        Linker.define(symbols, file);
        // This descriptor is only printed. Its text is what counts towards the total.
        var budget = new SizeBudget();
        budget.addDeclarations(proto);
        FileDescriptor descriptor = link(file, imports, positions, budget, strictness);
        try {
            var options = new OptionPrinter(visibleNames(name, imports), extensions.registry(), false);
            return new ProtoPrinter(descriptor.toProto(), options, false).print();
        } catch (IllegalArgumentException e) {
            throw new InvalidSchemaException("the descriptor is not valid: " + e.getMessage());
        }
    }

    private FileDescriptor link(
            FileDescriptorProto.Builder file,
            List<FileDescriptor> imports,
            Positions positions,
            SizeBudget budget,
            Strictness strictness)
            throws InvalidSchemaException {
        VisibleNames names = visibleNames(file.getName(), imports);
        budget.addPackage(file.getPackage());
        for (String name : names.files()) {
            FileDescriptor visible = loaded.get(name);
            if (visible != null) budget.addPackage(visible.getPackage());
        }
        FileDescriptor descriptor = new Linker(names, positions, budget).link(file, imports);
        LanguageRules.check(descriptor, positions, strictness);
        extensions.add(descriptor);
        return descriptor;
    }

    /// Other registries accept an import without a reference as long as no type of it is used.
    private List<FileDescriptor> loadImports(List<String> names, Positions positions, Strictness strictness)
            throws InvalidSchemaException {
        List<FileDescriptor> imports = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            Optional<FileDescriptor> file = loadImport(name);
            file.ifPresent(imports::add);
            if (strictness == Strictness.LENIENT) continue;
            String statement = Positions.importStatement(name);
            if (!seen.add(name)) throw positions.error(statement, "the file is imported twice; remove one import");
            if (file.isEmpty()) {
                throw positions.error(
                        statement,
                        "no reference has this name; register the file under a subject, and add a reference to it");
            }
        }
        return imports;
    }

    private Optional<FileDescriptor> loadImport(String name) throws InvalidSchemaException {
        if (loaded.containsKey(name)) return Optional.of(loaded.get(name));
        Optional<FileDescriptor> file = BuiltInFiles.compiled(name);
        if (file.isPresent()) {
            Linker.define(symbols, file.get().toProto());
            extensions.add(file.get());
        } else {
            Optional<String> text = Optional.ofNullable(references.get(name)).or(() -> BuiltInFiles.source(name));
            if (text.isEmpty()) return Optional.empty();
            file = Optional.of(loadReference(name, text.get()));
        }
        loaded.put(name, file.get());
        return file;
    }

    private FileDescriptor loadReference(String name, String text) throws InvalidSchemaException {
        if (!importChain.add(name)) {
            throw new InvalidSchemaException(
                    "the imports are circular: " + String.join(" -> ", importChain) + " -> " + name);
        }
        if (importChain.size() > SchemaLimits.MAX_DEPTH) {
            throw new InvalidSchemaException(
                    "imports are nested deeper than the limit of " + SchemaLimits.MAX_DEPTH + " levels at " + name);
        }
        try {
            FileDescriptor file = loadFile(name, text, Strictness.LENIENT).descriptor();
            importChain.removeLast();
            return file;
        } catch (InvalidSchemaException e) {
            // The chain is left as it was at the failure, so only the file that failed adds its name.
            if (!importChain.getLast().equals(name)) throw e;
            throw new InvalidSchemaException("in the reference " + name + ", " + e.getMessage());
        }
    }

    private VisibleNames visibleNames(String name, List<FileDescriptor> imports) {
        Set<String> files = new HashSet<>(List.of(name));
        Deque<FileDescriptor> pending = new ArrayDeque<>(imports);
        while (!pending.isEmpty()) {
            FileDescriptor file = pending.pop();
            if (files.add(file.getName())) pending.addAll(file.getPublicDependencies());
        }
        return new VisibleNames(symbols, files);
    }
}
