package io.chronik.junit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.util.ClassUtils;

/// Spring's test framework finds this in `spring.factories`, and asks it about every test class.
final class SpringCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        if (!ClassUtils.isPresent("org.junit.jupiter.api.extension.InvocationInterceptor", testClass.getClassLoader()))
            return null;
        TestDeclarations test = new TestDeclarations(testClass);
        return test.usesChronik() ? SpringCustomizer.of(test) : null;
    }
}
