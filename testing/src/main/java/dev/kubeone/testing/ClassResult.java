package dev.kubeone.testing;

/**
 * One line of the test log.
 *
 * @param cpuMs the machine's processor time while the class ran, divided among the classes that ran in parallel in its module
 * @param skipped why the class or some of its tests were skipped, or ""
 * @param failed the tests with a failed assertion
 * @param errors the tests that threw another exception
 * @param omitted the skipped tests; a class that was skipped as a whole counts as one
 */
record ClassResult(
        String name, long wallMs, long cpuMs, String skipped, int passed, int failed, int errors, int omitted) {
    static ClassResult parse(String line) {
        var fields = line.split("\t");
        return new ClassResult(
                fields[0],
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                fields[3],
                Integer.parseInt(fields[4]),
                Integer.parseInt(fields[5]),
                Integer.parseInt(fields[6]),
                Integer.parseInt(fields[7]));
    }

    String line() {
        return name + "\t" + wallMs + "\t" + cpuMs + "\t" + skipped.replaceAll("\\s+", " ") + "\t" + passed + "\t"
                + failed + "\t" + errors + "\t" + omitted + "\n";
    }
}
