package io.evenkeel.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArgumentParserTest {

    private final List<String> options = new ArrayList<>();
    private final List<String> checked = new ArrayList<>();

    private ArgumentParser parser() {
        return new ArgumentParser().flag(() -> options.add("flag"), "--flag").option(options::add, "--name", "-n");
    }

    private List<String> parse(String... arguments) {
        return parser().parse(List.of(arguments), checked::add);
    }

    @Test
    void repeatedOptionsAreReportedInOrder() {
        assertThat(parse("a", "--name", "1", "--flag", "true", "-n=2", "--flag", "--name=3=4", "--name=", "b"))
                .containsExactly("a", "true", "b");
        assertThat(options).containsExactly("1", "flag", "2", "flag", "3=4", "");
    }

    @Test
    void aValueMayBeAnything() {
        List<String> values = List.of("--flag", "--", "-", "-1", "", "\"a\"", "${user.home}", "a,b", "@a", "--name=1");
        for (String value : values) {
            assertThat(parse("--name", value, "--name=" + value, "x")).containsExactly("x");
            assertThat(options).containsExactly(value, value);
            options.clear();
        }
    }

    @Test
    void operandsAreLiteral(@TempDir Path directory) throws IOException {
        String file = "@" + Files.writeString(directory.resolve("arguments"), "--flag");
        String[] operands = {file, "@@a", "-", "-n5", "--fl", "--other=1", "", "\"a\"", "a=b"};
        assertThat(parse(operands)).containsExactly(operands);
        assertThat(checked).containsExactly(operands);
        assertThat(options).isEmpty();
    }

    @Test
    void operandsAfterTwoDashesAreNotChecked() {
        assertThat(parse("a", "--", "--flag", "--", "-n")).containsExactly("a", "--flag", "--", "-n");
        assertThat(checked).containsExactly("a");
        assertThat(options).isEmpty();
    }

    @Test
    void missingAndSuperfluousValuesAreRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> parse("--name")).withMessage("--name needs a value");
        assertThatIllegalArgumentException().isThrownBy(() -> parse("--flag=1")).withMessage("--flag takes no value");
        assertThat(parser().ignoringFlagValues().parse(List.of("--flag=false", "a"), checked::add))
                .containsExactly("a");
        assertThat(options).containsExactly("flag");
    }
}
