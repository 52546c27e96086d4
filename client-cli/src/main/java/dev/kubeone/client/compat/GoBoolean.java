package dev.kubeone.client.compat;

import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --flag=VALUE} in all spellings that Go accepts. */
public final class GoBoolean implements ITypeConverter<Boolean> {
    @Override
    public Boolean convert(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0", "" -> false;
            default -> throw new TypeConversionException("'" + value + "' is not true or false");
        };
    }
}
