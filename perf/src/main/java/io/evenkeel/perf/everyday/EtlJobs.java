package io.evenkeel.perf.everyday;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.perf.everyday.Tables.Account;
import io.evenkeel.perf.everyday.Tables.Change;
import io.evenkeel.perf.everyday.Tables.Customer;
import io.evenkeel.perf.everyday.Tables.Order;
import io.evenkeel.perf.everyday.Tables.Payment;
import io.evenkeel.perf.everyday.Tables.Sale;
import io.evenkeel.record.Decimal;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Jobs that write about as much as they read. Stateless. */
final class EtlJobs {
    private EtlJobs() {}

    record OrderLine(
            long id,
            Instant time,
            String buyer,
            String country,
            String sku,
            @Decimal(precision = 18, scale = 2) BigDecimal amount,
            @Nullable String coupon,
            LocalDate day) {}

    record WideSale(
            long id,
            LocalDate day,
            @Decimal(precision = 18, scale = 2) BigDecimal net,
            String name,
            String country) {}

    static Dataset<WideSale> wideSales(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .join(
                        inputs.read(Table.CUSTOMERS, Customer.class),
                        Sale::customer,
                        Customer::id,
                        (sale, customer) ->
                                new WideSale(sale.id(), sale.day(), net(sale), customer.name(), customer.country()));
    }

    private static BigDecimal net(Sale sale) {
        BigDecimal gross = sale.price().multiply(BigDecimal.valueOf(sale.quantity()));
        return sale.discount() == null ? gross : gross.subtract(sale.discount());
    }

    /** Keeps the newest version of each account. */
    static Dataset<Account> newestAccounts(Inputs inputs) {
        return inputs.read(Table.CHANGES, Change.class)
                .map(change ->
                        new Account(change.id(), change.name(), change.email(), change.balance(), change.updated()))
                .union(inputs.read(Table.ACCOUNTS, Account.class))
                .keyBy(Account::id)
                .reduceByKey((one, other) -> one.updated().isAfter(other.updated()) ? one : other)
                .values();
    }

    /** Applies the last change of each account to a snapshot. */
    static Dataset<Account> upsert(Inputs inputs) {
        KeyedDataset<Long, Change> latest =
                inputs.read(Table.CHANGES, Change.class).keyBy(Change::id).latestByKey(Change::updated);
        return inputs.read(Table.ACCOUNTS, Account.class)
                .keyBy(Account::id)
                .fullOuterJoin(latest)
                .values()
                .filter(row -> row.right() == null || !row.right().deleted())
                .map(row -> {
                    Change change = row.right();
                    return change == null
                            ? Objects.requireNonNull(row.left())
                            : new Account(
                                    change.id(), change.name(), change.email(), change.balance(), change.updated());
                });
    }

    static Dataset<OrderLine> orderLines(Inputs inputs) {
        return inputs.read(Table.ORDERS, Order.class)
                .flatMap(order -> order.items().stream()
                        .map(item -> new OrderLine(
                                order.id(),
                                order.time(),
                                order.buyer().name(),
                                order.buyer().country(),
                                item.sku(),
                                item.price().multiply(BigDecimal.valueOf(item.quantity())),
                                order.coupon(),
                                LocalDate.ofInstant(order.time(), ZoneOffset.UTC)))
                        .toList());
    }

    static Dataset<Payment> cleanPayments(Inputs inputs) {
        return inputs.read(Table.PAYMENTS, Payment.class)
                .filter(payment -> payment.amount() != null)
                .map(payment -> new Payment(
                        payment.id(),
                        payment.time(),
                        payment.payer(),
                        payment.currency().toUpperCase(Locale.ROOT),
                        payment.amount(),
                        payment.note()));
    }
}
