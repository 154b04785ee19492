package io.evenkeel.internal.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://ann:§@db:5432/shop",
                "s3a://AKIA:§@bucket/key and https://bob:§@host/",
                "redis://:§@cache",
                "https://§@git.example/repository",
                "jdbc:mysql://db/shop?user=ann&password=§&ssl=true",
                "jdbc:sqlserver://db:1433;user=ann; Password=§;encrypt=true",
                "jdbc:h2:mem:test;USER=sa;PASSWORD=§",
                "jdbc:db2://db:50000/shop:password=§;",
                "jdbc:oracle:thin:ann/§@//db:1521/shop",
                "https://account.blob.example/c?sv=2020&sig=§",
                "cannot read 'https://s3.example/b?X-Amz-Credential=§&X-Amz-Signature=§': 403",
                "https://api.example/v1?api_key=§&page=2\n\tat Main.main",
                "submit --conf evenkeel.ui.token=§ job.jar"
            })
    void secretsAreReplacedAndTheRestStays(String template) {
        for (String secret : List.of("hunter2", "a/b+c=", "p@ss", "$1\\", "x:y")) {
            if (secret.matches(".*[/@:].*") && template.matches("(https://§|jdbc:oracle).*")) {
                continue; // not valid at these positions
            }
            String redacted = Credentials.redact(template.replace("§", secret));
            assertThat(redacted).as(secret).isEqualTo(template.replace("§", Credentials.REDACTED));
            assertThat(Credentials.redact(redacted)).isEqualTo(redacted);
        }
    }

    @Test
    void quotedValuesAreReplacedAsAWhole() {
        assertThat(Credentials.redact("jdbc:sqlserver://db;password={a b;c};x=1 failed"))
                .isEqualTo("jdbc:sqlserver://db;password=" + Credentials.REDACTED + ";x=1 failed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "abfss://container@account.dfs.example/path",
                "hdfs://namenode:8020/users/ann@example.com/x",
                "file:///tmp/a:b@c",
                "http://[::1]:4040/a@b",
                "https://host/search?q=password&monkey=1",
                "spark://host:7077 failed for ann@example.com",
                "Row[password=none, token=3]"
            })
    void textWithoutCredentialsIsUnchanged(String text) {
        assertThat(Credentials.redact(text)).isEqualTo(text);
    }

    @Test
    void longTextDoesNotOverflowTheStack() {
        String text = "http://host/" + "a;b=c&".repeat(20_000);
        assertThat(Credentials.redact(text)).isEqualTo(text);
    }

    @Test
    void messagesOfTheEngineAreRedacted() {
        assertThat(new EngineException(ErrorCode.JOB_FAILED, "cannot open ftp://ann:hunter2@host/x"))
                .hasMessage("cannot open ftp://ann:" + Credentials.REDACTED + "@host/x");
    }
}
