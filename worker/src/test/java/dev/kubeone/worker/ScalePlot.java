package dev.kubeone.worker;

import dev.kubeone.worker.ScaleIT.Figures;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Plots the cost per host against the cluster size. A flat line means that the total cost grows linearly. */
final class ScalePlot {
    private static final int WIDTH = 640;
    private static final int HEIGHT = 260;
    private static final int LEFT = 60;
    private static final int PLOT = 200;

    private ScalePlot() {}

    static String of(List<Figures> all) {
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12">
                <rect width="100%%" height="100%%" fill="white"/>
                %s%s%s</svg>
                """.formatted(
                WIDTH,
                HEIGHT,
                hosts(all),
                line(
                        all,
                        figures -> figures.workerMs() / figures.hosts(),
                        "#1f6feb",
                        "worker's CPU, ms a host",
                        16,
                        16),
                line(all, figures -> figures.bytes() / figures.hosts(), "#cf222e", "history, bytes a host", 32, -6));
    }

    private static String hosts(List<Figures> all) {
        return all.stream()
                        .map(figures -> "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\">%d</text>%n"
                                .formatted(x(all, figures), HEIGHT - 10, figures.hosts()))
                        .collect(Collectors.joining())
                + "<text x=\"4\" y=\"%d\">hosts</text>%n".formatted(HEIGHT - 10);
    }

    private static String line(
            List<Figures> all,
            ToLongFunction<Figures> value,
            String colour,
            String title,
            int titleAt,
            int labelsBelow) {
        var most = Math.max(1, all.stream().mapToLong(value).max().orElse(1));
        var points = all.stream()
                .map(figures -> x(all, figures) + "," + y(value.applyAsLong(figures), most))
                .collect(Collectors.joining(" "));
        var labels = all.stream()
                .map(figures -> "<text x=\"%d\" y=\"%d\" fill=\"%s\" text-anchor=\"middle\">%,d</text>%n"
                        .formatted(
                                x(all, figures),
                                y(value.applyAsLong(figures), most) + labelsBelow,
                                colour,
                                value.applyAsLong(figures)))
                .collect(Collectors.joining());
        return "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"/>%n<text x=\"%d\" y=\"%d\" fill=\"%s\">%s</text>%n%s"
                .formatted(points, colour, LEFT, titleAt, colour, title, labels);
    }

    private static int x(List<Figures> all, Figures figures) {
        var most = all.stream().mapToInt(Figures::hosts).max().orElse(1);
        return LEFT + (WIDTH - 2 * LEFT) * figures.hosts() / most;
    }

    private static int y(long value, long most) {
        return HEIGHT - 30 - (int) (value * (PLOT - 40) / most);
    }
}
