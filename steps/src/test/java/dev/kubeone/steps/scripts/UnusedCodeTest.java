package dev.kubeone.steps.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UnusedCodeTest {
    @Test
    void onlyFunctionsThatTheScriptReachesRemain() {
        var script = """
    # unused is mentioned here
    unused() {
      helper_of_unused
    }
    helper_of_unused() { true; }
    inner() { # NAME
      echo "${#1}" # length
    }
    outer() { inner "$1"; }
    optional() { true; }
    if declare -F optional; then outer x; fi
    """;

        assertThat(UnusedCode.removed(script).strip()).isEqualTo("""
    inner() { # NAME
      echo "${#1}" # length
    }
    outer() { inner "$1"; }
    optional() { true; }
    if declare -F optional; then outer x; fi""");
    }
}
