package dev.kubeone.catalog.os;

import java.util.List;
import java.util.Optional;

/** The operating systems that are supported. */
public final class OsCatalog {
    /** The names of the shipped folders, one a line: what lies in a jar cannot be listed. */
    static final String INDEX = "index.txt";

    private final List<OsFamily> families;

    private OsCatalog(List<OsFamily> families) {
        this.families = List.copyOf(families);
    }

    /**
     * The catalog that comes with the product.
     *
     * @throws IllegalStateException if a folder lacks anything
     */
    public static OsCatalog shipped() {
        return Shipped.CATALOG;
    }

    /** A catalog of some of the folders on the class path. */
    public static OsCatalog of(List<String> names) {
        return new OsCatalog(names.stream()
                .map(name -> FamilyDirectory.shipped(name).family())
                .toList());
    }

    public List<OsFamily> families() {
        return families;
    }

    /** The family of an ID of /etc/os-release, or empty where it is not supported. */
    public Optional<OsFamily> familyOf(String id) {
        return families.stream().filter(family -> family.ids().contains(id)).findFirst();
    }

    /** What manifests call the systems. */
    public List<String> names() {
        return families.stream()
                .flatMap(family -> family.systems().stream())
                .map(OsName::name)
                .toList();
    }

    /** All supported IDs, for messages. */
    public String supported() {
        return String.join(
                ", ", families.stream().flatMap(f -> f.ids().stream()).toList());
    }

    private static final class Shipped {
        private static final OsCatalog CATALOG = of(FamilyDirectory.resource(INDEX)
                .orElseThrow(() -> new IllegalStateException("no resource " + INDEX))
                .lines()
                .toList());
    }
}
