package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Copies Maven artifacts that must not be on the class path of the tests. They stay for the next test. Stateless. */
public final class Artifacts {

    private Artifacts() {}

    /** Returns {@code home/jars}, with an artifact and its dependencies. The classifier may be empty. */
    public static Path copy(String group, String artifact, String version, String classifier, Path home)
            throws IOException, InterruptedException {
        Path jars = home.resolve("jars");
        if (Files.exists(jars)) {
            return jars;
        }
        Path copied = home.resolve("copied");
        Files.createDirectories(home);
        Path build = Files.writeString(home.resolve("pom.xml"), """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>io.evenkeel.test</groupId><artifactId>copy</artifactId><version>1</version>
              <dependencies><dependency>
                <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><classifier>%s</classifier>
              </dependency></dependencies>
            </project>
            """.formatted(group, artifact, version, classifier));
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", build.toString()));
        if (System.getProperty("localRepository") != null) {
            command.add("-Dmaven.repo.local=" + System.getProperty("localRepository"));
        }
        command.add("org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");
        command.addAll(List.of("-DincludeScope=runtime", "-DoutputDirectory=" + copied));
        InstalledSpark.Run maven = InstalledSpark.run(command, Map.of(), home);
        assertThat(maven.exitCode()).as(maven.out() + maven.log()).isZero();
        return Files.move(copied, jars);
    }
}
