package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.data.DataInput;
import io.evenkeel.packing.Packing;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnoseOptionsTest {

    private static DiagnoseOptions parse(String arguments) {
        return DiagnoseOptions.parse(List.of(arguments.split(" ")));
    }

    @Test
    void packingIsAnAliasOfCompression() {
        for (String flag : List.of("--compression", "--packing")) {
            DataInput input = parse("--data --key k " + flag + " gzip a").input();
            assertThat(input.csv().text().packing()).isEqualTo(Packing.GZIP);
        }
    }

    @Test
    void pathsAndValuesMayStartWithADash() {
        DiagnoseOptions options = parse("- -o --compare --redact-keys=1 @a -- --data");
        assertThat(options.paths()).containsExactly("-", "@a", "--data");
        assertThat(options.output()).isEqualTo("--compare");
        assertThat(options.redactKeys()).isTrue();
        assertThat(options.compare()).isFalse();
    }
}
