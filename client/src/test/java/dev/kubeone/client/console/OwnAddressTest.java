package dev.kubeone.client.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OwnAddressTest {
    private static final String HEADER = "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU";

    @Test
    void choosesTheDefaultRouteWithTheLowestMetric() {
        assertThat(OwnAddress.defaultInterface(List.of(
                        HEADER,
                        "tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0",
                        "wlan0\t00000000\t010200C0\t0003\t0\t0\t600\t00000000\t0",
                        "eth0\t00000000\t016433C6\t0003\t0\t0\t100\t00000000\t0")))
                .contains("eth0");
    }

    @Test
    void findsNoInterfaceWithoutADefaultRoute() {
        assertThat(OwnAddress.defaultInterface(List.of(HEADER, "eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0")))
                .isEmpty();
    }
}
