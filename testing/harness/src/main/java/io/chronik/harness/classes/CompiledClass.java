package io.chronik.harness.classes;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A class, and all that its constant pool names.
///
/// @param name the binary name, such as `java.util.Map$Entry`
/// @param usedTypes in code, declarations, generic signatures and annotations
/// @param usedMembers such as `java.lang.System.nanoTime`; a constructor is `<init>`
public record CompiledClass(String name, Set<String> usedTypes, Set<String> usedMembers) {
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([a-z]\\w*/[\\w/$]+)[;<]");
    private static final Pattern OF_MAIN_SOURCES =
            Pattern.compile(".*/(target/classes|chronik-[^/]*(?<!-tests)\\.jar)");

    /// The classes of the project's main sources that are on the class path, in `parent` or a package below it.
    public static List<CompiledClass> allIn(String parent) {
        List<CompiledClass> classes = new ArrayList<>();
        String directory = parent.replace('.', '/');
        try {
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                if (!OF_MAIN_SOURCES.matcher(entry).matches()) continue;
                if (!entry.endsWith(".jar")) {
                    classes.addAll(read(Path.of(entry, directory)));
                    continue;
                }
                try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry))) {
                    classes.addAll(read(jar.getPath(directory)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(classes);
    }

    private static List<CompiledClass> read(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return new ArrayList<>();
        List<CompiledClass> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(".class")) classes.add(parse(Files.readAllBytes(file)));
            }
        }
        return classes;
    }

    public static CompiledClass parse(byte[] classFile) {
        ClassModel model = ClassFile.of().parse(classFile);
        Set<String> types = new HashSet<>();
        Set<String> members = new HashSet<>();
        for (PoolEntry entry : model.constantPool()) {
            switch (entry) {
                case ClassEntry type when !type.asInternalName().startsWith("[") -> types.add(nameOf(type));
                case MemberRefEntry member ->
                    members.add(nameOf(member.owner()) + "." + member.name().stringValue());
                case Utf8Entry text
                when text.stringValue().contains(";") -> {
                    Matcher found = IN_DESCRIPTOR.matcher(text.stringValue());
                    while (found.find()) types.add(found.group(1).replace('/', '.'));
                }
                default -> {}
            }
        }
        return new CompiledClass(nameOf(model.thisClass()), types, members);
    }

    private static String nameOf(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }

    public static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    public String packageName() {
        return packageOf(name);
    }

    public boolean isTopLevel() {
        return !name.contains("$") && !name.endsWith(".package-info");
    }

    @Override
    public String toString() {
        return name;
    }
}
