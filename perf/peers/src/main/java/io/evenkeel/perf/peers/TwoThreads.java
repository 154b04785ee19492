package io.evenkeel.perf.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs work on two threads. Stateless. */
final class TwoThreads {

    static final int COUNT = 2;

    private TwoThreads() {}

    /** The work of one thread. */
    interface Work<T> {
        T of(int thread) throws Exception;
    }

    /** Runs the work on both threads and returns their results. */
    static <T> List<T> run(Work<T> work) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(COUNT);
        try {
            List<Future<T>> running = new ArrayList<>();
            for (int thread = 0; thread < COUNT; thread++) {
                int number = thread;
                running.add(threads.submit(() -> work.of(number)));
            }
            List<T> results = new ArrayList<>();
            for (Future<T> each : running) {
                results.add(each.get());
            }
            return results;
        } finally {
            threads.shutdown();
        }
    }
}
