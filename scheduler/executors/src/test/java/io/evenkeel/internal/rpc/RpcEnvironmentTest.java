package io.evenkeel.internal.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Messages between two processes' parts, over real connections. */
@Timeout(60)
class RpcEnvironmentTest {

    @SuppressWarnings("ArrayRecordComponent")
    record Say(int number, byte[] load) implements Serializable {}

    record Order() implements Serializable {}

    private static final Protocol PROTOCOL =
            new Protocol(1, Map.of(Say.class, Set.of("client"), Order.class, Set.of("server")), List.of());

    private static final Peer SERVER = new Peer("server", "0");

    private final Secret secret = Secret.random();
    private final Recorder recorder = new Recorder();
    private final RpcEnvironment server = new RpcEnvironment(SERVER, secret, PROTOCOL, 2);
    private int port;

    /** Keeps what happens, and answers with the number that it got. */
    private static final class Recorder implements Endpoint {

        private final Queue<Integer> numbers = new ConcurrentLinkedQueue<>();
        private final Queue<String> events = new ConcurrentLinkedQueue<>();
        private volatile CountDownLatch holds = new CountDownLatch(0);

        @Override
        public void onStart() {
            events.add("start");
        }

        @Override
        public void receive(Object message, Peer sender, Answer answer) throws Exception {
            holds.await();
            Say said = (Say) message;
            numbers.add(said.number());
            if (said.number() < 0) {
                throw new EngineException(ErrorCode.INVALID_ARGUMENT, "less than nothing");
            }
            answer.give(said.number());
        }

        @Override
        public void onConnected(Peer peer) {
            events.add("connected " + peer);
        }

        @Override
        public void onDisconnected(Peer peer) {
            events.add("disconnected " + peer);
        }

        @Override
        public void onStop() {
            events.add("stop");
        }
    }

    @BeforeEach
    void listen() throws IOException {
        server.register("ear", recorder);
        port = server.listen();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private RpcEnvironment client(Secret known) {
        return new RpcEnvironment(new Peer("client", "1"), known, PROTOCOL, 2);
    }

    private static Say say(int number) {
        return new Say(number, new byte[0]);
    }

    @Test
    void messagesComeInOrderAndQuestionsAreAnswered() throws Exception {
        try (RpcEnvironment client = client(secret)) {
            EndpointRef ear = client.connect(SERVER, port, "ear");
            IntStream.range(0, 1000).forEach(i -> ear.send(say(i)));
            assertThat(ear.ask(say(1000)).get()).isEqualTo(1000);
            assertThat(recorder.numbers)
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(0, 1000).boxed().toList());
            assertThatThrownBy(() -> ear.ask(say(-1)).get()).hasRootCauseMessage("less than nothing");
        }
    }

    @Test
    void largeMessagesDoNotMix() throws Exception {
        try (RpcEnvironment client = client(secret)) {
            EndpointRef ear = client.connect(SERVER, port, "ear");
            List<CompletableFuture<?>> answers = IntStream.range(0, 20)
                    .parallel()
                    .<CompletableFuture<?>>mapToObj(i -> ear.ask(new Say(i, new byte[i * 300_000])))
                    .toList();
            for (int i = 0; i < 20; i++) {
                assertThat(answers.get(i).get()).isEqualTo(i);
            }
        }
    }

    @Test
    @Tag("large")
    void whoSendsFasterThanIsReadHoldsOn() throws Exception {
        recorder.holds = new CountDownLatch(1);
        try (RpcEnvironment client = client(secret)) {
            EndpointRef ear = client.connect(SERVER, port, "ear");
            CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 60; i++) {
                    try {
                        ear.sendInTurn(new Say(i, new byte[8 << 20]));
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                }
            });
            assertThatThrownBy(() -> sender.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            recorder.holds.countDown();
            sender.get();
            assertThat(ear.ask(say(60)).get()).isEqualTo(60);
            assertThat(recorder.numbers).hasSize(61);
        }
    }

    @Test
    void endpointsHearOfPeersAndWaitersOfTheirEnd() throws Exception {
        recorder.holds = new CountDownLatch(1);
        CompletableFuture<?> answer;
        try (RpcEnvironment client = client(secret)) {
            answer = client.connect(SERVER, port, "ear").ask(say(1));
            assertThatThrownBy(() -> client.connect(SERVER, port, "ear")
                            .ask(say(2), Duration.ofMillis(50))
                            .get())
                    .hasCauseInstanceOf(TimeoutException.class);
        }
        assertThatThrownBy(answer::get).hasMessageContaining("has ended");
        recorder.holds.countDown();
        Awaitility.await()
                .untilAsserted(
                        () -> assertThat(recorder.events).contains("connected client/1", "disconnected client/1"));
        server.unregister("ear");
        Awaitility.await()
                .untilAsserted(
                        () -> assertThat(recorder.events).startsWith("start").endsWith("stop"));
    }

    @Test
    void aConnectionThatWasCutIsMadeAgain() throws Exception {
        try (Proxies proxies = new Proxies();
                RpcEnvironment client = client(secret)) {
            int way = proxies.inFrontOf(port);
            EndpointRef cut = client.connect(SERVER, way, "ear");
            assertThat(cut.ask(say(1)).get()).isEqualTo(1);
            assertThat(proxies.cut(0)).isTrue();
            Awaitility.await()
                    .untilAsserted(() ->
                            assertThatThrownBy(() -> cut.ask(say(2)).get()).hasMessageContaining("has ended"));
            assertThat(client.connect(SERVER, way, "ear").ask(say(3)).get()).isEqualTo(3);
        }
    }

    @Test
    void nobodyMaySayWhatIsAnothersToSay() throws Exception {
        try (RpcEnvironment client = client(secret)) {
            EndpointRef ear = client.connect(SERVER, port, "ear");
            assertThatThrownBy(() -> ear.ask(new Order()).get()).hasMessageContaining("client/1 may not send Order");
            assertThatThrownBy(() -> ear.ask("text").get()).hasMessageContaining("may not send String");
            assertThatThrownBy(() ->
                            client.connect(SERVER, port, "nose").ask(say(1)).get())
                    .hasMessageContaining("the endpoint nose no longer exists");
        }
    }

    @Test
    void whoDoesNotKnowTheSecretSaysNothing() {
        try (RpcEnvironment stranger = client(Secret.random())) {
            assertThatThrownBy(() -> stranger.connect(SERVER, port, "ear")).isInstanceOf(IOException.class);
        }
        assertThat(recorder.events).noneMatch(event -> event.startsWith("connected"));
    }

    @Test
    void aPortThatLeadsToAnotherProcessIsRejected() throws Exception {
        try (Proxies proxies = new Proxies();
                RpcEnvironment client = client(secret)) {
            int relay = proxies.inFrontOf(port);
            Peer dead = new Peer("server", "1");
            assertThatThrownBy(() -> client.connect(dead, relay, "ear"))
                    .hasMessageContaining("server/1 does not answer");
            assertThat(recorder.events).noneMatch(event -> event.startsWith("connected"));

            assertThat(client.connect(SERVER, relay, "ear").ask(say(1)).get()).isEqualTo(1);
            assertThatThrownBy(() -> client.connect(dead, relay, "ear"))
                    .as("an open connection to the same port")
                    .isInstanceOf(IOException.class);
        }
    }

    /** Whatever a stranger sends, the connection ends, and nothing of it reaches an endpoint. */
    @Test
    void strangersBytesEndTheConnection() {
        byte[] hello = ByteBuffer.allocate(8 + 4 + 32 + 1 + 8)
                .put("EVENKEEL".getBytes(StandardCharsets.US_ASCII))
                .putInt(1)
                .put(new byte[32])
                .put((byte) 8)
                .put("client/1".getBytes(StandardCharsets.US_ASCII))
                .array();
        Seeds.each("RpcEnvironmentTest#strangersBytesEndTheConnection", 200, seed -> {
            Random random = new Random(seed);
            byte[] noise = new byte[4 + random.nextInt(400)];
            random.nextBytes(noise);
            if (random.nextBoolean()) { // claims a huge length, as a frame would
                ByteBuffer.wrap(noise).putInt(Integer.MAX_VALUE);
            }
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                OutputStream out = socket.getOutputStream();
                int cut = random.nextInt(hello.length + 1);
                out.write(hello, 0, random.nextBoolean() ? hello.length : cut);
                out.write(noise);
                socket.shutdownOutput();
                InputStream in = socket.getInputStream();
                assertThat(in.readAllBytes().length)
                        .as("what the server says to a stranger")
                        .isLessThanOrEqualTo(32 + 1 + 8 + 32);
            } catch (IOException e) {
                // reset, which is an end, too
            }
        });
        assertThat(recorder.numbers).isEmpty();
        assertThat(recorder.events).noneMatch(event -> event.startsWith("connected"));
    }
}
