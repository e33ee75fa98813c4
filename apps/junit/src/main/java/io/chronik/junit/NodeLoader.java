package io.chronik.junit;

import io.chronik.junit.bridge.Hosted;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Loads the node and its libraries from the jars bundled inside this one. They are hidden from the tests, which
/// can therefore use any version of kafka-clients, Netty, Jackson or Logback.
final class NodeLoader extends URLClassLoader {
    private static final String LIBRARIES = "chronik-node";
    private static @Nullable NodeLoader shared;

    private NodeLoader(URL[] jars) {
        super("chronik", jars, ClassLoader.getPlatformClassLoader());
    }

    /// Creates a node without starting it.
    static synchronized Hosted node() {
        try {
            if (shared == null) shared = new NodeLoader(unpacked());
            return shared.make();
        } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the node from the chronik-junit jar", e);
        }
    }

    private static URL[] unpacked() throws IOException, URISyntaxException {
        URL own = NodeLoader.class.getProtectionDomain().getCodeSource().getLocation();
        Path directory = Files.createTempDirectory("chronik-libraries");
        directory.toFile().deleteOnExit();
        List<URL> jars = new ArrayList<>(List.of(own));
        try (var inside = java.nio.file.FileSystems.newFileSystem(Path.of(own.toURI()));
                var libraries = Files.newDirectoryStream(inside.getPath(LIBRARIES))) {
            for (Path library : libraries) {
                Path copy = Files.copy(
                        library, directory.resolve(library.getFileName().toString()));
                copy.toFile().deleteOnExit();
                jars.add(copy.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }

    /// Each call runs with this loader as the context class loader, because libraries use that to find their
    /// classes, and so do the threads that they start.
    private Hosted make() throws ReflectiveOperationException {
        Object node =
                loadClass("io.chronik.junit.hosted.HostedNode").getConstructor().newInstance();
        return (Hosted) Proxy.newProxyInstance(this, new Class<?>[] {Hosted.class}, (_, method, arguments) -> {
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(this);
            try {
                return method.invoke(node, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        });
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(Hosted.class.getPackageName())
                ? Hosted.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }
}
