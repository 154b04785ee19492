package io.evenkeel.internal.skew.spark;

import org.slf4j.LoggerFactory;
import scala.Product2;
import scala.collection.AbstractIterator;
import scala.collection.Iterator;

/** Samples a task's records and passes them unchanged to Spark's shuffle writer. Confined to one thread. */
final class WatchedRecords<K, V> extends AbstractIterator<Product2<K, V>> {

    private static final long NEVER = Long.MAX_VALUE;

    private final Iterator<Product2<K, V>> records;
    private final KeyCounter counter;
    private long planned = 1;

    /** The number of records until the next sample. */
    private long left = 1;

    private boolean isOff;

    WatchedRecords(Iterator<Product2<K, V>> records, KeyCounter counter) {
        this.records = records;
        this.counter = counter;
    }

    @Override
    public boolean hasNext() {
        return records.hasNext();
    }

    @Override
    public Product2<K, V> next() {
        Product2<K, V> record = records.next();
        if (--left == 0) {
            look(record);
        }
        return record;
    }

    private void look(Product2<K, V> record) {
        try {
            left = counter.look(record);
            planned += left;
        } catch (Throwable e) {
            isOff = true;
            left = NEVER;
            LoggerFactory.getLogger(WatchedRecords.class)
                    .info("The keys of this task are not sampled: {}", Surprise.of(e));
        }
    }

    /** Returns whether sampling ran to the end without a failure. */
    boolean isWhole() {
        return !isOff;
    }

    /** Returns the number of records consumed. */
    long count() {
        return planned - left;
    }
}
