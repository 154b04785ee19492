package io.evenkeel.internal.scheduler.process;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.ExecutorKeys;
import io.evenkeel.internal.event.PlainLogging;
import io.evenkeel.internal.memory.EarlyFullGc;
import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.rpc.RpcEnvironment;
import io.evenkeel.internal.rpc.Secret;
import io.evenkeel.internal.scheduler.job.Providers;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.read.MapOutputFiles;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.EncryptedFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.OpenFilePool;
import io.evenkeel.internal.task.ExecutorLinks;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.ExecutorSize;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.util.concurrent.CountDownLatch;

/**
 * The process of one executor. It reads its startup parameters from its standard input, which the driver keeps open as
 * long as it lives: the end of that input means that the driver has ended.
 */
public final class ExecutorProcess {

    private ExecutorProcess() {}

    /** Runs tasks until the driver ends, or stops it. */
    public static void main(String[] arguments) throws Exception {
        InputStream fromDriver = System.in;
        System.setIn(InputStream.nullInputStream());
        ExecutorStart start = read(fromDriver);
        PlainLogging.useIfNothingIsChosen();
        start.stores().forEach(System::setProperty);
        ExecutorKeys.requireSameHashInEveryJvm();
        ProcessEnd processEnd = new ProcessEnd();
        Thread end = new Thread(() -> endWith(fromDriver, processEnd), "evenkeel-driver-watch");
        end.setDaemon(true);
        end.start();
        run(start, processEnd);
        new CountDownLatch(1).await(); // the other threads are daemons, as the program's may be
    }

    private static ExecutorStart read(InputStream in) throws IOException, ClassNotFoundException {
        // Not closed: the process waits for the end of this stream.
        ObjectInputStream objects = new ObjectInputStream(in);
        return (ExecutorStart) objects.readObject();
    }

    private static void endWith(InputStream driver, ProcessEnd end) {
        try {
            while (driver.read() >= 0) {
                // the driver sends nothing more
            }
        } catch (IOException e) {
            // treated like the end of the stream
        }
        end.come();
    }

    private static void run(ExecutorStart start, ProcessEnd end) throws IOException {
        // Netty's startup messages would initialize logging, which takes longer than everything else here.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        ClassLoader engine = ExecutorProcess.class.getClassLoader();
        ClassLoader loader = start.program() == null ? engine : start.program().loader(engine);
        Thread.currentThread().setContextClassLoader(loader);
        Configuration configuration = Configuration.of(start.settings());
        EarlyFullGc.start(configuration); // ends with the process
        RpcEnvironment environment = new RpcEnvironment(
                new Peer(ExecutorProtocol.EXECUTOR, start.executor()),
                new Secret(start.secret()),
                ExecutorProtocol.protocol(),
                2);
        int port = environment.listen();
        EndpointRef driver = environment.connect(ExecutorProtocol.THE_DRIVER, start.driverPort(), start.endpoint());
        end.tellOfOthers(driver);
        InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
        ExecutorId id = new ExecutorId(start.executor());
        CodecRegistry codecs = new CodecRegistry(loader, CodecSettings.from(configuration));
        BlockFiles files = EncryptedFiles.with(start.fileKey(), new LocalBlockFiles());
        OpenFilePool taskFiles = new OpenFilePool(files);
        BlockExchange exchange = new BlockExchange(environment, driver, port);
        SlotExchange slots = new SlotExchange(environment, driver, (start.executors() - 1) * start.slots());
        ExecutorServices services = ExecutorServices.start(
                id,
                new ExecutorSize(
                        start.executors(),
                        start.slots(),
                        ExecutorSize.single(start.slots()).heap()),
                configuration,
                loader,
                codecs,
                Providers.writers(configuration),
                files,
                taskFiles,
                new ExecutorLinks(
                        new MapOutputFiles(writer -> taskFiles, ShuffleSettings.from(configuration)),
                        exchange,
                        new AskedBroadcasts(driver),
                        attempt -> Boolean.TRUE.equals(
                                ExecutorProtocol.await(driver.ask(new ToDriver.MayCommit(attempt)), Boolean.class)),
                        slots));
        // No other process would clean up: the driver may be gone.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> services.directories().close(), "evenkeel-cleanup"));
        exchange.serve(services.blocks());
        slots.serve(services);
        TaskEndpoint tasks = new TaskEndpoint(services, start.slots(), configuration, driver, end::come);
        environment.register(ExecutorProtocol.TASKS, tasks);
        driver.send(new ToDriver.Ready(port, tasks.memoryBytes()));
    }
}
