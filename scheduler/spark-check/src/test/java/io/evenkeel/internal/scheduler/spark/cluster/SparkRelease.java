package io.evenkeel.internal.scheduler.spark.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A release of Spark, as jars from Maven Central. Immutable. */
public record SparkRelease(String version, String scala) {

    public static final SparkRelease OLDEST = new SparkRelease("3.4.4", "2.12");
    public static final SparkRelease NEWEST = new SparkRelease("4.3.0", "2.13");

    /**
     * Returns a directory with {@code jars}, downloading them on first use.
     *
     * @param libraries what else the cluster has installed, as group:artifact:version
     */
    public Path home(String... libraries) throws IOException, InterruptedException {
        List<String> artifacts = new ArrayList<>(List.of("org.apache.spark:spark-sql_" + scala + ":" + version));
        artifacts.addAll(List.of(libraries));
        String suffix = libraries.length == 0 ? "" : "-" + Integer.toHexString(artifacts.hashCode());
        Path home = Files.createDirectories(Path.of("target", "spark", version + "-" + scala + suffix))
                .toAbsolutePath();
        if (!Files.exists(home.resolve("jars"))) {
            String dependencies = artifacts.stream()
                    .map(
                            artifact -> artifact.replaceFirst(
                                    "(.+):(.+):(.+)",
                                    "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>"))
                    .collect(Collectors.joining());
            Path pom = Files.writeString(home.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>io.evenkeel.test</groupId><artifactId>spark</artifactId><version>1</version>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(dependencies));
            List<String> maven = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", pom.toString()));
            if (System.getProperty("localRepository") != null) {
                maven.add("-Dmaven.repo.local=" + System.getProperty("localRepository"));
            }
            maven.add("org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");
            maven.addAll(List.of("-DincludeScope=runtime", "-DoutputDirectory=" + home.resolve("partial")));
            Commands.run(maven, home.resolve("maven.log"));
            Files.move(home.resolve("partial"), home.resolve("jars"));
        }
        return home;
    }

    @Override
    public String toString() {
        return "Spark " + version;
    }
}
