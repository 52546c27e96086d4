package dev.kubeone.workflows.trust;

/** Determines the role that a decision requires. {@link WorkflowTypes} has those for starting a workflow. */
final class Roles {
    private Roles() {}

    /** Returns the role required for a decision. */
    static Role toDecide(String name) {
        return switch (name) {
            case "approve" -> Role.APPROVE;
            // An unsigned run may have been approved, or had steps forced, by any client of the server.
            case "force", LateSignatures.UPDATE -> Role.ADMIN;
            default -> Role.OPERATE;
        };
    }
}
