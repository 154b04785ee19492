package io.evenkeel.internal.packages;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.evenkeel.internal.command.PackageFinder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;

/**
 * Finds libraries with Maven's resolver, where Maven itself would: in the local repository, then in those that
 * {@code settings.xml} names, with its mirrors, proxies and passwords, and in Maven Central. Confined to one thread.
 */
public final class MavenPackages implements PackageFinder {

    private static final String ANY = "*";

    /** Programs share these with the engine, whatever their jars bring. */
    private static final List<String> SHARED = List.of("io.evenkeel:" + ANY, "org.slf4j:slf4j-api");

    private final Optional<Path> mavenHome;

    /** For the service loader. */
    public MavenPackages() {
        this(Optional.empty());
    }

    /**
     * @param mavenHome the directory of {@code settings.xml} and the local repository, if not {@code ~/.m2}
     */
    MavenPackages(Optional<Path> mavenHome) {
        this.mavenHome = mavenHome;
    }

    @Override
    public List<Path> find(
            List<String> packages, List<String> excluded, List<String> repositories, Consumer<String> progress)
            throws IOException {
        List<Exclusion> exclusions = Stream.concat(SHARED.stream(), excluded.stream())
                .map(MavenPackages::exclusion)
                .toList();
        CollectRequest wanted = new CollectRequest();
        for (String coordinates : packages) {
            wanted.addDependency(new Dependency(artifact(coordinates), JavaScopes.RUNTIME, false, exclusions));
        }
        ContextOverrides.Builder overrides = ContextOverrides.create()
                .withUserSettings(true)
                .repositories(remote(repositories))
                .addRepositoriesOp(ContextOverrides.AddRepositoriesOp.APPEND)
                .transferListener(new FetchedFiles(progress));
        mavenHome.ifPresent(overrides::withMavenUserHomeOverride);
        try (Context context = Runtimes.INSTANCE.getRuntime().create(overrides.build())) {
            wanted.setRepositories(context.remoteRepositories());
            DependencyRequest request =
                    new DependencyRequest(wanted, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME));
            return context
                    .repositorySystem()
                    .resolveDependencies(context.repositorySystemSession(), request)
                    .getArtifactResults()
                    .stream()
                    .map(found -> found.getArtifact().getFile().toPath())
                    .toList();
        } catch (DependencyResolutionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Artifact artifact(String coordinates) {
        // Spark accepts a slash after the group, too.
        if (!coordinates.matches("[^:/\\s]+[:/][^:\\s]+:[^:\\s]+")) {
            throw new IllegalArgumentException(
                    "a package must have the form group:artifact:version, not '" + coordinates + "'");
        }
        return new DefaultArtifact(coordinates.replace('/', ':'));
    }

    private static Exclusion exclusion(String name) {
        String[] parts = name.split(":", -1);
        if (parts.length != 2 || parts[0].isBlank() || parts[1].isBlank()) {
            throw new IllegalArgumentException("an exclusion must have the form group:artifact, not '" + name + "'");
        }
        return new Exclusion(parts[0], parts[1], ANY, ANY);
    }

    /** Returns Maven Central, followed by the given repositories. */
    private static List<RemoteRepository> remote(List<String> addresses) {
        List<RemoteRepository> repositories = new ArrayList<>(List.of(ContextOverrides.CENTRAL));
        for (String address : addresses) {
            if (!address.matches("(?i)(https?|file):.+")) {
                throw new IllegalArgumentException(
                        "a repository must be a URL that begins with https:, http: or file:, not '" + address + "'");
            }
            repositories.add(
                    new RemoteRepository.Builder("repository-" + repositories.size(), "default", address).build());
        }
        return repositories;
    }
}
