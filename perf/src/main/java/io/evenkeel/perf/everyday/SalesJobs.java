package io.evenkeel.perf.everyday;

import static io.evenkeel.aggregate.Aggregators.sumLong;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.perf.everyday.Tables.Customer;
import io.evenkeel.perf.everyday.Tables.Product;
import io.evenkeel.perf.everyday.Tables.Sale;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import org.jspecify.annotations.Nullable;

/** Jobs on a star schema. Stateless. */
final class SalesJobs {
    private SalesJobs() {}

    record Cell(String country, String category, int month) {}

    record Revenue(String country, String category, int month, BigDecimal revenue) {}

    record Sold(int product, String category, long units) {}

    record Share(int product, String category, double share) {}

    record Line(
            long id,
            LocalDate day,
            String product,
            int quantity,
            BigDecimal price,
            @Nullable BigDecimal discount) {}

    private static Dataset<Sale> sales(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class);
    }

    private static KeyedDataset<Integer, Product> products(Inputs inputs) {
        return inputs.read(Table.PRODUCTS, Product.class).keyBy(Product::id);
    }

    private static KeyedDataset<Integer, Customer> customers(Inputs inputs) {
        return inputs.read(Table.CUSTOMERS, Customer.class).keyBy(Customer::id);
    }

    static Dataset<Revenue> starJoin(Inputs inputs) {
        return sales(inputs)
                .keyBy(Sale::product)
                .join(products(inputs))
                .values()
                .keyBy(row -> row.left().customer())
                .join(customers(inputs))
                .values()
                .keyBy(row -> new Cell(
                        row.right().country(),
                        row.left().right().category(),
                        row.left().left().day().getMonthValue()))
                .mapValues(row -> net(row.left().left()))
                .reduceByKey(BigDecimal::add)
                .map(row -> new Revenue(
                        row.key().country(), row.key().category(), row.key().month(), row.value()));
    }

    private static BigDecimal net(Sale sale) {
        BigDecimal gross = sale.price().multiply(BigDecimal.valueOf(sale.quantity()));
        return sale.discount() == null ? gross : gross.subtract(sale.discount());
    }

    /** Uses the units per product twice, without caching them. */
    static Dataset<Share> categoryShare(Inputs inputs) {
        KeyedDataset<String, Sold> sold = sales(inputs)
                .keyBy(Sale::product)
                .aggregate(sumLong(Sale::quantity))
                .join(products(inputs))
                .map(row -> new Sold(
                        row.key(), row.value().right().category(), row.value().left()))
                .keyBy(Sold::category);
        return sold.join(sold.aggregate(sumLong(Sold::units)))
                .values()
                .map(row -> new Share(
                        row.left().product(),
                        row.left().category(),
                        (double) row.left().units() / row.right()));
    }

    static Dataset<Customer> inactiveCustomers(Inputs inputs) {
        LocalDate since = LocalDate.of(2025, 12, 1);
        return customers(inputs)
                .antiJoin(sales(inputs)
                        .filter(sale -> !sale.day().isBefore(since))
                        .keyBy(Sale::customer))
                .values();
    }

    static Dataset<Line> lastQuarter(Inputs inputs) {
        LocalDate since = LocalDate.of(2025, 10, 1);
        return sales(inputs)
                .filter(sale -> !sale.day().isBefore(since))
                .keyBy(Sale::product)
                .join(products(inputs))
                .values()
                .map(row -> {
                    Sale sale = row.left();
                    return new Line(
                            sale.id(), sale.day(), row.right().name(), sale.quantity(), sale.price(), sale.discount());
                });
    }

    record Month(String month, BigDecimal revenue) {}

    static Dataset<Month> monthlyRevenue(Inputs inputs) {
        return inputs.read(Table.SALES, Sale.class)
                .mapToPair(sale -> Pair.of(YearMonth.from(sale.day()).toString(), sale.price()))
                .reduceByKey(BigDecimal::add)
                .map(month -> new Month(month.key(), month.value()));
    }
}
