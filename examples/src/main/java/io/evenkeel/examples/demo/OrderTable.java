package io.evenkeel.examples.demo;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Writes orders of which most have the same customer, like orders placed without an account. */
final class OrderTable {

    static final int CUSTOMERS = 2_000;

    /** The number of guest orders in every ten. */
    static final int WITHOUT_ACCOUNT = 9;

    private OrderTable() {}

    /** Returns the name of a customer; the first is the guest. */
    static String customer(long number) {
        return number == 0 ? "guest" : "customer-" + number;
    }

    /** Writes the table, which depends only on the number of orders. */
    static void write(Path file, int orders) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("customer,day,pieces\n");
            for (int i = 0; i < orders; i++) {
                int customer = random.nextInt(10) < WITHOUT_ACCOUNT ? 0 : random.nextInt(1, CUSTOMERS);
                out.write(customer(customer) + "," + random.nextInt(365) + "," + random.nextInt(1, 10) + "\n");
            }
        }
    }
}
