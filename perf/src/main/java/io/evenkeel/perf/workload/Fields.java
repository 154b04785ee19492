package io.evenkeel.perf.workload;

import java.time.LocalDate;

/** The fields of a row, indexed from 0, for programs that build their records themselves. */
public interface Fields {

    String text(int field);

    int whole(int field);

    double number(int field);

    LocalDate date(int field);

    /** Returns fields that are parsed from strings. */
    static Fields ofTexts(String[] texts) {
        return new Fields() {
            @Override
            public String text(int field) {
                return texts[field];
            }

            @Override
            public int whole(int field) {
                return Integer.parseInt(texts[field]);
            }

            @Override
            public double number(int field) {
                return Double.parseDouble(texts[field]);
            }

            @Override
            public LocalDate date(int field) {
                return LocalDate.parse(texts[field]);
            }
        };
    }
}
