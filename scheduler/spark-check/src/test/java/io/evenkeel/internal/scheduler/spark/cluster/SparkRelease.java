package io.evenkeel.internal.scheduler.spark.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A release of Spark, as jars from Maven Central. Immutable. */
record SparkRelease(String version, String scala) {

    static final SparkRelease OLDEST = new SparkRelease("3.4.4", "2.12");
    static final SparkRelease NEWEST = new SparkRelease("4.3.0", "2.13");

    /** Returns a directory with {@code jars}, downloading them on first use. */
    Path home() throws IOException, InterruptedException {
        Path home = Files.createDirectories(Path.of("target", "spark", version + "-" + scala))
                .toAbsolutePath();
        if (!Files.exists(home.resolve("jars"))) {
            Path pom = Files.writeString(home.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>io.evenkeel.test</groupId><artifactId>spark</artifactId><version>1</version>
                  <dependencies><dependency>
                    <groupId>org.apache.spark</groupId><artifactId>spark-sql_%s</artifactId><version>%s</version>
                  </dependency></dependencies>
                </project>
                """.formatted(scala, version));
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
