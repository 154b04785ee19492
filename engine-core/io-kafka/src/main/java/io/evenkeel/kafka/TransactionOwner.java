package io.evenkeel.kafka;

import io.evenkeel.internal.storage.DirectoryName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.slf4j.LoggerFactory;

/**
 * Names transactions of unnamed runs after the process that writes them, so that those of processes that died can be
 * identified and ended: readers would wait for their timeouts. Immutable.
 *
 * @param machine identifies all processes that see each other: those of one system since it was started, and of one
 *     container
 */
record TransactionOwner(String machine) {

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path PROCESSES = Path.of("/proc/self/ns/pid");

    /** If the machine can't be identified, no process is ever presumed dead. */
    static TransactionOwner ofThisProcess() {
        String seen;
        try {
            seen = Files.readString(BOOT) + Files.readSymbolicLink(PROCESSES);
        } catch (IOException | UnsupportedOperationException e) {
            seen = UUID.randomUUID().toString();
        }
        return new TransactionOwner(UUID.nameUUIDFromBytes(seen.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", ""));
    }

    private String label() {
        return "output." + machine;
    }

    /** Returns the id of a new transaction. */
    String newId() {
        return DirectoryName.ofThisProcess(label()).text();
    }

    private boolean isAbandoned(String id) {
        return id.startsWith("evenkeel-" + label() + "-")
                && DirectoryName.parse(WriteAttempt.outputOf(id))
                        .filter(name -> !name.ownerIsSeen())
                        .isPresent();
    }

    /** Ends the transactions that dead processes of this machine have left open. */
    void endAbandoned(Admin admin) {
        try {
            List<String> abandoned = admin
                    .listTransactions(new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING)))
                    .all()
                    .get()
                    .stream()
                    .map(TransactionListing::transactionalId)
                    .filter(this::isAbandoned)
                    .toList();
            if (!abandoned.isEmpty()) {
                admin.fenceProducers(abandoned).all().get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) { // Brokers before 3.0 list none; the others may not authorize this user.
            LoggerFactory.getLogger(TransactionOwner.class).debug("Cannot list open transactions", e);
        }
    }
}
