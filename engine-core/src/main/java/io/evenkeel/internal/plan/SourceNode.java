package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Optional;

/** A node that reads rows from an external source. */
public final class SourceNode extends PlanNode {

    private final RowSource<?> source;
    private final List<SourcePosition> positions;
    private final Optional<Schemas> schemas;

    /**
     * The schemas of checkpointed rows, which no longer have a lineage to follow.
     *
     * @param possible empty if any is unknown
     * @param withPlaceholders the same, with a placeholder for the unknown ones
     */
    public record Schemas(List<Schema> possible, List<Schema> withPlaceholders) {}

    public SourceNode(NodeId id, CallSite callSite, RowSource<?> source) {
        this(id, callSite, source, source.position().stream().toList());
    }

    /**
     * Creates a node for materialized intermediate rows.
     *
     * @param positions those of the sources that they were originally read from
     */
    public SourceNode(NodeId id, CallSite callSite, RowSource<?> source, List<SourcePosition> positions) {
        this(id, callSite, source, positions, Optional.empty());
    }

    /** Creates the node of a checkpoint. */
    public SourceNode(
            NodeId id,
            CallSite callSite,
            RowSource<?> source,
            List<SourcePosition> positions,
            Optional<Schemas> schemas) {
        super(
                id,
                callSite,
                List.of(),
                source.partitions(),
                source.isDeterminate() ? Determinism.DETERMINATE : Determinism.INDETERMINATE);
        this.source = source;
        this.positions = List.copyOf(positions);
        this.schemas = schemas;
    }

    /** Returns the source positions that advance when an output of these rows is committed. */
    public List<SourcePosition> positions() {
        return positions;
    }

    /** Returns the schemas of a checkpoint of rows; empty for any other source. */
    public Optional<Schemas> schemas() {
        return schemas;
    }

    public RowSource<?> source() {
        return source;
    }

    @Override
    public String describe() {
        return source.describe();
    }

    @Override
    public <R> R accept(PlanVisitor<R> visitor) {
        return visitor.source(this);
    }
}
