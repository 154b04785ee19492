package io.evenkeel.examples.demo;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import io.evenkeel.id.StageId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A join of orders with the price agreements of their customers, and how long it took. Immutable.
 *
 * @param saved the total discount from the agreements, in cents
 * @param nanos from the start of the job to its end
 * @param taskNanos how long each task of the join ran, the longest first
 * @param changes the engine's run-time changes to the plan, with their reasons
 */
record MeasuredJoin(long saved, long nanos, List<Long> taskNanos, List<String> changes) {

    /** How many agreements a customer has, each for some days of the year. */
    static final int AGREEMENTS = 100;

    private static final int PARTITIONS = 16;

    /** An order of some pieces on a day of the year. */
    record Order(String customer, int day, int pieces) {}

    /** A discount in cents per piece for a range of days. */
    record Agreement(int from, int to, int cents) {

        static Agreement of(long customer, int number) {
            int from = (int) ((customer * 31 + number * 97L) % 365);
            return new Agreement(from, from + 7, 1 + number % 5);
        }

        boolean isFor(Order order) {
            return from <= order.day() && order.day() < to;
        }
    }

    /** Copies the lists. */
    MeasuredJoin {
        taskNanos = List.copyOf(taskNanos);
        changes = List.copyOf(changes);
    }

    /**
     * Runs the join.
     *
     * @param levelled whether skew mitigation is enabled, as it is by default
     * @param logs the directory of the event log
     */
    static MeasuredJoin run(Path orders, boolean levelled, Path logs) {
        Watch watch = new Watch();
        try (EngineSession session = EngineSession.builder()
                .name(levelled ? "levelled" : "plain")
                .config("evenkeel.adaptive.enabled", String.valueOf(levelled))
                .config("evenkeel.stragglers.enabled", String.valueOf(levelled))
                .config("evenkeel.default.parallelism", String.valueOf(PARTITIONS))
                .config("evenkeel.eventLog.enabled", "true")
                .config("evenkeel.eventLog.dir", logs.toString())
                .listener(watch)
                .build()) {
            KeyedDataset<String, Agreement> agreements = session.range(0, OrderTable.CUSTOMERS)
                    .flatMap(customer -> {
                        List<Long> all = new ArrayList<>();
                        for (long i = 0; i < AGREEMENTS; i++) {
                            all.add(customer * AGREEMENTS + i);
                        }
                        return all;
                    })
                    .keyBy(number -> OrderTable.customer(number / AGREEMENTS))
                    .mapValues(number -> Agreement.of(number / AGREEMENTS, (int) (number % AGREEMENTS)));
            long start = System.nanoTime();
            long saved = session.csv(orders.toString())
                    .records(Order.class)
                    .keyBy(Order::customer)
                    .join(agreements)
                    .values()
                    .filter(match -> match.value().isFor(match.key()))
                    .summarize(Aggregators.sumLong(
                            match -> (long) match.key().pieces() * match.value().cents()))
                    .orElse(0L);
            long nanos = System.nanoTime() - start;
            return watch.measured(saved, nanos);
        }
    }

    /** Records task events. Called on one thread, and read after the action has returned. */
    private static final class Watch implements EventListener {

        private final Map<StageId, List<Long>> taskNanos = new HashMap<>();
        private final List<String> changes = new ArrayList<>();

        /** The task times of the stage that ended last, which is the one with the join. */
        private List<Long> last = List.of();

        @Override
        public synchronized void on(EngineEvent event) {
            if (event instanceof EngineEvent.TaskEnded ended && ended.problem().isEmpty()) {
                last = taskNanos.computeIfAbsent(ended.task().stage(), stage -> new ArrayList<>());
                last.add(ended.metrics().runNanos());
            } else if (event instanceof EngineEvent.PlanAdapted adapted) {
                changes.add(adapted.change() + ": " + adapted.reason());
            }
        }

        synchronized MeasuredJoin measured(long saved, long nanos) {
            List<Long> longestFirst =
                    last.stream().sorted(Comparator.reverseOrder()).toList();
            return new MeasuredJoin(saved, nanos, longestFirst, changes);
        }
    }
}
