package dev.kubeone.client.console;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the IPv4 address of the interface that has this machine's default route, as the kubelet does. */
public final class OwnAddress {
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final String ANY = "00000000";

    private OwnAddress() {}

    /** @throws OperatorException of kind USAGE if there is no such address */
    public static String find() {
        try {
            var name = defaultInterface(Files.readAllLines(ROUTES))
                    .orElseThrow(() -> unknown("there is no IPv4 default route", null));
            return Stream.ofNullable(NetworkInterface.getByName(name))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    // Java lists an interface's addresses in reverse, so the primary one is last.
                    .reduce((later, earlier) -> earlier)
                    .orElseThrow(() -> unknown("interface " + name + " has no IPv4 address", null));
        } catch (IOException e) {
            throw unknown("could not read the routing table (" + e.getMessage() + ")", e);
        }
    }

    /** The columns are interface, destination, gateway, flags, references, use, metric and mask. */
    static Optional<String> defaultInterface(List<String> routes) {
        return routes.stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(route -> route.length > 7 && route[1].equals(ANY) && route[7].equals(ANY))
                .min(Comparator.comparingLong(route -> Long.parseLong(route[6])))
                .map(route -> route[0]);
    }

    private static OperatorException unknown(String why, @Nullable Throwable cause) {
        return FailureKind.USAGE.error("find this machine's address", "", why, "pass it with --node-address", cause);
    }
}
