package dev.kubeone.steps.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListFlagsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            enable-admission-plugins | PodSecurity,ValidatingAdmissionWebhook | NodeRestriction | the defaults → the defaults and NodeRestriction
            enable-admission-plugins | PodSecurity,NodeRestriction | NodeRestriction | the defaults and NodeRestriction → the same plugins
            enable-admission-plugins | Priority,AlwaysPullImages | NodeRestriction | the defaults and AlwaysPullImages → the defaults and NodeRestriction
            tls-cipher-suites | A,B,C | '' | 3 suites → the defaults
            api-audiences | a,b,c | a,c,d | 2 items and b → the same 2 items and d
            authorization-mode | Node,RBAC | RBAC,Node | ''
            profiling | true | false | ''
            profiling | '' | false | ''
            """)
    void showsWhatChangesInEffect(String flag, String is, String should, String shown) {
        assertThat(ListFlags.change("kube-apiserver", flag, is, should)
                        .map(change -> change.is() + " → " + change.should())
                        .orElse(""))
                .isEqualTo(shown);
    }
}
