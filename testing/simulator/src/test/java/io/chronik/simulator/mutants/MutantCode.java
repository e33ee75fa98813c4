package io.chronik.simulator.mutants;

import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import io.chronik.simulator.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.commons.support.conversion.ConversionSupport;

/// The simulation with one [Mutant] applied. The changed source is compiled in memory, and all of Chronik's classes
/// are reloaded with it, so production code needs no switch for mutants.
final class MutantCode extends ClassLoader {
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    /// Shared, because opening the jars takes longer than compiling a class.
    private static final JavaFileManager FILES = COMPILER.getStandardFileManager(null, null, null);

    private final Map<String, byte[]> compiled;

    private MutantCode(Mutant mutant) {
        super(MutantCode.class.getClassLoader());

        this.compiled = compile(mutant);
    }

    static MutantCode of(Mutant mutant) {
        return new MutantCode(mutant);
    }

    /// Whether a unit test fails, for a case that few seeds reach. Its arguments follow `method`, after spaces.
    boolean fails(String testClass, String method, Path directory) throws ReflectiveOperationException {
        Class<?> type = loadClass(testClass);
        String[] words = method.split(" ", -1);
        Method test = ReflectionSupport.findMethods(type, each -> each.getName().equals(words[0]), TOP_DOWN)
                .getFirst();
        Object[] arguments = new Object[words.length - 1];
        Arrays.setAll(arguments, i -> ConversionSupport.convert(words[i + 1], test.getParameterTypes()[i], this));
        Object instance = ReflectionSupport.newInstance(type);
        for (Field field : AnnotationSupport.findAnnotatedFields(type, TempDir.class))
            ReflectionSupport.makeAccessible(field).set(instance, directory);
        for (Method setUp : AnnotationSupport.findAnnotatedMethods(type, BeforeEach.class, TOP_DOWN))
            ReflectionSupport.invokeMethod(setUp, instance);
        test.setAccessible(true);
        try {
            var _ = test.invoke(instance, arguments);
            return false;
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof LinkageError broken) throw broken;
            return true;
        } finally {
            for (Method tearDown : AnnotationSupport.findAnnotatedMethods(type, AfterEach.class, TOP_DOWN))
                ReflectionSupport.invokeMethod(tearDown, instance);
        }
    }

    /// What the seed finds, if anything. `simulation` names a preset, or a class with a method `run(long)`.
    Optional<String> run(String simulation, long seed) {
        try {
            boolean isPreset = !simulation.contains(".");
            Method run = isPreset
                    ? loadClass(Simulation.class.getName()).getDeclaredMethod("run", String.class, long.class)
                    : loadClass(simulation).getDeclaredMethod("run", long.class);
            run.setAccessible(true);
            var _ = isPreset ? run.invoke(null, simulation, seed) : run.invoke(null, seed);
            return Optional.empty();
        } catch (InvocationTargetException e) {
            for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause())
                if (cause instanceof LinkageError broken) throw broken; // Found nothing: it could not run.

            return Optional.of(String.valueOf(e.getCause()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            if (!name.startsWith("io.chronik.")) return super.loadClass(name, resolve);
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) return loaded;
            byte[] bytes = compiled.get(name);
            if (bytes == null) bytes = original(name);
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    private byte[] original(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) throw new ClassNotFoundException(name);
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static synchronized Map<String, byte[]> compile(Mutant mutant) {
        String source = MutantSources.patched(mutant);
        StringWriter messages = new StringWriter();
        InMemory output = new InMemory(FILES);
        List<String> options =
                List.of("-proc:none", "-implicit:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
        boolean done = COMPILER.getTask(
                        messages, output, null, options, null, List.of(new Source(mutant.type() + ".java", source)))
                .call();
        if (!done) throw new IllegalStateException(mutant.name() + " does not compile: " + messages);
        Map<String, byte[]> classes = new TreeMap<>();
        output.written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return classes;
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String content;

        Source(String file, String content) {
            super(URI.create("memory:///" + file), Kind.SOURCE);
            this.content = content;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return content;
        }
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        final Map<String, ByteArrayOutputStream> written = new TreeMap<>();

        InMemory(JavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            written.put(className, bytes);
            return new SimpleJavaFileObject(URI.create("memory:///" + className + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return bytes;
                }
            };
        }
    }
}
