package dev.kubeone.steps.kubernetes;

/** The approval state of a kubelet's serving certificate. */
public enum ServingCertificate {
    /** The kubelet has not requested a certificate yet. */
    NOT_ASKED,
    /** This call approved the request. */
    APPROVED,
    /** The request was already approved. */
    APPROVED_BEFORE
}
