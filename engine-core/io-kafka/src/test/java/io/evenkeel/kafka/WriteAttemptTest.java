package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.record.IteratorRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Of several attempts to write an output without a name, exactly one commits. */
@ExtendWith(BrokerForTests.class)
@Timeout(120)
@Tag("integration")
class WriteAttemptTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final TestBroker broker;
    private final String topic = "attempts-" + UUID.randomUUID();
    private final String output = TransactionOwner.ofThisProcess().newId();

    WriteAttemptTest(TestBroker broker) throws Exception {
        this.broker = broker;
        broker.createTopic(topic, 1);
    }

    private long runTask() throws Exception {
        OutgoingMessage message = new OutgoingMessage(null, new byte[] {'7'}, null, List.of());
        return new UnmarkedOutput(broker.settings(), topic, TIMEOUT, output)
                .run(new IteratorRecords<>(List.of(message, message).iterator()), new RecordedTask(0, 0));
    }

    private KafkaTransaction flushedTransaction(Admin admin, WriteAttempt attempt) {
        KafkaTransaction transaction =
                KafkaTransaction.open(broker.settings(), admin, attempt.transactionalId(), TIMEOUT, Set.of(topic));
        transaction.begin();
        transaction.send(new ProducerRecord<>(topic, new byte[] {'1'}));
        transaction.flush();
        return transaction;
    }

    @Test
    void attemptsAfterACommitWriteNothing() throws Exception {
        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(runTask()).isEqualTo(2);
        }
        assertThat(broker.committed(topic)).hasSize(2);
    }

    @Test
    void anAttemptThatWasOvertakenCannotCommit() throws Exception {
        try (Admin admin = broker.admin()) {
            WriteAttempt slow = new WriteAttempt(admin, output, TIMEOUT);
            try (KafkaTransaction transaction = flushedTransaction(admin, slow)) {
                assertThat(runTask()).isEqualTo(2);
                assertThat(broker.committed(topic)).hasSize(2);
                assertThatThrownBy(slow::requireLatest).hasMessageContaining("another attempt has taken over");
                assertThatThrownBy(transaction::commit).isInstanceOf(EngineException.class);
            }
        }
    }

    @Test
    void anAttemptThatMayCommitIsAwaitedAndNotFenced() {
        try (Admin admin = broker.admin()) {
            WriteAttempt first = new WriteAttempt(admin, output, TIMEOUT);
            try (KafkaTransaction transaction = flushedTransaction(admin, first)) {
                first.requireLatest();
                List<String> aborted = new ArrayList<>();
                AtomicBoolean hasWaited = new AtomicBoolean();
                Optional<String> committed = new WriteAttempt(admin, output, TIMEOUT)
                        .endEarlierAttempts(aborted::add, () -> {
                            if (!hasWaited.getAndSet(true)) {
                                transaction.commit();
                            }
                        });
                assertThat(committed).contains(first.transactionalId());
                assertThat(aborted).doesNotContain(first.transactionalId());
            }
        }
    }

    @Test
    void aSpeculativeAttemptLetsALiveOneFinish() throws Exception {
        OutgoingMessage message = new OutgoingMessage(null, new byte[] {'1'}, null, List.of());
        AtomicBoolean hasWaited = new AtomicBoolean();
        try (Admin admin = broker.admin()) {
            Iterator<OutgoingMessage> slowRows = IntStream.range(0, 2)
                    .mapToObj(row -> {
                        if (row == 1) {
                            Awaitility.await().atMost(TIMEOUT).until(() -> Heartbeat.isWriting(admin, output + "/0"));
                            assertThatThrownBy(() -> WriteAttempt.awaitLiveAttempt(admin, output, () -> {
                                        hasWaited.set(true);
                                        throw new CancellationException();
                                    }))
                                    .isInstanceOf(CancellationException.class);
                        }
                        return message;
                    })
                    .iterator();
            assertThat(new UnmarkedOutput(broker.settings(), topic, TIMEOUT, output)
                            .run(new IteratorRecords<>(slowRows), new RecordedTask(0, 0)))
                    .isEqualTo(2);
        }
        assertThat(hasWaited).isTrue();
        assertThat(runTask()).isEqualTo(2);
        assertThat(broker.committed(topic)).hasSize(2);
    }

    @Test
    @SuppressWarnings("try") // both only have to be open
    void aSpeculativeAttemptWaitsForOneThatHasNotSentYet() {
        try (Admin admin = broker.admin()) {
            String id = new WriteAttempt(admin, output, TIMEOUT).transactionalId();
            Runnable cancel = () -> {
                throw new CancellationException();
            };
            try (KafkaTransaction transaction =
                            KafkaTransaction.open(broker.settings(), admin, id, TIMEOUT, Set.of(topic));
                    Heartbeat heartbeat = new Heartbeat(admin, id)) {
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() ->
                                Heartbeat.describe(admin, id + "/heartbeat").isPresent());
                assertThat(Heartbeat.isWriting(admin, id)).isFalse();
                assertThatThrownBy(() -> WriteAttempt.awaitLiveAttempt(admin, output, cancel))
                        .isInstanceOf(CancellationException.class);
            }
            Awaitility.await().atMost(TIMEOUT).until(() -> !Heartbeat.isAlive(admin, id));
        }
    }

    @Test
    void theTimeoutStepsDownToWhatTheBrokerAccepts() {
        try (Admin admin = broker.admin()) {
            assertThat(TransactionTimeout.of(admin, broker.settings(), output)).isEqualTo(Duration.ofSeconds(400));
            assertThat(TransactionTimeout.longestAccepted(admin, output)).isEqualTo(Duration.ofMinutes(5));
        }
    }
}
