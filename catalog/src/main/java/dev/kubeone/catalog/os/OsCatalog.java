package dev.kubeone.catalog.os;

import java.util.List;
import java.util.Optional;

/** The supported operating systems. */
public final class OsCatalog {
    /** Lists the bundled directories, one per line, because directories in a JAR cannot be enumerated. */
    static final String INDEX = "index.txt";

    private final List<OsFamily> families;

    private OsCatalog(List<OsFamily> families) {
        this.families = List.copyOf(families);
    }

    /**
     * Returns the bundled catalog.
     *
     * @throws IllegalStateException if a family directory is incomplete
     */
    public static OsCatalog shipped() {
        return Shipped.CATALOG;
    }

    /** Returns a catalog of the given family directories on the class path. */
    public static OsCatalog of(List<String> names) {
        return new OsCatalog(names.stream()
                .map(name -> FamilyDirectory.shipped(name).family())
                .toList());
    }

    public List<OsFamily> families() {
        return families;
    }

    /** Returns the family for an /etc/os-release ID, or empty if it is not supported. */
    public Optional<OsFamily> familyOf(String id) {
        return families.stream().filter(family -> family.ids().contains(id)).findFirst();
    }

    /** The operating system names that are valid in a manifest. */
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
