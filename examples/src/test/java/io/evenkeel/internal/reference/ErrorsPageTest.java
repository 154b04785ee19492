package io.evenkeel.internal.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.error.ErrorKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that {@code docs/errors.md} lists every error code once, under its kind. */
final class ErrorsPageTest {

    private static final Pattern ENTRY = Pattern.compile("^\\* \\*\\*`(\\w+)`\\*\\*: \\S", Pattern.MULTILINE);

    @ParameterizedTest
    @EnumSource(ErrorKind.class)
    void theSectionOfAKindListsItsCodes(ErrorKind kind) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("evenkeel.root", ""), "docs", "errors.md"));
        List<String> listed = Arrays.stream(page.split("\n## ", -1))
                .filter(section -> section.startsWith(heading(kind) + "\n"))
                .flatMap(section -> ENTRY.matcher(section).results())
                .map(entry -> entry.group(1))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(ErrorCode.values())
                        .filter(code -> code.kind() == kind)
                        .map(ErrorCode::name)
                        .toList());
    }

    private static String heading(ErrorKind kind) {
        return switch (kind) {
            case USER -> "User errors";
            case RESOURCE -> "Resource errors";
            case LOST_DATA -> "Lost data";
            case INTERNAL -> "Internal errors";
        };
    }
}
