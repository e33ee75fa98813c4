package io.chronik.junit;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/// How a test class asks for Chronik, counting its superclasses and the classes that it is nested in.
record TestDeclarations(Class<?> testClass) {
    private static final String SPRING_EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";
    private static final String BROKER = "org.springframework.kafka.test.EmbeddedKafkaBroker";

    /// The innermost class with [EmbeddedChronik].
    Optional<Class<?>> annotatedClass() {
        return nesting()
                .filter(type -> AnnotationSupport.isAnnotated(type, EmbeddedChronik.class))
                .findFirst();
    }

    Optional<EmbeddedChronik> annotation() {
        return annotatedClass().flatMap(type -> AnnotationSupport.findAnnotation(type, EmbeddedChronik.class));
    }

    List<ChronikExtension> staticExtensions() {
        return fields(ChronikExtension.class.getName())
                .filter(field -> Modifier.isStatic(field.getModifiers()))
                .flatMap(field -> ReflectionSupport.tryToReadFieldValue(field, null).toOptional().stream())
                .map(ChronikExtension.class::cast)
                .distinct()
                .toList();
    }

    List<Field> instanceFields() {
        return fields(ChronikExtension.class.getName())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    boolean usesChronik() {
        return registers(ChronikExtension.class.getName());
    }

    boolean usesSpring() {
        return registers(SPRING_EXTENSION);
    }

    /// Spring's `EmbeddedKafkaBroker`, if it is on the class path. It is an interface since spring-kafka-test 3.1.
    static Optional<Class<?>> brokerType() {
        return ReflectionSupport.tryToLoadClass(BROKER).toOptional().filter(Class::isInterface);
    }

    private boolean registers(String extension) {
        return fields(extension).findAny().isPresent()
                || nesting()
                        .flatMap(type -> AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream())
                        .flatMap(with -> Stream.of(with.value()))
                        .anyMatch(type -> type.getName().equals(extension));
    }

    private Stream<Field> fields(String typeName) {
        return nesting()
                .flatMap(type -> AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class).stream())
                .filter(field -> field.getType().getName().equals(typeName));
    }

    private Stream<Class<?>> nesting() {
        return Stream.<Class<?>>iterate(
                testClass,
                Objects::nonNull,
                type -> Modifier.isStatic(type.getModifiers()) ? null : type.getEnclosingClass());
    }
}
