package io.evenkeel.perf.workload;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The resource usage of this process so far. Stateless. */
final class ProcessFigures {

    private static final double NANOS = 1e9;

    /** Clock ticks per second in the times that Linux reports. */
    private static final double TICKS = 100;

    private ProcessFigures() {}

    /** Returns the CPU time of this process, on Linux including its terminated children. */
    static double cpuSeconds() throws IOException {
        return ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .map(duration -> duration.toNanos() / NANOS)
                        .orElse(0.0)
                + endedSeconds();
    }

    /** Returns cutime plus cstime of proc(5). Fields are counted after the name, which ends at the last parenthesis. */
    private static double endedSeconds() throws IOException {
        Path stat = Path.of("/proc/self/stat");
        if (!Files.isReadable(stat)) {
            return 0;
        }
        String line = Files.readString(stat);
        String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / TICKS;
    }

    static double collectionSeconds() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum()
                / 1000.0;
    }

    /** Returns the peak resident set size as reported by Linux; 0 on other systems. */
    static double peakRssMegabytes() throws IOException {
        Path status = Path.of("/proc/self/status");
        if (!Files.isReadable(status)) {
            return 0;
        }
        List<String> lines = Files.readAllLines(status);
        return lines.stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                .findFirst()
                .orElse(0);
    }
}
