package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.PageProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the blocks of {@code docs/cookbook.md} as one program, and checks the result of each task. */
@Tag("integration")
final class CookbookTest {

    /** An expression for each task, and its rows. They are sorted as text unless the line says "in order". */
    private static final String RESULTS = """
        totals = [Total[product=cup, orders=1, units=null, amount=12.50], Total[product=tea, orders=2, units=8, amount=38.00]]
        largeMonths = [Monthly[customer=2, month=6, amount=30.00]]
        summary = [Summary[customers=2, last=2026-06-10, mean=4.0, deviation=2.8284271247461903]]
        tea = [Tea[customer=1, withoutUnits=1, forTea=8.00], Tea[customer=2, withoutUnits=0, forTea=30.00]]
        journeys = [Journey[customer=1, first=tea, last=cup], Journey[customer=2, first=tea, last=tea]]
        tags = [(green, 2), (hot, 1)]
        onePerCountry.map(Customer::country) = [CH, IT]
        report.map(r -> r.country() + r.category() + Arrays.asList(r.orders(), r.buyers(), r.units(), r.sum(), r.last())) = \
        [CHfood[1, 1, 2, 8.00, 2026-05-01], CHhome[1, 1, null, 12.50, 2026-05-04], ITfood[1, 1, 6, 30.00, 2026-06-10]]
        ordersPerCustomer = [(Ann, 2), (Bob, 1), (Eve, 0)]
        inactive.map(Customer::name) = [Eve]
        early.map(Customer::name) = [Ann]
        priced = [(1, 4.00), (2, null), (3, 5.00)]
        promoted = [(1, spring)]
        sorted.map(Order::id) = [2, 3, 1] in order
        largest.map(Order::id) = [3, 2] in order
        best.map(r -> r.order().id()) = [2, 3]
        progress = [Progress[id=1, rank=1, total=8.00], Progress[id=2, rank=2, total=20.50], Progress[id=3, rank=1, total=30.00]]
        trend.map(t -> Arrays.asList(t.order().id(), t.previous(), t.weekly())) = [[1, null, 8.0], [2, 8.00, 10.25], [3, null, 30.0]]
        wide = [{customer=1, cup=12.50, tea=8.00}, {customer=2, cup=null, tea=30.00}]
        narrow = [{customer=1, product=cup, amount=12.50}, {customer=1, product=tea, amount=8.00}, {customer=2, product=tea, amount=30.00}]
        current.map(Change::name) = [Anne, Eve]
        reached = [1, 2, 3]
        hits.map(Hit::millis) = [10, 20, 30, 90]
        funnel = [Funnel[day=2026-05-01, visitors=1, withCart=1], Funnel[day=2026-05-02, visitors=1, withCart=0]]
        hitsPerSession = \
        [((ann, 2026-05-01T10:00:00Z), 2), ((ann, 2026-05-01T12:00:00Z), 1), ((bob, 2026-05-02T09:00:00Z), 1)]
        percentiles = [(/cart, 90), (/tea, 30)]
        sold = [Sold[basket=1, day=2026-05-01, product=cup, units=1], Sold[basket=1, day=2026-05-01, product=tea, units=2]]
        names = [cup, tea]
        unitsSold = [{product=cup, units=1}, {product=tea, units=2}]
        pages = [Pages[visitor=ann, millis=[10, 30, 90], pages=/cart /tea], Pages[visitor=bob, millis=[20], pages=/tea]]
        visits = [Visit[visitor=ann, start=2026-05-01T10:00:00Z, end=2026-05-01T10:10:00Z, hits=2], \
        Visit[visitor=ann, start=2026-05-01T12:00:00Z, end=2026-05-01T12:00:00Z, hits=1], \
        Visit[visitor=bob, start=2026-05-02T09:00:00Z, end=2026-05-02T09:00:00Z, hits=1]]
        stepsTaken = [(ann, 2), (bob, 1)]
        bestTwo = [(1, [2, 1]), (2, [3])]
        usage = [Usage[product=cup, orders=1, prices=0], Usage[product=tea, orders=2, prices=2]]
        ParquetFiles.read(session, "accounts").records(Account.class) = \
        [Account[id=1, name=Anne, country=CH, credit=10.00], Account[id=3, name=Eve, country=CH, credit=10.00]]
        ranks.map(r -> r.node() + ":" + Math.round(r.rank() * 10_000)) = [1:2775, 2:3859, 3:4780, 4:1500]
        weights.map(w -> w.document() + w.term() + Math.round(w.weight() * 1_000)) = [cupgreen0, teagreen0, teahot693]
        triangles = [Wedge[apex=1, one=2, other=3]]
        contacts = [Contact[email=ann@example.com, spend=12.50], Contact[email=bob@example.com, spend=null]]
        """;

    @Test
    void everyTaskGivesItsRows(@TempDir Path directory) throws Exception {
        List<PageProgram> blocks = PageProgram.of("docs/cookbook.md");
        StringBuilder prints = new StringBuilder();
        List<String> expected = new ArrayList<>();
        for (String line : RESULTS.lines().toList()) {
            String[] parts = line.split(" = ");
            String order = line.endsWith(" in order") ? "" : ".sorted()";
            prints.append("System.out.println(%s.collect().stream().map(String::valueOf)%s.toList());\n"
                    .formatted(parts[0], order));
            expected.add(parts[1].replace(" in order", ""));
        }
        assertThat(expected).hasSize(39).hasSize(blocks.size() - 1);
        PageProgram program =
                new PageProgram(blocks.stream().map(PageProgram::text).collect(Collectors.joining()));
        assertThat(program.run(directory, "", "", prints + "session.close();").lines())
                .containsExactlyElementsOf(expected);
    }
}
