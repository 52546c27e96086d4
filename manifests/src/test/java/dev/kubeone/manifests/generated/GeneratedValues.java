package dev.kubeone.manifests.generated;

import static dev.kubeone.manifests.generated.GeneratedTexts.pick;

import dev.kubeone.manifests.schema.BooleanValue;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.FreeMap;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.MultiLine;
import dev.kubeone.manifests.schema.Parameter;
import dev.kubeone.manifests.schema.SecretText;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import dev.kubeone.manifests.schema.Text;
import dev.kubeone.manifests.schema.Type;
import dev.kubeone.manifests.schema.WholeNumber;
import dev.kubeone.model.fields.NumberCheck;
import dev.kubeone.model.fields.TextCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates random valid values for the types in the field tables. */
final class GeneratedValues {
    private static final int MOST_ITEMS = 3;

    private final Random random;

    /** The fraction of fields that are set. It varies between manifests. */
    private final double density;

    GeneratedValues(Random random) {
        this.random = random;
        this.density = 0.1 + 0.8 * random.nextDouble();
    }

    Object of(Type<?> type) {
        if (type instanceof Shape<?> shape) {
            return mapping(shape);
        } else if (type instanceof ListOf<?> list) {
            return list(list.item());
        } else if (type instanceof MapOf<?> map) {
            return map(map);
        } else if (type instanceof FreeMap) {
            return free(2);
        } else if (type instanceof Choice choice) {
            return pick(random, choice.words());
        } else if (type instanceof BooleanValue) {
            return random.nextBoolean();
        } else if (type instanceof Text text) {
            return text(text.check());
        } else if (type instanceof MultiLine block) {
            return text(block.check());
        } else if (type instanceof Parameter) {
            return text(TextCheck.ANY);
        } else if (type instanceof SecretText) {
            return pick(random, List.of("env:MY_SECRET", "file:/run/secrets/mine"));
        } else if (type instanceof WholeNumber number) {
            return number.large() ? (Object) large(number.check()) : (Object) number(number.check());
        }
        throw new IllegalStateException("nobody has said what is a good " + type);
    }

    private Map<String, Object> mapping(Shape<?> shape) {
        Map<String, Object> mapping = new LinkedHashMap<>();
        for (ShapeField field : shape.fields()) {
            if (field.required() || random.nextDouble() < density) {
                mapping.put(field.name(), of(field.type()));
            }
        }
        // A registry has one kind of credential. Validation would otherwise reject nearly all with an identity token.
        if (mapping.containsKey("identityToken") && random.nextBoolean()) {
            mapping.keySet().retainAll(List.of("identityToken"));
        }
        return mapping;
    }

    private List<Object> list(Type<?> item) {
        List<Object> items = new ArrayList<>();
        for (int left = random.nextInt(MOST_ITEMS + 1); left > 0; left--) {
            items.add(of(item));
        }
        return items;
    }

    private Map<String, Object> map(MapOf<?> map) {
        Map<String, Object> entries = new LinkedHashMap<>();
        for (int left = random.nextInt(MOST_ITEMS + 1); left > 0; left--) {
            String key = text(map.keys());
            entries.put(key, of(map.value().under(key)));
        }
        return entries;
    }

    private Map<String, Object> free(int depth) {
        Map<String, Object> entries = new LinkedHashMap<>();
        for (int left = random.nextInt(MOST_ITEMS + 1); left > 0; left--) {
            entries.put(text(TextCheck.METADATA_KEY), freeValue(depth));
        }
        return entries;
    }

    private Object freeValue(int depth) {
        return switch (random.nextInt(depth > 0 ? 6 : 4)) {
            case 0 -> text(TextCheck.ANY);
            case 1 -> random.nextInt();
            case 2 -> random.nextBoolean();
            case 3 -> random.nextInt(100) / 8.0;
            case 4 -> free(depth - 1);
            default -> List.of(freeValue(depth - 1), freeValue(depth - 1));
        };
    }

    private String text(TextCheck check) {
        return GeneratedTexts.of(check, random);
    }

    private int number(NumberCheck check) {
        int least = (int) check.least();
        int most = (int) Math.min(check.most(), 999_999_999);
        return pick(random, List.of(least, most, least + random.nextInt(most - least)));
    }

    private long large(NumberCheck check) {
        return pick(
                random,
                List.of(-1L, 0L, 1L, 4096L, 1L << 31, 8L << 30, 999_999_999_999L).stream()
                        .filter(check::holds)
                        .toList());
    }
}
