package io.evenkeel.perf.everyday;

import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.dataset.Frame.rangeBetween;
import static io.evenkeel.dataset.WindowFunctions.over;
import static io.evenkeel.sort.Ordering.ascending;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.perf.everyday.Tables.Order;
import io.evenkeel.perf.everyday.Tables.Sale;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Jobs that need an object for each row: classes as keys and states, nested records, {@link Row}s, window frames. Stateless. */
final class ObjectJobs {

    private ObjectJobs() {}

    record WeeklySpend(
            long id,
            int customer,
            @Decimal(precision = 18, scale = 2) BigDecimal spent) {}

    static Dataset<WeeklySpend> weeklySpend(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .filter(sale -> sale.quantity() > 7)
                .window(Sale::customer, ascending(Sale::day))
                .select(
                        over(sumDecimal(Sale::price), rangeBetween(-6, 0)),
                        (sale, spent) -> new WeeklySpend(sale.id(), sale.customer(), spent));
    }

    record Difference(
            long id,
            @Nullable String name,
            @Decimal(precision = 18, scale = 2) BigDecimal amount) {}

    /** Returns the changes of a name or an address, with the change of the balance. */
    static Dataset<Difference> accountChanges(Inputs inputs) {
        return inputs.rows(Table.ACCOUNTS)
                .join(inputs.rows(Table.CHANGES), row -> row.getLong("id"), row -> row.getLong("id"), Pair::of)
                .filter(rows ->
                        !rows.left().select("name", "email").equals(rows.right().select("name", "email")))
                .map(rows -> new Difference(
                        rows.left().getLong("id"),
                        rows.right().getString("name"),
                        balance(rows.right()).subtract(balance(rows.left()))));
    }

    private static BigDecimal balance(Row account) {
        return Objects.requireNonNull(account.getDecimal("balance"));
    }

    private record Market(String sku, String country) {}

    private record Money(BigDecimal amount, String currency) {}

    private record Sold(long units, Money revenue) {

        Sold plus(Sold other) {
            return new Sold(units + other.units, new Money(revenue.amount.add(other.revenue.amount), revenue.currency));
        }
    }

    record MarketRevenue(
            String sku,
            String country,
            long units,
            @Decimal(precision = 18, scale = 2) BigDecimal revenue) {}

    static Dataset<MarketRevenue> marketRevenue(Inputs inputs) {
        return inputs.read(Table.ORDERS, Order.class)
                .flatMapToPair(order -> order.items().stream()
                        .map(item -> Pair.of(
                                new Market(item.sku(), order.buyer().country()),
                                new Sold(
                                        item.quantity(),
                                        new Money(item.price().multiply(BigDecimal.valueOf(item.quantity())), "USD"))))
                        .toList())
                .reduceByKey(Sold::plus)
                .map(sum -> new MarketRevenue(
                        sum.key().sku(),
                        sum.key().country(),
                        sum.value().units(),
                        sum.value().revenue().amount()));
    }

    /** An immutable class, as Lombok and Kotlin generate them. */
    private static final class CustomerMonth {
        private final int customer;
        private final int month;

        CustomerMonth(int customer, int month) {
            this.customer = customer;
            this.month = month;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof CustomerMonth that && customer == that.customer && month == that.month;
        }

        @Override
        public int hashCode() {
            return Objects.hash(customer, month);
        }
    }

    private static final class Totals {
        private long sales;
        private BigDecimal spent = BigDecimal.ZERO;

        Totals add(long moreSales, BigDecimal moreSpent) {
            sales += moreSales;
            spent = spent.add(moreSpent);
            return this;
        }
    }

    record MonthlySpend(
            int customer,
            int month,
            long sales,
            @Decimal(precision = 18, scale = 2) BigDecimal spent) {}

    static Dataset<MonthlySpend> classKeys(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .filter(sale -> sale.quantity() > 7)
                .keyBy(sale -> new CustomerMonth(sale.customer(), sale.day().getMonthValue()))
                .aggregateByKey(
                        Totals::new,
                        (totals, sale) -> totals.add(1, sale.price()),
                        (totals, other) -> totals.add(other.sales, other.spent))
                .map(sum ->
                        new MonthlySpend(sum.key().customer, sum.key().month, sum.value().sales, sum.value().spent));
    }
}
