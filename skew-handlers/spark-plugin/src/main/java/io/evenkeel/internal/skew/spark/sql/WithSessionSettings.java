package io.evenkeel.internal.skew.spark.sql;

import java.util.HashMap;
import org.apache.spark.Partition;
import org.apache.spark.TaskContext;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.execution.SQLExecution;
import org.apache.spark.sql.internal.SQLConf;
import scala.Tuple2;
import scala.collection.Iterable;
import scala.collection.Iterator;

/**
 * An RDD whose tasks have the settings of the session that planned it. Expressions read some settings in the task, such
 * as the policy for parsing dates. For an action on {@code Dataset.rdd}, Spark provides them only to the final stage,
 * from which a rewrite moves operators into other stages. Immutable.
 */
final class WithSessionSettings extends RDD<InternalRow> {

    private static final long serialVersionUID = 1;

    private final HashMap<String, String> settings = new HashMap<>();

    WithSessionSettings(RDD<InternalRow> rows) {
        super(rows, rows.elementClassTag());
        Iterable<Tuple2<String, String>> all = SQLConf.get().getAllConfs();
        for (Iterator<Tuple2<String, String>> entries = all.iterator(); entries.hasNext(); ) {
            Tuple2<String, String> setting = entries.next();
            if (setting._1().startsWith("spark.sql.")) {
                settings.put(setting._1(), setting._2());
            }
        }
    }

    @Override
    public Partition[] getPartitions() {
        return firstParent(elementClassTag()).partitions();
    }

    @Override
    public Iterator<InternalRow> compute(Partition partition, TaskContext context) {
        // An SQL action passes the settings as local properties itself.
        if (context.getLocalProperty(SQLExecution.EXECUTION_ID_KEY()) == null) {
            settings.forEach(context.getLocalProperties()::putIfAbsent);
        }
        return firstParent(elementClassTag()).iterator(partition, context);
    }
}
