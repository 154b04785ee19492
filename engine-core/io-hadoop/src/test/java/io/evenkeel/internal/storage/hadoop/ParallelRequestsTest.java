package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.file.TableJob;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests for different partitions of a table overlap, so that the latency of a store does not add up. */
class ParallelRequestsTest {

    private static final String SETTING = "spark.hadoop.fs.gated.impl";
    private static final List<Integer> DAYS = List.of(1, 2, 3);
    private static final TableJob OLD = new TableJob("old", SaveMode.OVERWRITE, DAYS);
    private static final TableJob NEW = new TableJob("new", SaveMode.OVERWRITE, DAYS);

    private static volatile Gate renames = new Gate(0);
    private static volatile Gate deletes = new Gate(0);
    private static volatile Gate listings = new Gate(0);

    private String table;

    /** Holds the requests for partitions until a number of them have arrived. */
    private static final class Gate {
        private final CountDownLatch missing;
        private volatile boolean hasTimedOut;

        Gate(int requests) {
            missing = new CountDownLatch(requests);
        }

        void pass(Path path) throws IOException {
            if (path.toString().contains("/dt=") && !hasTimedOut) {
                missing.countDown();
                try {
                    if (!missing.await(30, TimeUnit.SECONDS)) {
                        hasTimedOut = true;
                    }
                } catch (InterruptedException e) {
                    throw new InterruptedIOException();
                }
            }
        }

        boolean sawAllAtOnce() {
            return missing.getCount() == 0 && !hasTimedOut;
        }
    }

    /** Paths {@code gated:/…} on the local disk. */
    public static final class GatedDisk extends RawLocalFileSystem {

        @Override
        public URI getUri() {
            return URI.create("gated:///");
        }

        @Override
        public boolean rename(Path from, Path to) throws IOException {
            renames.pass(to);
            return super.rename(from, to);
        }

        @Override
        public boolean delete(Path path, boolean recursive) throws IOException {
            deletes.pass(path);
            return super.delete(path, recursive);
        }

        @Override
        public FileStatus[] listStatus(Path directory) throws IOException {
            listings.pass(directory);
            return super.listStatus(directory);
        }
    }

    @BeforeEach
    void createTable(@TempDir java.nio.file.Path directory) throws Exception {
        System.setProperty(SETTING, GatedDisk.class.getName());
        table = "gated://" + directory + "/table";
        OLD.write(table).commit();
    }

    @AfterEach
    void openGates() {
        renames = new Gate(0);
        deletes = new Gate(0);
        listings = new Gate(0);
        System.clearProperty(SETTING);
    }

    @Test
    void aCommitDeletesAndRenamesInParallel() throws Exception {
        TableJob.Written written = NEW.write(table);
        renames = new Gate(DAYS.size());
        deletes = new Gate(DAYS.size());

        written.commit();

        assertThat(deletes.sawAllAtOnce()).as("deletes").isTrue();
        assertThat(renames.sawAllAtOnce()).as("renames").isTrue();
        assertThat(TableJob.read(table)).isEqualTo(NEW.rows());
    }

    @Test
    void partitionsAreListedInParallel() {
        listings = new Gate(DAYS.size());

        assertThat(TableJob.read(table)).isEqualTo(OLD.rows());
        assertThat(listings.sawAllAtOnce()).isTrue();
    }
}
