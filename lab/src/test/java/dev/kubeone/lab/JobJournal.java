package dev.kubeone.lab;

import java.util.HashSet;
import java.util.List;

/** The job journal of a host, with one line for each job start and each job exit. */
public record JobJournal(List<Line> lines) {

    /** One line: {@code <milliseconds> start|end <job> <attempt> <exit code, cut, or ->}. */
    public record Line(String event, String job, String attempt, String code) {
        boolean finished() {
            return event.equals("end") && code.equals("0");
        }
    }

    static JobJournal parse(String text) {
        return new JobJournal(text.lines()
                .map(line -> line.split(" "))
                .map(words -> new Line(words[1], words[2], words[3], words[4]))
                .toList());
    }

    /** Returns the jobs that were started again after they had finished. The list is expected to be empty. */
    public List<String> finishedAndStartedAgain() {
        var finished = new HashSet<String>();
        return lines.stream()
                .filter(line -> {
                    boolean again = line.event().equals("start") && finished.contains(line.job());
                    if (line.finished()) {
                        finished.add(line.job());
                    }
                    return again;
                })
                .map(Line::job)
                .distinct()
                .toList();
    }
}
