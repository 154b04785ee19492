package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.format.file.JobOutput;
import io.evenkeel.kafka.KeptPosition.Pending;
import io.evenkeel.kafka.PositionTopic.Kept;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;

/**
 * The position at which the next run of a name starts, stored in a topic of the cluster that is read. Confined to the
 * driver's thread.
 */
final class KafkaPosition implements SourcePosition {

    private final String name;
    private final String cluster;
    private final PositionTopic topic;
    private final KeptPosition before;
    private final String run;
    private final List<OffsetRange> ranges;
    private long version;
    private boolean hasMoved;

    /** The directory of a commit whose result is not known yet. */
    private Optional<String> inDoubt = Optional.empty();

    /**
     * Creates the position of a run.
     *
     * @param last its start
     * @param ranges the offsets that it reads
     */
    KafkaPosition(Start last, List<OffsetRange> ranges) {
        this.name = last.name();
        this.cluster = last.cluster();
        this.topic = last.topic();
        this.before = last.position();
        this.version = last.version();
        this.run = last.position()
                .pending()
                .map(Pending::run)
                .orElseGet(() -> UUID.randomUUID().toString());
        this.ranges = List.copyOf(ranges);
        topic.requireFits(before.withPending(run, Optional.empty(), ranges));
    }

    /**
     * The start of a run.
     *
     * @param position if it has a pending run, that run is repeated
     * @param version of the record that has it
     */
    record Start(String name, String cluster, PositionTopic topic, KeptPosition position, long version) {

        /** Returns the start, after resolving the last run's outcome if its program did not record it. */
        static Start of(ClientSettings settings, Admin admin, String name) {
            String cluster = KafkaFailures.get(
                    "asking " + settings.servers(), admin.describeCluster().clusterId());
            PositionTopic topic = PositionTopic.of(settings, name);
            topic.prepare(admin);
            Kept kept = topic.read(admin);
            Optional<Pending> pending = kept.position().pending();
            if (pending.isEmpty() || pending.get().place().isEmpty()) {
                return new Start(name, cluster, topic, kept.position(), kept.offset());
            }
            Pending last = pending.get();
            KeptPosition settled = JobOutput.hasRun(URI.create(last.place().get()), last.run())
                    ? kept.position().behind(last.run(), last.ranges())
                    : kept.position().withoutPending();
            return new Start(name, cluster, topic, settled, topic.replace(kept.offset(), settled));
        }

        Start withoutTopics(Set<String> deleted) {
            return new Start(name, cluster, topic, position.withoutTopics(deleted), version);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String run() {
        return run;
    }

    /** Returns whether a transaction in this cluster can advance it. */
    boolean isIn(String otherCluster) {
        return cluster.equals(otherCluster);
    }

    @Override
    public void commitWith(Optional<String> place) {
        requireUnwritten();
        version = topic.replace(version, before.withPending(run, place, ranges));
        inDoubt = place;
    }

    @Override
    public void moveOn() {
        if (!hasMoved) {
            if (!topic.read().position().run().equals(run)) {
                topic.replace(version, after());
            }
            hasMoved = true;
        }
    }

    private KeptPosition after() {
        return before.behind(run, ranges);
    }

    /** Returns the record that advances it within a transaction. */
    RunMark mark() {
        requireUnwritten();
        return new RunMark(topic, run, version, after().bytes());
    }

    /** Called when that transaction is committed. */
    void moved() {
        hasMoved = true;
    }

    @Override
    public void requireUnwritten() {
        if (!hasMoved && inDoubt.isPresent() && JobOutput.hasRun(URI.create(inDoubt.get()), run)) {
            moveOn();
        }
        inDoubt = Optional.empty();
        if (hasMoved) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the rows read since the last run of '" + name
                            + "' can have only one output, which is already written: another output"
                            + " needs a reader with its own name");
        }
    }
}
