package io.evenkeel.internal.parquet;

import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.PrimitiveConverter;

/**
 * Keeps the values of deleted rows from the converters, which might reject them. The library cannot skip a row.
 * Confined to one thread.
 */
final class DeletedRowGate {

    private boolean isOpen = true;

    /** Sets whether the values of the next row are converted. */
    void setOpen(boolean open) {
        isOpen = open;
    }

    GroupConverter around(GroupConverter group) {
        return new GroupConverter() {
            @Override
            public Converter getConverter(int column) {
                Converter inner = group.getConverter(column);
                return inner.isPrimitive() ? new Gated(inner.asPrimitiveConverter()) : around(inner.asGroupConverter());
            }

            @Override
            public void start() {
                if (isOpen) {
                    group.start();
                }
            }

            @Override
            public void end() {
                if (isOpen) {
                    group.end();
                }
            }
        };
    }

    private final class Gated extends PrimitiveConverter {
        private final PrimitiveConverter inner;

        Gated(PrimitiveConverter inner) {
            this.inner = inner;
        }

        @Override
        public boolean hasDictionarySupport() {
            return inner.hasDictionarySupport();
        }

        @Override
        public void setDictionary(Dictionary dictionary) {
            inner.setDictionary(dictionary);
        }

        @Override
        public void addValueFromDictionary(int id) {
            if (isOpen) {
                inner.addValueFromDictionary(id);
            }
        }

        @Override
        public void addBinary(Binary value) {
            if (isOpen) {
                inner.addBinary(value);
            }
        }

        @Override
        public void addBoolean(boolean value) {
            if (isOpen) {
                inner.addBoolean(value);
            }
        }

        @Override
        public void addInt(int value) {
            if (isOpen) {
                inner.addInt(value);
            }
        }

        @Override
        public void addLong(long value) {
            if (isOpen) {
                inner.addLong(value);
            }
        }

        @Override
        public void addFloat(float value) {
            if (isOpen) {
                inner.addFloat(value);
            }
        }

        @Override
        public void addDouble(double value) {
            if (isOpen) {
                inner.addDouble(value);
            }
        }
    }
}
