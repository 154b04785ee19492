package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A bean that a map fills is analysed like a record of its fields. */
@SuppressWarnings({"NullAway", "NullAway.Init"}) // the fields of a new bean are null
final class NewBeansTest {
    record Sale(String shop, long units, String note) {}

    static class Line {
        private String shop;
        private long units;

        static Line of(Sale sale) {
            Line line = new Line();
            line.setShop(sale.shop());
            return line.withUnits(sale.units());
        }

        String getShop() {
            return shop;
        }

        void setShop(String shop) {
            this.shop = shop;
        }

        Line withUnits(long units) {
            this.units = units;
            return this;
        }

        long getUnits() {
            return units;
        }
    }

    static final class Order {
        Line line;
        String note;
    }

    private static final Struct SALES = Struct.of(RecordShape.of(Sale.class));
    private static final Column SHOP = new Column(0, String.class);
    private static final Column UNITS = new Column(1, long.class);
    private static final Column NOTE = new Column(2, String.class);

    private static Struct bean(Class<?> type, RowForm... fields) {
        return new Struct(RecordShape.of(type), List.of(fields));
    }

    /** Returns null if the function has to be called. */
    private static RowForm layout(SerializableFunction<Sale, ?> function) {
        return new ComponentReads(SALES, ColumnRules.DEFAULT).of(function).part();
    }

    /** Returns the columns that a function needs if its caller reads some parts of its result. */
    private static List<Integer> needed(SerializableFunction<Sale, ?> function, PartsRead ofResult) {
        return new ComponentReads(SALES, ColumnRules.DEFAULT)
                .both(SALES.columns(), FunctionReads.of(function).read(ofResult)).stream()
                        .boxed()
                        .toList();
    }

    @Test
    void beansOfCopiedColumnsAreNotCreated() {
        assertThat(layout(Line::of)).isEqualTo(bean(Line.class, SHOP, UNITS));
        assertThat(layout(sale -> {
                    Order order = new Order();
                    order.line = Line.of(sale);
                    order.note = sale.note();
                    return Pair.of(sale.shop(), order);
                }))
                .isEqualTo(Struct.pair(SHOP, bean(Order.class, bean(Line.class, SHOP, UNITS), NOTE)));
    }

    @Test
    void eachBeanHasTheLastValuesOfItsOwnFields() {
        assertThat(layout(sale -> {
                    Line first = Line.of(sale);
                    Line second = Line.of(sale);
                    Line alias = first;
                    alias.setShop(sale.note());
                    return Pair.of(first, second);
                }))
                .isEqualTo(Struct.pair(bean(Line.class, NOTE, UNITS), bean(Line.class, SHOP, UNITS)));
    }

    @Test
    void theInputsOfUnreadFieldsArePruned() {
        SerializableFunction<Line, ?> units = Line::getUnits;
        SerializableFunction<Line, ?> shop = Line::getShop;

        assertThat(needed(Line::of, FunctionReads.of(units).read(PartsRead.ALL)))
                .containsExactly(1);
        assertThat(needed(Line::of, FunctionReads.of(shop).read(PartsRead.ALL))).containsExactly(0);
        assertThat(needed(Line::of, PartsRead.ALL)).containsExactly(0, 1);
    }

    @Test
    void aFieldHasTheValuesOfAllPathsThatReturn() {
        SerializableFunction<Line, ?> units = Line::getUnits;
        SerializableFunction<Line, ?> shop = Line::getShop;
        SerializableFunction<Sale, ?> eitherBean = sale -> {
            Line first = Line.of(sale);
            Line second = Line.of(sale);
            (System.nanoTime() > 0 ? first : second).setShop(sale.note());
            return first;
        };
        SerializableFunction<Sale, ?> checked = sale -> {
            Line line = Line.of(sale);
            if (System.nanoTime() == 0) {
                line.setShop(sale.note());
                throw new IllegalStateException("no clock");
            }
            return line;
        };

        assertThat(needed(eitherBean, FunctionReads.of(shop).read(PartsRead.ALL)))
                .containsExactly(0, 2);
        assertThat(needed(eitherBean, FunctionReads.of(units).read(PartsRead.ALL)))
                .containsExactly(1);
        assertThat(needed(checked, FunctionReads.of(shop).read(PartsRead.ALL))).containsExactly(0);
        assertThat(FunctionReads.of(checked).mayThrow()).isTrue();
    }

    @Test
    void aGetterOfANestedBeanReadsOnlyItsField() {
        SerializableFunction<Sale, ?> order = sale -> {
            Order made = new Order();
            made.line = Line.of(sale);
            made.note = sale.note();
            return made;
        };
        SerializableFunction<Order, ?> units = made -> made.line.getUnits();
        SerializableFunction<Order, ?> line = made -> made.line;

        assertThat(needed(order, FunctionReads.of(units).read(PartsRead.ALL))).containsExactly(1);
        assertThat(needed(order, FunctionReads.of(line).read(PartsRead.ALL))).containsExactly(0, 1);
    }

    static class Counted {
        String shop;

        Counted() {
            shop = Long.toString(System.nanoTime());
        }
    }

    static final class OfCounted extends Counted {}

    static final class Shadowing extends Line {
        String shop;
    }

    @Test
    void aSuperclassMustBePlainToo() {
        assertThat(RecordShape.isPlainBean(OfCounted.class)).isFalse();
        assertThat(RecordShape.isPlainBean(Shadowing.class)).isFalse();
    }

    @Test
    void aBeanThatIsNotTrackedReadsAllThatIsStoredInIt() {
        List<SerializableFunction<Sale, ?>> functions = List.of(
                sale -> {
                    Line line = Line.of(sale);
                    return Pair.of(line, line);
                },
                sale -> {
                    Line line = Line.of(sale);
                    for (int i = 0; i < sale.units(); i++) {
                        line.setShop("none");
                    }
                    return line;
                },
                sale -> {
                    Line line = Line.of(sale);
                    try {
                        line.setShop(Long.toString(Long.parseLong(sale.note())));
                    } catch (NumberFormatException e) {
                        line.setShop("none");
                    }
                    return line;
                },
                sale -> {
                    Line line = Line.of(sale);
                    Runnable clear = () -> line.setShop("none");
                    clear.run();
                    return line;
                },
                sale -> {
                    Line line = Line.of(sale);
                    Line[] all = {line};
                    all[0].setShop("none");
                    return line;
                },
                sale -> {
                    Line line = Line.of(sale);
                    System.out.println(line);
                    return line;
                },
                sale -> Optional.of(Line.of(sale))
                        .map(line -> line.withUnits(line.getUnits()))
                        .orElseThrow(),
                sale -> {
                    Line line = Line.of(sale);
                    return Pair.of(line, List.of(line));
                });
        for (SerializableFunction<Sale, ?> function : functions) {
            assertThat(layout(function)).isNull();
            assertThat(needed(function, PartsRead.NOTHING))
                    .as("function %d", functions.indexOf(function))
                    .contains(0, 1);
        }
    }
}
