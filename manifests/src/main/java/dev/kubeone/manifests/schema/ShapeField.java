package dev.kubeone.manifests.schema;

import com.github.therapi.runtimejavadoc.CommentText;
import com.github.therapi.runtimejavadoc.InlineTag;
import com.github.therapi.runtimejavadoc.RuntimeJavadoc;
import java.lang.reflect.RecordComponent;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A field as its record component declares it. Parsing, defaulting and the reference are all derived from it.
 *
 * @param fallback the declared default, or null
 * @param defaultText the default as shown in the reference, or ""
 * @param nullable whether an absent field is null in the record rather than the type's empty value
 * @param example an example value in YAML syntax, or ""
 */
public record ShapeField(
        RecordComponent component,
        String name,
        Type<?> type,
        @Nullable Object fallback,
        String defaultText,
        boolean nullable,
        boolean required,
        String example) {

    /** Returns the description in Markdown. */
    public String meaning() {
        return RuntimeJavadoc.getJavadoc(component.getDeclaringRecord()).getRecordComponents().stream()
                .filter(parameter -> parameter.getName().equals(component.getName()))
                .flatMap(parameter -> parameter.getComment().getElements().stream())
                .map(part ->
                        part instanceof InlineTag code ? "`" + code.getValue() + "`" : ((CommentText) part).getValue())
                .collect(Collectors.joining())
                .replaceAll("\\s+", " ");
    }

    @Nullable
    Object absent() {
        return fallback != null || nullable ? fallback : type.empty();
    }
}
