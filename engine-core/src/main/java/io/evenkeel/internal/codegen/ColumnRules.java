package io.evenkeel.internal.codegen;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.math.BigDecimal;
import java.util.BitSet;

/**
 * The optimizer rules that apply inside tasks. Immutable.
 *
 * @param vectorizes whether operators receive batches
 * @param prunes whether columns that no function reads are pruned
 * @param eliminatesCalls whether calls of pure functions are skipped or memoised
 * @param bypassesCombining whether rows may bypass a partial aggregation that would hardly shrink them
 * @param poisons whether pruned columns hold conspicuous values, so that tests notice a read of them
 */
public record ColumnRules(
        boolean vectorizes, boolean prunes, boolean eliminatesCalls, boolean bypassesCombining, boolean poisons) {

    public static final ColumnRules DEFAULT = new ColumnRules(true, true, true, true, false);

    static final String POISON_STRING = "<pruned>";

    /** Fits every numeric type. As a boolean, the poison is true. */
    static final byte POISON_NUMBER = 113;

    /** Replaces the columns of a form that are not read with conspicuous ones, for tests. */
    public static void poison(RowForm form, BitSet read, Vector[] columns) {
        poison(form, false, read, columns);
    }

    private static void poison(RowForm form, boolean isInRow, BitSet read, Vector[] columns) {
        if (form instanceof RowForm.Logical
                && (form.valueType().isEnum() || (isInRow && form.valueType() == BigDecimal.class))) {
            // Only 0 is surely an ordinal, and fits the precision and scale of any schema.
            form.columns().stream().filter(at -> !read.get(at)).forEach(at -> columns[at] = new Vector());
        } else if (form instanceof RowForm.Column column && !read.get(column.number())) {
            columns[column.number()] = poison(column.type());
        } else {
            boolean isRow = form instanceof RowForm.Elements row && row.schema() != null;
            form.parts().forEach(part -> poison(part, isInRow || isRow, read, columns));
        }
    }

    private static Vector poison(Class<?> type) {
        Vector column = new Vector();
        if (type == String.class) {
            column.use(Dictionary.flat(null, 1, 0));
            column.fill(column.dictionary().addObject(POISON_STRING));
        } else if (type == boolean.class || type == char.class) {
            column.fill(type == boolean.class ? 1 : POISON_NUMBER);
        } else if (type.isPrimitive()) {
            column.fill(PrimitiveKind.of(type).word(POISON_NUMBER));
        }
        return column;
    }

    public static ColumnRules from(Configuration configuration) {
        OptimizerSettings settings = OptimizerSettings.from(configuration);
        ColumnRules rules = new ColumnRules(
                settings.isEnabled(RuleName.VECTORIZE),
                settings.isEnabled(RuleName.PRUNE_COLUMNS),
                settings.isEnabled(RuleName.ELIMINATE_PURE_CALLS),
                settings.isEnabled(RuleName.BYPASS_COMBINING),
                configuration.get(OptimizerSettings.POISON_PRUNED_COLUMNS));
        return rules.equals(DEFAULT) ? DEFAULT : rules;
    }
}
