package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.error.Thrown;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;

/** What programs may say to Kafka's clients. */
class ClientSettingsTest {

    @Test
    void whatHoldsAlwaysIsNotChanged() {
        Map<String, String> wrong = Map.of(
                "group.id", "reports",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "true",
                "isolation.level", "read_uncommitted",
                "value.deserializer", "org.apache.kafka.common.serialization.LongDeserializer",
                "enable.idempotence", "false",
                "acks", "1",
                "transactional.id", "mine",
                "transaction.two.phase.commit.enable", "true");
        Set<String> kafkas = new HashSet<>(ConsumerConfig.configNames());
        kafkas.addAll(ProducerConfig.configNames());
        assertThat(kafkas).containsAll(wrong.keySet());
        wrong.forEach((name, value) -> assertThatThrownBy(
                        () -> ClientSettings.none().with(Map.of(name, value)))
                .hasMessageContaining("Kafka's setting " + name + " can't be changed: "));
        Map<String, String> right =
                Map.of("acks", "all", "enable.idempotence", "true", "isolation.level", "read_committed");
        assertThat(ClientSettings.none().with(right).plain()).isEqualTo(right);
    }

    @Test
    void valuesAreNotShown() {
        String secret = "password=\"x7Tq\";";
        ClientSettings settings = ClientSettings.none()
                .withBootstrap("127.0.0.1:9092")
                .with(Map.of("sasl.jaas.config", secret, "ssl.keystore.password", secret));
        assertThat(List.of(settings.toString(), settings.servers())).noneMatch(text -> text.contains("x7Tq"));
        assertThat(settings.toString()).contains("sasl.jaas.config");
    }

    @Test
    void aMalformedLoginIsNamedWithoutThePassword() {
        String module = "org.apache.kafka.common.security.plain.PlainLoginModule ";
        for (String login : List.of(
                module + "required username=report password=correct x7Tq;",
                module + "required password=\"x7Tq\"",
                module + "x7Tq;")) {
            ClientSettings settings = ClientSettings.none()
                    .withBootstrap("127.0.0.1:9092")
                    .with(Map.of(
                            "security.protocol",
                            "SASL_PLAINTEXT",
                            "sasl.mechanism",
                            "PLAIN",
                            "sasl.jaas.config",
                            login));
            assertThatThrownBy(settings::admin)
                    .hasMessageContaining("sasl.jaas.config is invalid")
                    .satisfies(e -> assertThat(Thrown.of(e).stackTrace()).doesNotContain("x7Tq"));
        }
    }

    @Test
    void aMissingTrustStoreIsNamed() {
        ClientSettings settings = ClientSettings.none()
                .withBootstrap("127.0.0.1:9092")
                .with(Map.of("security.protocol", "SSL", "ssl.truststore.location", "missing.jks"));
        assertThatThrownBy(settings::admin).hasMessageContaining("missing.jks");
    }

    @Test
    void anOldClientIsRecognised() {
        assertThat(ClientVersion.current()).isNotEmpty();
        assertThat(List.of(ClientVersion.current(), "4.10.0", "5.0.0", "")).noneMatch(ClientVersion::isOld);
        assertThat(List.of("3.4.1", "3.9.0", "4.1.0")).allMatch(ClientVersion::isOld);
    }

    @Test
    void bothSpellingsOfAllAcksAreAccepted() {
        for (String all : new String[] {"all", "-1"}) {
            assertThat(ClientSettings.none().with(Map.of("acks", all)).find("acks"))
                    .contains(all);
        }
    }
}
