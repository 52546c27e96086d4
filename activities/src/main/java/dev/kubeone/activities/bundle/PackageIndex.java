package dev.kubeone.activities.bundle;

import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BlobDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * The verified index of a deb or rpm repository, for one architecture.
 *
 * @param signer the fingerprint of the key that signed it
 */
record PackageIndex(SignedRepository repository, String signer, List<Entry> entries) {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    /** @param requires names, with alternatives separated by "|" */
    record Entry(
            String name, String version, String path, String algorithm, String hex, long size, List<String> requires) {}

    /**
     * @param suite the directory of the Release file, ending in a slash; "" in a flat repository
     * @param component the directory of the Packages file below it, in the same form
     */
    static PackageIndex ofDebs(SignedRepository repository, String suite, String component, String architecture)
            throws IOException {
        var release = repository.signed(suite + "Release", suite + "Release.gpg");
        var listed = Pattern.compile("(?m)^ ([0-9a-f]{64}) +\\d+ (" + Pattern.quote(component) + "Packages(\\.gz)?)$")
                .matcher(release.text())
                .results()
                .max(Comparator.comparing(line -> line.group(2)))
                .orElseThrow(() -> new IOException(suite + "Release lists no " + component + "Packages"));
        try (var in = repository.index(suite + listed.group(2), "sha256", listed.group(1))) {
            var entries = Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n", -1))
                    .filter(stanza -> List.of(architecture, "all").contains(field(stanza, "Architecture")))
                    .map(PackageIndex::deb)
                    .toList();
            return new PackageIndex(repository, release.signer(), entries);
        }
    }

    private static Entry deb(String stanza) {
        var requires = Stream.of((field(stanza, "Pre-Depends") + "," + field(stanza, "Depends"))
                .replaceAll("\\(.*?\\)|:\\w+|\\s", "")
                .split(",", -1));
        return new Entry(
                field(stanza, "Package"),
                field(stanza, "Version"),
                field(stanza, "Filename"),
                "sha256",
                field(stanza, "SHA256"),
                Long.parseLong(field(stanza, "Size")),
                requires.filter(name -> !name.isEmpty()).toList());
    }

    private static String field(String stanza, String name) {
        return stanza.lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    static PackageIndex ofRpms(SignedRepository repository, String architecture) throws IOException {
        var repomd = repository.signed("repodata/repomd.xml", "repodata/repomd.xml.asc");
        var primary = all(xml(new ByteArrayInputStream(repomd.text().getBytes(StandardCharsets.UTF_8))), "data")
                .filter(data -> data.getAttribute("type").equals("primary"))
                .findFirst()
                .orElseThrow(() -> new IOException("repomd.xml lists no primary index"));
        var checksum = one(primary, "checksum");
        try (var in = repository.index(
                one(primary, "location").getAttribute("href"),
                checksum.getAttribute("type"),
                checksum.getTextContent())) {
            var entries = all(xml(in), "package")
                    .filter(rpm -> List.of(architecture, "noarch")
                            .contains(one(rpm, "arch").getTextContent()))
                    .map(PackageIndex::rpm)
                    .toList();
            return new PackageIndex(repository, repomd.signer(), entries);
        }
    }

    /** Requirements of files, libraries and Boolean expressions have no package name, and are left to dnf. */
    private static Entry rpm(Element rpm) {
        var requires = all(rpm, "rpm:requires")
                .flatMap(list -> all(list, "rpm:entry"))
                .map(entry -> entry.getAttribute("name"))
                .filter(name -> name.matches("[\\w.+-]+") && !name.contains(".so"));
        var version = one(rpm, "version");
        var checksum = one(rpm, "checksum");
        return new Entry(
                one(rpm, "name").getTextContent(),
                version.getAttribute("ver") + "-" + version.getAttribute("rel"),
                one(rpm, "location").getAttribute("href"),
                checksum.getAttribute("type"),
                checksum.getTextContent(),
                Long.parseLong(one(rpm, "size").getAttribute("package")),
                requires.distinct().toList());
    }

    private static Element xml(InputStream in) throws IOException {
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return factory.newDocumentBuilder().parse(in).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("the index is not valid XML: " + e.getMessage(), e);
        }
    }

    private static Stream<Element> all(Element parent, String tag) {
        var nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(n -> (Element) nodes.item(n));
    }

    private static Element one(Element parent, String tag) {
        return all(parent, tag)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("an entry of the index has no " + tag));
    }

    /** @param prefix of the version, such as "2.3" or "1.36.3"; "" for any */
    Optional<Entry> newest(String name, String prefix) {
        return entries.stream()
                .filter(entry -> entry.name().equals(name)
                        && (prefix.isEmpty() || entry.version().matches(Pattern.quote(prefix) + "(\\D.*)?")))
                .max(Comparator.comparing(entry -> numbers(entry.version()), Arrays::compare));
    }

    private static long[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
    }

    /** Stores a package, after verifying it against the index. */
    Blob download(Entry entry, BlobDirectory blobs) throws IOException {
        if (entry.algorithm().equals("sha256")) {
            var blob = Blob.of(entry.hex(), entry.size());
            blobs.require(blob, () -> repository.open(entry.path()));
            return blob;
        }
        var blob = blobs.add(() -> repository.open(entry.path()));
        if (!SignedRepository.hex(entry.algorithm(), Files.newInputStream(blobs.file(blob)))
                .equals(entry.hex())) {
            throw new IOException(entry.path() + " does not match the digest in the signed index");
        }
        return blob;
    }
}
