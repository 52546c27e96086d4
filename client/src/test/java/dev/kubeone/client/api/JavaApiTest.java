package dev.kubeone.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.run.ClusterHeldException;
import dev.kubeone.manifests.loading.ManifestRefusedException;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs depend on every public member that they can reach from {@link KubeOneClient}, so none may disappear or change
 * its signature. For a release, {@code -Dapi.release=true} adds the new members to the file.
 */
final class JavaApiTest {
    private static final Path RELEASED = Path.of("src/test/resources/java-api.txt");
    private static final String OURS = "dev.kubeone.";

    private final Set<Class<?>> seen = new HashSet<>();
    private final Set<String> current = new TreeSet<>();

    @Test
    void everyReleasedMemberStillExists() throws IOException {
        Stream.of(
                        KubeOneClient.class,
                        ClusterHeldException.class,
                        ManifestRefusedException.class,
                        OperatorException.class)
                .forEach(this::reach);
        var released = new TreeSet<>(Files.readAllLines(RELEASED));
        if (Boolean.getBoolean("api.release")) {
            released.addAll(current);
            Files.write(RELEASED, released);
        }

        assertThat(released)
                .isNotEmpty()
                .filteredOn(member -> !current.contains(member))
                .as("released members that have disappeared; add new ones, and keep the old signatures")
                .isEmpty();
    }

    private void reach(Type type) {
        if (type instanceof ParameterizedType generic) {
            reach(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::reach);
        } else if (type instanceof WildcardType wildcard) {
            Stream.of(wildcard.getUpperBounds(), wildcard.getLowerBounds())
                    .flatMap(Stream::of)
                    .forEach(this::reach);
        } else if (type instanceof GenericArrayType array) {
            reach(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain && plain.isArray()) {
            reach(plain.getComponentType());
        } else if (type instanceof Class<?> plain && isOurs(plain) && seen.add(plain)) {
            members(plain);
        }
    }

    private void members(Class<?> type) {
        Stream.of(type.getClasses(), type.getInterfaces()).flatMap(Stream::of).forEach(this::reach);
        for (var constructor : type.getConstructors()) {
            add(type, constructor, "new" + parameters(constructor), type);
        }
        for (var method : type.getMethods()) {
            var everywhere = Set.of("equals", "hashCode", "toString", "values", "valueOf");
            if (isOurs(method.getDeclaringClass()) && !method.isSynthetic() && !everywhere.contains(method.getName())) {
                add(type, method, method.getName() + parameters(method), method.getGenericReturnType());
            }
        }
        for (var field : type.getFields()) {
            add(type, field, field.getName(), field.getGenericType());
        }
    }

    private void add(Class<?> owner, Member member, String signature, Type result) {
        var modifier = Modifier.isStatic(member.getModifiers()) ? " static " : " ";
        current.add(owner.getName().substring(OURS.length()) + modifier + signature + " " + name(result));
        reach(result);
    }

    private String parameters(Executable executable) {
        Stream.of(executable.getGenericParameterTypes()).forEach(this::reach);
        return Stream.of(executable.getGenericParameterTypes())
                .map(JavaApiTest::name)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Omits packages. The members of a type that moves are reported under its full name. */
    private static String name(Type type) {
        return type.getTypeName().replaceAll("\\b([a-z0-9]+\\.)+", "");
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith(OURS) && Modifier.isPublic(type.getModifiers());
    }
}
