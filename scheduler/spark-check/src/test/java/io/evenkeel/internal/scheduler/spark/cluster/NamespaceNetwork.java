package io.evenkeel.internal.scheduler.spark.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Hosts in network namespaces, joined by a bridge inside host 0. The machine's own network is neither changed nor reachable
 * from them. Closing removes the namespaces. Confined to one thread.
 */
final class NamespaceNetwork implements AutoCloseable {

    private final String prefix = "evenkeel-" + UUID.randomUUID().toString().substring(0, 8) + "-";
    private final List<String> created = new ArrayList<>();
    private final Path log;

    NamespaceNetwork(Path log) {
        this.log = log;
    }

    static String address(int host) {
        return "10.77.0." + (host + 1);
    }

    /** Adds a host and returns its number. */
    int addHost() throws IOException, InterruptedException {
        int host = created.size();
        String name = prefix + host;
        ip("netns add " + name);
        created.add(name);
        if (host == 0) {
            ip("-n " + name + " link add eth0 type bridge");
        } else {
            ip("-n " + prefix + "0 link add port" + host + " type veth peer name eth0 netns " + name);
            ip("-n " + prefix + "0 link set port" + host + " master eth0 up");
        }
        ip("-n " + name + " address add " + address(host) + "/24 dev eth0");
        ip("-n " + name + " link set eth0 up");
        ip("-n " + name + " link set lo up");
        return host;
    }

    /** Returns the beginning of a command line that runs on a host, with its address as the host name. */
    List<String> on(int host) {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", created.get(host), "unshare", "--uts"));
        command.addAll(List.of("sh", "-c", "hostname " + address(host) + " && exec \"$@\"", "sh"));
        return command;
    }

    private void ip(String arguments) throws IOException, InterruptedException {
        Commands.run(List.of(("ip " + arguments).split(" ")), log);
    }

    @Override
    public void close() throws IOException {
        try {
            for (String name : created) {
                ip("netns delete " + name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
