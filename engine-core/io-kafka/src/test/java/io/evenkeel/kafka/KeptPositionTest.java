package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.kafka.KeptPosition.Pending;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** What is kept of a position. Releases read what earlier ones have written. */
class KeptPositionTest {

    private static final TopicPart PART = new TopicPart("orders", "kUh4bXBoQ0mZ0bV7r1hXJQ", 2);

    private static final KeptPosition POSITION = new KeptPosition(
            "8c7e",
            Map.of(PART, 17L),
            Optional.of(
                    new Pending("91fa", Optional.of("file:///out/day%201/"), List.of(new OffsetRange(PART, 17, 40)))));

    private static final String FIRST_RELEASE = """
        evenkeel-position 1
        run 8c7e
        at 17 2 kUh4bXBoQ0mZ0bV7r1hXJQ orders
        pending 91fa file:///out/day%201/
        range 17 40 2 kUh4bXBoQ0mZ0bV7r1hXJQ orders
        end
        """;

    @Test
    void readsWhatTheFirstReleaseWrote() {
        assertThat(KeptPosition.parse(FIRST_RELEASE.getBytes(StandardCharsets.UTF_8), "here"))
                .isEqualTo(POSITION);
        assertThat(new String(POSITION.bytes(), StandardCharsets.UTF_8)).isEqualTo(FIRST_RELEASE);
    }

    @Test
    void refusesWhatIsNoPosition() {
        for (String text : List.of("", "evenkeel-position 2\nrun a\nend", FIRST_RELEASE.replace("end\n", ""))) {
            assertThatThrownBy(() -> KeptPosition.parse(text.getBytes(StandardCharsets.UTF_8), "here"))
                    .hasMessageContaining("the last record of here");
        }
    }

    @Test
    void aTopicThatWasMadeAnewTakesThePlaceOfTheOldOne() {
        TopicPart anew = new TopicPart("orders", "other", 0);
        assertThat(POSITION.behind("91fa", List.of(new OffsetRange(anew, 0, 5))).offsets())
                .isEqualTo(Map.of(anew, 5L));
    }

    @Test
    void aPositionSurvivesTheUpgradeThatGivesTopicsIds() {
        TopicPart withoutId = new TopicPart("orders", Uuid.ZERO_UUID.toString(), 2);
        KeptPosition old = new KeptPosition("8c7e", Map.of(withoutId, 17L), Optional.empty());
        assertThat(PART.isOfSameTopic(withoutId)).isTrue();
        assertThat(old.behind("91fa", List.of(new OffsetRange(PART, 17, 20))).offsets())
                .isEqualTo(Map.of(PART, 20L));
    }

    @Test
    void manyPartitionsFitIntoOneRecord() {
        Random random = new Random(1);
        List<OffsetRange> ranges = IntStream.range(0, 30_000)
                .mapToObj(i -> new OffsetRange(
                        new TopicPart("orders-" + i / 100, new Uuid(7, i / 100).toString(), i % 100),
                        random.nextInt(1 << 29),
                        (1 << 29) + random.nextInt(1 << 29)))
                .toList();
        KeptPosition large = KeptPosition.none().behind("8c7e", ranges).withPending("91fa", Optional.empty(), ranges);
        assertThat(KeptPosition.parse(large.bytes(), "here")).isEqualTo(large);
        PositionTopic.of(ClientSettings.none(), "large").requireFits(large);
        ClientSettings small = ClientSettings.none().with(Map.of("max.request.size", "100000"));
        assertThatThrownBy(() -> PositionTopic.of(small, "large").requireFits(large))
                .hasMessageContaining("max.request.size allows 100000");
    }
}
