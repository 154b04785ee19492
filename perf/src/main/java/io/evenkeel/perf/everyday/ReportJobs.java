package io.evenkeel.perf.everyday;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.countIf;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.maxBy;
import static io.evenkeel.aggregate.FieldAggregators.min;
import static io.evenkeel.aggregate.FieldAggregators.minBy;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static io.evenkeel.dataset.WindowFunctions.lag;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.dataset.WindowFunctions.running;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.perf.everyday.Tables.Account;
import io.evenkeel.perf.everyday.Tables.Customer;
import io.evenkeel.perf.everyday.Tables.Event;
import io.evenkeel.perf.everyday.Tables.Payment;
import io.evenkeel.perf.everyday.Tables.Sale;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Jobs that are written by fields, like those of the cookbook. Stateless. */
final class ReportJobs {
    private ReportJobs() {}

    record Summary(int customer, long sales, BigDecimal spent, LocalDate earliest, LocalDate latest) {}

    record Progress(long id, int customer, BigDecimal total) {}

    record Located(String country, int product, BigDecimal revenue) {}

    record Ranked(String country, int product, BigDecimal revenue, long place) {}

    record Hour(Instant started, String country, long events, long purchases, long visitors) {}

    record Host(String host, long events, Long millis) {}

    record Gap(String type, long seconds) {}

    record Pause(String type, long events, Long seconds) {}

    record Journey(String visitor, String landing, String leaving) {}

    record Turnover(LocalDate day, String currency, long payments, BigDecimal amount) {}

    record Seen(String visitor, String type) {}

    record Named(
            long id,
            LocalDate day,
            BigDecimal price,
            @Nullable String name) {}

    static Dataset<Summary> customerSummary(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .aggregateBy(
                        key(Sale::customer),
                        count(),
                        sumDecimal(Sale::price),
                        min(Sale::day),
                        max(Sale::day),
                        Summary::new);
    }

    static Dataset<Progress> runningTotal(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .filter(sale -> sale.quantity() > 7)
                .window(Sale::customer, ascending(Sale::day).then(ascending(Sale::id)))
                .select(
                        running(sumDecimal(Sale::price)),
                        (sale, total) -> new Progress(sale.id(), sale.customer(), total));
    }

    static Dataset<Ranked> topProducts(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .join(
                        inputs.read(Table.CUSTOMERS, Customer.class),
                        Sale::customer,
                        Customer::id,
                        (sale, customer) -> new Located(
                                customer.country(),
                                sale.product(),
                                sale.price().multiply(BigDecimal.valueOf(sale.quantity()))))
                .aggregateBy(key(Located::country), key(Located::product), sumDecimal(Located::revenue), Located::new)
                .window(Located::country, descending(Located::revenue))
                .select(rank(), (row, place) -> new Ranked(row.country(), row.product(), row.revenue(), place))
                .filter(row -> row.place() <= 10);
    }

    static Dataset<Account> sortedAccounts(Inputs inputs) {
        return inputs.read(Table.ACCOUNTS, Account.class).orderBy(ascending(Account::name), ascending(Account::id));
    }

    static Dataset<Event> slowestEvents(Inputs inputs) {
        return inputs.read(Table.EVENTS, Event.class)
                .orderBy(descending(Event::millis), ascending(Event::id))
                .limit(1_000);
    }

    static Dataset<Hour> hourlyTraffic(Inputs inputs) {
        return inputs.read(Table.EVENTS, Event.class)
                .aggregateBy(
                        key(event -> event.time().truncatedTo(ChronoUnit.HOURS)),
                        key(Event::country),
                        count(),
                        countIf(event -> event.type().equals("buy")),
                        countDistinct(Event::visitor),
                        Hour::new);
    }

    static Dataset<Host> referrerHosts(Inputs inputs) {
        return inputs.read(Table.EVENTS, Event.class)
                .aggregateBy(key(event -> hostOf(event.referrer())), count(), sumLong(Event::millis), Host::new);
    }

    private static String hostOf(@Nullable String url) {
        return url == null ? "direct" : url.split("/", -1)[2];
    }

    static Dataset<Pause> pauses(Inputs inputs) {
        return inputs.read(Table.EVENTS, Event.class)
                .window(Event::visitor, ascending(Event::time))
                .select(
                        lag(Event::time),
                        (event, previous) -> new Gap(
                                event.type(),
                                previous == null
                                        ? 0
                                        : Duration.between(previous, event.time())
                                                .toSeconds()))
                .aggregateBy(key(Gap::type), count(), sumLong(Gap::seconds), Pause::new);
    }

    static Dataset<Journey> journeys(Inputs inputs) {
        return inputs.read(Table.EVENTS, Event.class)
                .aggregateBy(
                        key(Event::visitor),
                        minBy(Event::url, Event::time),
                        maxBy(Event::url, Event::time),
                        Journey::new);
    }

    @SuppressWarnings("NullAway") // a sum skips null
    static Dataset<Turnover> dailyTurnover(Inputs inputs) {
        return inputs.read(Table.PAYMENTS, Payment.class)
                .aggregateBy(
                        key(payment -> LocalDate.ofInstant(payment.time(), ZoneOffset.UTC)),
                        key(Payment::currency),
                        count(),
                        sumDecimal(Payment::amount),
                        Turnover::new);
    }

    static Dataset<Seen> distinctPairs(Inputs inputs) {
        return inputs.read(Table.EVENTS, Event.class)
                .map(event -> new Seen(event.visitor(), event.type()))
                .distinct();
    }

    static Dataset<Named> enrichment(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .filter(sale -> sale.discount() != null)
                .leftOuterJoin(
                        inputs.read(Table.CUSTOMERS, Customer.class)
                                .filter(customer -> !customer.country().equals("DE")),
                        Sale::customer,
                        Customer::id,
                        (sale, customer) -> new Named(
                                sale.id(), sale.day(), sale.price(), customer == null ? null : customer.name()));
    }
}
