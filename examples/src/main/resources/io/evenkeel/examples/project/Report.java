package com.example;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;

/** Joins orders with customers and prints the sales of each country. */
public final class Report {

    record Order(long id, String customer, BigDecimal amount) {}

    record Customer(String customer, String country) {}

    record Sale(String country, long orders, BigDecimal amount) {

        Sale plus(Sale other) {
            return new Sale(country, orders + other.orders, amount.add(other.amount));
        }
    }

    public static void main(String[] arguments) {
        String directory = arguments.length == 0 ? "data" : arguments[0];
        try (EngineSession session = EngineSession.builder().build()) {
            for (Sale sale : sales(session, directory)) {
                System.out.printf("%-10s %3d orders %10s%n", sale.country(), sale.orders(), sale.amount());
            }
        }
    }

    /** Returns the sales of each country, largest first. */
    static List<Sale> sales(EngineSession session, String directory) {
        KeyedDataset<String, Customer> customers = session.csv(directory + "/customers.csv")
                .records(Customer.class)
                .keyBy(Customer::customer);
        return session
                .csv(directory + "/orders.csv")
                .records(Order.class)
                .keyBy(Order::customer)
                .join(customers)
                .values()
                .map(match -> new Sale(match.right().country(), 1, match.left().amount()))
                .keyBy(Sale::country)
                .reduceByKey(Sale::plus)
                .values()
                .collect()
                .stream()
                .sorted(Comparator.comparing(Sale::amount).reversed())
                .toList();
    }
}
