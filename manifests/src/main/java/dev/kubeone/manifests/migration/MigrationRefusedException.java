package dev.kubeone.manifests.migration;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a manifest cannot be migrated. Contains all known obstacles. */
public final class MigrationRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Obstacle> obstacles;

    MigrationRefusedException(Obstacle obstacle) {
        this(List.of(obstacle));
    }

    MigrationRefusedException(List<Obstacle> obstacles) {
        super(obstacles.stream().map(Obstacle::message).collect(Collectors.joining("; ")));
        this.obstacles = List.copyOf(obstacles);
    }

    public List<Obstacle> obstacles() {
        return obstacles;
    }
}
