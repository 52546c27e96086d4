package dev.kubeone.manifests.credentials;

import java.util.List;
import java.util.Map;

/**
 * The credential requirements of a provider. A name such as {@code A|B} is satisfied by either variable.
 *
 * @param required variables that must all be set
 * @param oneOf alternative sets of variables, one of which must be complete
 * @param exclusive whether setting variables from two alternatives is an error
 * @param optional variables that are used if set
 * @param environmentOnly variables that are never read from the credentials file
 * @param machineController the name that machine-controller expects, optionally followed by a space and a
 *     transformation
 */
public record ProviderNeeds(
        List<String> required,
        List<List<String>> oneOf,
        boolean exclusive,
        List<String> optional,
        List<String> environmentOnly,
        Map<String, String> machineController) {
    public ProviderNeeds {
        required = required == null ? List.of() : List.copyOf(required);
        oneOf = oneOf == null ? List.of() : oneOf.stream().map(List::copyOf).toList();
        optional = optional == null ? List.of() : List.copyOf(optional);
        environmentOnly = environmentOnly == null ? List.of() : List.copyOf(environmentOnly);
        machineController = machineController == null ? Map.of() : Map.copyOf(machineController);
    }
}
