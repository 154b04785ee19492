package io.evenkeel.internal.storage.hadoop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.minikdc.MiniKdc;
import org.apache.kerby.kerberos.kerb.client.KrbClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An HDFS that requires Kerberos. Clients run in their own processes, because Hadoop's login is global to a JVM. */
@Tag("hdfs")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KerberosTest {

    private static final String USER = "hdfs/localhost@EXAMPLE.COM";

    private Path scratch;
    private Path keytab;
    private MiniKdc kdc;
    private Map<String, String> properties;
    private HdfsCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        scratch = directory;
        keytab = directory.resolve("test.keytab");
        Properties kdcSettings = MiniKdc.createConf();
        kdcSettings.setProperty(MiniKdc.KDC_BIND_ADDRESS, "127.0.0.1");
        kdc = new MiniKdc(kdcSettings, directory.toFile());
        kdc.start();
        kdc.createPrincipal(keytab.toFile(), "hdfs/localhost", "HTTP/localhost");
        properties = Map.of("java.security.krb5.conf", kdc.getKrb5conf().getPath());

        Map<String, String> site = Map.of(
                "hadoop.security.authentication", "kerberos",
                "hadoop.rpc.protection", "privacy",
                "dfs.data.transfer.protection", "privacy",
                "dfs.namenode.kerberos.principal", USER);
        Configuration client = new Configuration(false);
        site.forEach(client::set);
        try (OutputStream file = Files.newOutputStream(directory.resolve("core-site.xml"))) {
            client.writeXml(file);
        }
        Map<String, String> server = new HashMap<>(site);
        server.put("dfs.datanode.kerberos.principal", USER);
        server.put("dfs.web.authentication.kerberos.principal", "HTTP/localhost@EXAMPLE.COM");
        server.put("hadoop.http.authentication.kerberos.principal", "HTTP/localhost@EXAMPLE.COM");
        server.put("hadoop.http.authentication.type", "kerberos");
        server.put("hadoop.http.authentication.kerberos.keytab", keytab.toString());
        server.put("dfs.namenode.keytab.file", keytab.toString());
        server.put("dfs.datanode.keytab.file", keytab.toString());
        server.put("dfs.web.authentication.kerberos.keytab", keytab.toString());
        server.put("dfs.block.access.token.enable", "true");
        server.put("ignore.secure.ports.for.testing", "true");
        cluster = HdfsCluster.start(directory, properties, server);
    }

    @AfterAll
    void stop() {
        kdc.stop();
        cluster.close();
    }

    private String run(Map<String, String> environment, String output) throws Exception {
        ProcessBuilder program = Jvms.program(CountingProgram.class, properties, scratch.toString(), output);
        program.environment().keySet().removeIf(name -> name.startsWith("KRB5") || name.startsWith("HADOOP_"));
        program.environment().put("HADOOP_CONF_DIR", scratch.toString());
        program.environment().put("KRB5CCNAME", scratch.resolve("no-cache").toString());
        program.environment().putAll(environment);
        return new String(program.start().getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void logsInWithAKeytab() throws Exception {
        Map<String, String> login = Map.of("KRB5PRINCIPAL", USER, "KRB5KEYTAB", keytab.toString());
        assertThat(run(login, cluster.address() + "/keytab")).contains("/keytab has 100 rows");
        assertThat(run(login, cluster.webAddress() + "/web")).contains("/web has 100 rows");
    }

    @Test
    void logsInWithATicketCache() throws Exception {
        Path cache = scratch.resolve("cache");
        KrbClient kinit = new KrbClient(kdc.getKrb5conf().getParentFile());
        kinit.setAllowUdp(false);
        kinit.init();
        kinit.storeTicket(kinit.requestTgt(USER, keytab.toFile()), cache.toFile());
        assertThat(run(Map.of("KRB5CCNAME", cache.toString()), cluster.address() + "/ticket"))
                .contains("/ticket has 100 rows");
    }

    @Test
    void withoutCredentialsTheMessageSaysHowToLogIn() throws Exception {
        assertThat(run(Map.of(), cluster.address() + "/none"))
                .contains("/none can't be created: Kerberos authentication failed", "run kinit");
    }
}
