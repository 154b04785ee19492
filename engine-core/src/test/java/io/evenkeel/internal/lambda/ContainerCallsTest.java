package io.evenkeel.internal.lambda;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which fields a function reads of rows that it puts into collections and streams. */
class ContainerCallsTest {
    record Event(String url, long time, int millis) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return url.compareTo(other.url);
        }
    }

    record Visit(long start, List<Event> events) {}

    private interface OfGroup extends SerializableFunction<Iterable<Event>, @Nullable Object> {}

    private static final String ALL = "all";

    private static String read(OfGroup function, PartsRead ofResult) {
        PartsRead each = FunctionReads.of(function).read(ofResult).each();
        Stream<String> fields = each.parts().keySet().stream().map(name -> name.substring(name.lastIndexOf('.') + 1));
        return each.isAll() ? ALL : String.join(" ", fields.sorted().toList());
    }

    private static String read(OfGroup function) {
        return read(function, PartsRead.ALL);
    }

    private static List<Event> list(Iterable<Event> group) {
        List<Event> events = new ArrayList<>();
        group.forEach(events::add);
        return events;
    }

    private static Stream<Event> stream(Iterable<Event> group) {
        return StreamSupport.stream(group.spliterator(), false);
    }

    @Test
    void aSortedListReadsItsKeyAndTheFieldsThatAreUsed() {
        assertThat(read(group -> list(group).size())).isEmpty();
        assertThat(read(group -> {
                    List<Event> events = list(group);
                    events.sort(comparing(Event::time).reversed());
                    return events.get(0).millis();
                }))
                .isEqualTo("millis time");
        assertThat(read(group -> Collections.max(list(group), (a, b) -> a.millis() - b.millis())
                        .url()))
                .isEqualTo("millis url");
    }

    @Test
    void streamsReadWhatTheirFunctionsRead() {
        assertThat(read(group -> stream(group)
                        .filter(event -> event.time() > 3)
                        .mapToLong(Event::millis)
                        .sum()))
                .isEqualTo("millis time");
        assertThat(read(group -> stream(group).map(Event::url).distinct().count()))
                .isEqualTo("url");
        assertThat(read(group -> stream(group)
                        .max(comparing(Event::time))
                        .map(Event::url)
                        .orElse("")))
                .isEqualTo("time url");
        assertThat(read(group -> stream(group).collect(groupingBy(Event::url, counting()))))
                .isEqualTo("url");
        assertThat(read(group -> stream(group).collect(toList()).get(0).time())).isEqualTo("time");
    }

    @Test
    void aHeapReadsWhatItsComparatorReads() {
        assertThat(read(group -> {
                    Queue<Event> heap = new PriorityQueue<>(comparing(Event::time));
                    group.forEach(heap::add);
                    Event first = heap.poll();
                    return first == null ? 0 : first.millis();
                }))
                .isEqualTo("millis time");
    }

    @Test
    void aRowThatIsStoredLaterInALoopReachesAnEarlierRead() {
        assertThat(read(group -> {
                    Deque<Event> previous = new ArrayDeque<>();
                    List<Event> older = new ArrayList<>();
                    long sum = 0;
                    for (Event event : group) {
                        sum += older.isEmpty() ? 0 : older.get(0).millis();
                        older.addAll(previous);
                        previous.push(event);
                    }
                    return sum;
                }))
                .isEqualTo("millis");
    }

    @Test
    void aListOfResultsDoesNotExposeTheListOfRows() {
        assertThat(read(group -> {
                    List<Visit> visits = new ArrayList<>();
                    for (Event event : list(group)) {
                        visits.add(new Visit(event.time(), List.of()));
                    }
                    return visits;
                }))
                .isEqualTo("time");
    }

    @Test
    void aReturnedListIsReadAsFarAsItsConsumerReadsIt() {
        OfGroup latest =
                group -> stream(group).sorted(comparing(Event::time)).limit(3).toList();
        PartsRead url = PartsRead.of(PartsRead.accessor(Event.class, "url"), PartsRead.ALL);
        assertThat(read(latest, PartsRead.ofEach(url))).isEqualTo("time url");
        assertThat(read(latest)).isEqualTo(ALL);
        assertThat(read(group -> new Visit(0, list(group)))).isEqualTo(ALL);
    }

    private interface Printing extends Consumer<Event> {
        void then(Event event);

        @Override
        default void accept(Event event) {
            System.out.println(event);
            then(event);
        }
    }

    @Test
    void callsOfARowsOwnMethodsAndUnknownCodeReadEverything() {
        List<Object> outside = new ArrayList<>();
        List<OfGroup> functions = List.of(
                group -> list(group).toString(),
                group -> list(group).contains(new Event("", 0, 0)),
                group -> Set.copyOf(list(group)).size(),
                group -> stream(group).distinct().count(),
                group -> stream(group).sorted().findFirst().map(Event::time),
                group -> stream(group).collect(toSet()).size(),
                group -> stream(group).collect(groupingBy(Event::time)).size(),
                group -> stream(group).collect(groupingBy(Event::time, toSet())).size(),
                group -> stream(group)
                        .collect(toMap(Event::time, event -> event))
                        .size(),
                group -> stream(group).max(Comparator.naturalOrder()).map(Event::time),
                group -> stream(group).max(Collections.reverseOrder(null)).map(Event::time),
                group -> outside.add(list(group)),
                group -> outside.addAll(list(group)),
                group -> (Supplier<Object>) list(group)::iterator,
                group -> {
                    List<Event> events = list(group);
                    events.sort(outside.isEmpty() ? null : comparing(Event::time));
                    return events.get(0).time();
                },
                group -> {
                    List<Event> events = new ArrayList<>();
                    outside.add(events);
                    group.forEach(events::add);
                    return 0;
                },
                group -> {
                    Queue<Event> heap = new PriorityQueue<>();
                    group.forEach(heap::add);
                    return heap.size();
                },
                group -> {
                    group.forEach((Printing) event -> {});
                    return 0;
                });
        assertThat(functions.stream().map(ContainerCallsTest::read)).containsOnly(ALL);
    }

    @Test
    void fillingAListIsPure() {
        SerializableFunction<Event, Object> ofValues = event -> new ArrayList<>().add(event.url());
        SerializableFunction<Event, Object> ofRows = event -> new ArrayList<>().add(event);
        assertThat(LambdaAnalyzer.isPure(ofValues)).isTrue();
        assertThat(LambdaAnalyzer.isPure(ofRows)).isTrue();
    }
}
