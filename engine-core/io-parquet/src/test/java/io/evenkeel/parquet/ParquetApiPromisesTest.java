package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.promise.PromiseList;
import io.evenkeel.testing.promise.PublicApi;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Programs of earlier releases compile and run: {@code src/test/promises/api.txt}. */
class ParquetApiPromisesTest {

    @Test
    void programsOfEarlierReleasesCompileAndRun() {
        Set<String> core = PromiseList.of("engine-core", "api").subjects();
        new PublicApi(PromiseList.of("engine-core/io-parquet", "api"), core, Set.of()).check();
    }

    @Test
    @SuppressWarnings("deprecation") // earlier releases offered it
    void theDeprecatedFormatRecognisesFiles() {
        ParquetColumnFormat format = new ParquetColumnFormat();

        assertThat(format.title()).isEqualTo("Parquet");
        assertThat(format.begins(new byte[] {'P', 'A', 'R', '1', 0})).isTrue();
        assertThat(format.begins(new byte[] {'P', 'A', 'R'})).isFalse();
    }
}
