package dev.kubeone.model.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CidrTest {
    @ParameterizedTest
    @CsvSource({
        "10.96.0.0/12, 10.100.0.0/16, true",
        "10.96.0.0/12, 10.112.0.0/16, false",
        "0.0.0.0/0, 203.0.113.0/24, true",
        "fd00::/8, fd01::/48, true",
        "fd00::/8, 10.0.0.0/8, false"
    })
    void nestedNetworksOverlap(String one, String other, boolean overlap) {
        assertThat(cidr(one).overlaps(cidr(other))).isEqualTo(overlap);
        assertThat(cidr(other).overlaps(cidr(one))).isEqualTo(overlap);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.0.0.0",
                "10.0.0.0/",
                "10.0.0.0/33",
                "10.0.0.0/08",
                "10.0.0/8",
                "010.0.0.0/8",
                "10.0.0.0/-1",
                "a/8",
                "::/129",
                ":::/8",
                "1::2::3/8",
                "1:2:3:4:5:6:7/8",
                "1:2:3:4:5:6:7:8:9/8",
                "12345::/16",
                "10.0.0.1::/64",
                "::ffff:10.0.0.256/128",
                "1:2:3:4:5:6:7::8/8",
                "10.0.0.0/99999999999"
            })
    void anythingElseIsNotANetwork(String text) {
        assertThat(Cidr.parse(text)).isEmpty();
    }

    @Test
    void parsesAddressesLikeTheJdk() throws UnknownHostException {
        Random random = new Random(0);
        for (int i = 0; i < 300; i++) {
            byte[] bytes = new byte[i % 2 == 0 ? 4 : 16];
            random.nextBytes(bytes);
            // Include zeros, because the text form of an address omits them.
            Arrays.fill(bytes, 0, random.nextInt(bytes.length), (byte) 0);
            InetAddress address = InetAddress.getByAddress(bytes);

            assertThat(IpAddress.parse(address.getHostAddress()).orElseThrow().value())
                    .as(address.getHostAddress())
                    .isEqualTo(new BigInteger(1, address.getAddress()));
        }
    }

    private static Cidr cidr(String text) {
        return Cidr.parse(text).orElseThrow();
    }
}
