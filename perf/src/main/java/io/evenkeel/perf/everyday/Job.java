package io.evenkeel.perf.everyday;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.perf.everyday.Tables.Account;
import io.evenkeel.perf.everyday.Tables.Customer;
import io.evenkeel.perf.everyday.Tables.Event;
import io.evenkeel.perf.everyday.Tables.Payment;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * A job that reads tables and writes its result. Immutable.
 *
 * @param <R> the rows of the result
 */
public final class Job<R> {
    private final String name;
    private final Class<R> type;
    private final Function<Inputs, Dataset<R>> program;
    private final List<Table> tables;
    private final FileFormat format;
    private final List<String> partitionColumns;

    private Job(
            String name,
            Class<R> type,
            Function<Inputs, Dataset<R>> program,
            List<Table> tables,
            FileFormat format,
            List<String> partitionColumns) {
        this.name = name;
        this.type = type;
        this.program = program;
        this.tables = tables;
        this.format = format;
        this.partitionColumns = partitionColumns;
    }

    private static <R> Job<R> of(String name, Class<R> type, Function<Inputs, Dataset<R>> program, Table... tables) {
        return new Job<>(name, type, program, List.of(tables), FileFormat.PARQUET, List.of());
    }

    private Job<R> writing(FileFormat other, String... columns) {
        return new Job<>(name, type, program, tables, other, List.of(columns));
    }

    /** Returns the names of all jobs. */
    public static List<String> names() {
        return List.of(
                "url-filter",
                "top-urls",
                "distinct-users",
                "sessions",
                "funnel",
                "latest-event",
                "star-join",
                "beans",
                "category-share",
                "inactive-customers",
                "upsert",
                "nested-json",
                "clean-csv",
                "export-csv",
                "export-json",
                "log-parsing",
                "tf-idf",
                "pagerank",
                "triangles",
                "customer-summary",
                "running-total",
                "top-products",
                "sorted-accounts",
                "slowest-events",
                "hourly-traffic",
                "referrer-hosts",
                "pauses",
                "journeys",
                "daily-turnover",
                "distinct-pairs",
                "enrichment",
                "monthly-revenue",
                "newest-accounts",
                "wide-sales",
                "partition-events",
                "weekly-spend",
                "account-changes",
                "market-revenue",
                "class-keys");
    }

    /** Returns a job, without loading the classes of the others. */
    public static Job<?> named(String name) {
        return switch (name) {
            case "url-filter" -> of(name, EventJobs.Traffic.class, EventJobs::urlFilter, Table.EVENTS);
            case "top-urls" -> of(name, EventJobs.UrlCount.class, EventJobs::topUrls, Table.EVENTS);
            case "distinct-users" -> of(name, EventJobs.UrlCount.class, EventJobs::distinctUsers, Table.EVENTS);
            case "sessions" -> of(name, EventJobs.Visit.class, EventJobs::sessions, Table.EVENTS);
            case "funnel" -> of(name, EventJobs.Step.class, EventJobs::funnel, Table.EVENTS);
            case "latest-event" -> of(name, Event.class, EventJobs::latestEvent, Table.EVENTS);
            case "star-join" ->
                of(name, SalesJobs.Revenue.class, SalesJobs::starJoin, Table.SALES, Table.CUSTOMERS, Table.PRODUCTS);
            case "beans" -> of(name, BeanJob.Total.class, BeanJob::run, Table.SALES, Table.CUSTOMERS);
            case "category-share" ->
                of(name, SalesJobs.Share.class, SalesJobs::categoryShare, Table.SALES, Table.PRODUCTS);
            case "inactive-customers" ->
                of(name, Customer.class, SalesJobs::inactiveCustomers, Table.SALES, Table.CUSTOMERS);
            case "upsert" -> of(name, Account.class, EtlJobs::upsert, Table.ACCOUNTS, Table.CHANGES);
            case "nested-json" ->
                of(name, EtlJobs.OrderLine.class, EtlJobs::orderLines, Table.ORDERS)
                        .writing(FileFormat.PARQUET, "day");
            case "clean-csv" -> of(name, Payment.class, EtlJobs::cleanPayments, Table.PAYMENTS);
            case "export-csv" ->
                of(name, SalesJobs.Line.class, SalesJobs::lastQuarter, Table.SALES, Table.PRODUCTS)
                        .writing(FileFormat.CSV);
            case "export-json" ->
                of(name, Event.class, EventJobs::purchases, Table.EVENTS).writing(FileFormat.JSON);
            case "log-parsing" -> of(name, TextJobs.Requests.class, TextJobs::logParsing, Table.LOGS);
            case "tf-idf" -> of(name, TextJobs.Weight.class, TextJobs::tfIdf, Table.DOCUMENTS);
            case "pagerank" -> of(name, GraphJobs.Rank.class, GraphJobs::pageRank, Table.LINKS);
            case "triangles" -> of(name, GraphJobs.Triangles.class, GraphJobs::triangles, Table.LINKS);
            case "customer-summary" -> of(name, ReportJobs.Summary.class, ReportJobs::customerSummary, Table.SALES);
            case "running-total" -> of(name, ReportJobs.Progress.class, ReportJobs::runningTotal, Table.SALES);
            case "top-products" ->
                of(name, ReportJobs.Ranked.class, ReportJobs::topProducts, Table.SALES, Table.CUSTOMERS);
            case "sorted-accounts" -> of(name, Account.class, ReportJobs::sortedAccounts, Table.ACCOUNTS);
            case "slowest-events" -> of(name, Event.class, ReportJobs::slowestEvents, Table.EVENTS);
            case "hourly-traffic" -> of(name, ReportJobs.Hour.class, ReportJobs::hourlyTraffic, Table.EVENTS);
            case "referrer-hosts" -> of(name, ReportJobs.Host.class, ReportJobs::referrerHosts, Table.EVENTS);
            case "pauses" -> of(name, ReportJobs.Pause.class, ReportJobs::pauses, Table.EVENTS);
            case "journeys" -> of(name, ReportJobs.Journey.class, ReportJobs::journeys, Table.EVENTS);
            case "daily-turnover" -> of(name, ReportJobs.Turnover.class, ReportJobs::dailyTurnover, Table.PAYMENTS);
            case "distinct-pairs" -> of(name, ReportJobs.Seen.class, ReportJobs::distinctPairs, Table.EVENTS);
            case "enrichment" -> of(name, ReportJobs.Named.class, ReportJobs::enrichment, Table.SALES, Table.CUSTOMERS);
            case "monthly-revenue" -> of(name, SalesJobs.Month.class, SalesJobs::monthlyRevenue, Table.SALES);
            case "newest-accounts" -> of(name, Account.class, EtlJobs::newestAccounts, Table.ACCOUNTS, Table.CHANGES);
            case "wide-sales" -> of(name, EtlJobs.WideSale.class, EtlJobs::wideSales, Table.SALES, Table.CUSTOMERS);
            case "partition-events" ->
                of(name, Event.class, inputs -> inputs.read(Table.EVENTS, Event.class), Table.EVENTS)
                        .writing(FileFormat.PARQUET, "country");
            case "weekly-spend" -> of(name, ObjectJobs.WeeklySpend.class, ObjectJobs::weeklySpend, Table.SALES);
            case "account-changes" ->
                of(name, ObjectJobs.Difference.class, ObjectJobs::accountChanges, Table.ACCOUNTS, Table.CHANGES);
            case "market-revenue" -> of(name, ObjectJobs.MarketRevenue.class, ObjectJobs::marketRevenue, Table.ORDERS);
            case "class-keys" -> of(name, ObjectJobs.MonthlySpend.class, ObjectJobs::classKeys, Table.SALES);
            default -> throw new IllegalArgumentException("there is no job " + name);
        };
    }

    /** Returns the tables that it reads. */
    public List<Table> tables() {
        return tables;
    }

    /** Returns the format of the result. */
    public FileFormat format() {
        return format;
    }

    public List<String> partitionColumns() {
        return partitionColumns;
    }

    /** Runs the job on the tables below {@code input}. */
    public void run(EngineSession session, Path input, Path output) {
        format.write(program.apply(new Inputs(session, input)), type, output.toString(), partitionColumns);
    }

    /** Reads the result that this or another engine has written. */
    public Dataset<R> result(EngineSession session, Path output) {
        return format.read(session, type, output.toString());
    }
}
