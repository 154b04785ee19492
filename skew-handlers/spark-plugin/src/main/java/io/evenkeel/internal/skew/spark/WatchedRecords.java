package io.evenkeel.internal.skew.spark;

import org.slf4j.LoggerFactory;
import scala.Product2;
import scala.collection.AbstractIterator;
import scala.collection.Iterator;

/** The records of a task on their way to Spark's own writer, which gets each as it is. Confined to one thread. */
final class WatchedRecords<K, V> extends AbstractIterator<Product2<K, V>> {

    private static final long NEVER = Long.MAX_VALUE;

    private final Iterator<Product2<K, V>> records;
    private final KeyCounter counter;
    private long planned = 1;

    /** How many records later one is looked at. */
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

    /** Whether keys could be read to the end. */
    boolean isWhole() {
        return !isOff;
    }

    /** How many records went by. */
    long count() {
        return planned - left;
    }
}
