package io.evenkeel.perf.peers;

import java.util.Optional;

/** The everyday jobs in Spark's SQL, which {@link DuckDbEveryday} also runs. Stateless. */
final class EverydayQueries {
    private static final int PAGERANK_ITERATIONS = 5;

    private EverydayQueries() {}

    /** Returns the query of the table {@code kept}, if the job computes one first and keeps it in memory. */
    static Optional<String> kept(String job) {
        return job.equals("pagerank") ? Optional.of("""
            SELECT source, target, degree
            FROM links JOIN (SELECT source, count(*) AS degree FROM links GROUP BY source) USING (source)
            """) : Optional.empty();
    }

    /** Returns the query of a job's result. */
    static String of(String job) {
        return switch (job) {
            case "url-filter" -> """
                SELECT country, count(*) AS events, CAST(sum(millis) AS BIGINT) AS millis
                FROM events WHERE url LIKE '%/checkout/%' GROUP BY country
                """;
            case "top-urls" ->
                "SELECT url, count(*) AS total FROM events GROUP BY url ORDER BY total DESC, url DESC LIMIT 100";
            case "distinct-users" -> "SELECT url, count(DISTINCT visitor) AS total FROM events GROUP BY url";
            case "sessions" -> """
                WITH gaps AS (
                  SELECT visitor, time, millis,
                    unix_micros(time) - lag(unix_micros(time)) OVER (PARTITION BY visitor ORDER BY time) AS gap
                  FROM events),
                numbered AS (
                  SELECT visitor, time, millis, sum(CASE WHEN gap > 1800000000 THEN 1 ELSE 0 END)
                    OVER (PARTITION BY visitor ORDER BY time) AS visit
                  FROM gaps)
                SELECT visitor, min(time) AS started, count(*) AS events, CAST(sum(millis) AS BIGINT) AS millis
                FROM numbered GROUP BY visitor, visit
                """;
            case "funnel" -> """
                WITH viewed AS (
                  SELECT visitor, min(CASE WHEN type = 'view' THEN time END) AS t FROM events GROUP BY visitor),
                carted AS (
                  SELECT visitor, min(time) AS t FROM events JOIN viewed USING (visitor)
                  WHERE type = 'cart' AND time > viewed.t GROUP BY visitor),
                bought AS (
                  SELECT visitor, min(time) AS t FROM events JOIN carted USING (visitor)
                  WHERE type = 'buy' AND time > carted.t GROUP BY visitor)
                SELECT CASE WHEN bought.t IS NOT NULL THEN 3 WHEN carted.t IS NOT NULL THEN 2
                  WHEN viewed.t IS NOT NULL THEN 1 ELSE 0 END AS step, count(*) AS visitors
                FROM viewed LEFT JOIN carted USING (visitor) LEFT JOIN bought USING (visitor) GROUP BY 1
                """;
            case "latest-event" -> """
                SELECT id, visitor, time, type, url, referrer, country, millis
                FROM (SELECT *, row_number() OVER (PARTITION BY visitor ORDER BY time DESC) AS n FROM events)
                WHERE n = 1
                """;
            case "star-join" -> """
                SELECT country, category, CAST(month(day) AS INT) AS month,
                  sum(price * quantity - coalesce(discount, 0)) AS revenue
                FROM sales JOIN products ON product = products.id JOIN customers ON customer = customers.id
                GROUP BY 1, 2, 3
                """;
            case "beans" -> """
                SELECT country || '/' || segment AS market, CAST(sum(quantity) AS BIGINT) AS units, sum(price) AS amount
                FROM sales JOIN customers ON customer = customers.id WHERE quantity > 5 GROUP BY 1
                """;
            case "category-share" -> """
                WITH sold AS (
                  SELECT product, category, units
                  FROM (SELECT product, sum(quantity) AS units FROM sales GROUP BY product)
                  JOIN products ON product = id)
                SELECT product, category, CAST(units AS DOUBLE) / total AS share
                FROM sold JOIN (SELECT category, sum(units) AS total FROM sold GROUP BY category) USING (category)
                """;
            case "inactive-customers" -> """
                SELECT * FROM customers
                WHERE NOT EXISTS (SELECT 1 FROM sales WHERE customer = customers.id AND day >= DATE '2025-12-01')
                """;
            case "upsert" -> """
                WITH latest AS (
                  SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY id ORDER BY updated DESC) AS n FROM changes)
                  WHERE n = 1)
                SELECT coalesce(c.id, a.id) AS id, coalesce(c.name, a.name) AS name,
                  CASE WHEN c.id IS NULL THEN a.email ELSE c.email END AS email,
                  coalesce(c.balance, a.balance) AS balance, coalesce(c.updated, a.updated) AS updated
                FROM accounts a FULL JOIN latest c ON a.id = c.id WHERE c.id IS NULL OR NOT c.deleted
                """;
            case "nested-json" -> """
                SELECT id, time, o.buyer.name AS buyer, o.buyer.country AS country, item.sku AS sku,
                  CAST(item.price * item.quantity AS DECIMAL(18, 2)) AS amount, coupon, to_date(time) AS day
                FROM (SELECT id, time, buyer, coupon, explode(items) AS item FROM orders) o
                """;
            case "clean-csv" ->
                "SELECT id, time, payer, upper(currency) AS currency, amount, note FROM payments WHERE amount IS NOT NULL";
            case "export-csv" -> """
                SELECT sales.id, day, name AS product, quantity, price, discount
                FROM sales JOIN products ON sales.product = products.id WHERE day >= DATE '2025-10-01'
                """;
            case "export-json" -> "SELECT * FROM events WHERE type <> 'view'";
            case "log-parsing" -> """
                SELECT hit.path AS path, CAST(hit.status AS INT) AS status, count(*) AS requests,
                  CAST(sum(CAST(hit.bytes AS BIGINT)) AS BIGINT) AS bytes
                FROM (SELECT parse_hit(value) AS hit FROM logs) WHERE hit.path <> '' GROUP BY 1, 2
                """;
            case "tf-idf" -> """
                WITH terms AS (
                  SELECT document, word, count(*) AS n
                  FROM (SELECT id AS document, explode(split(text, ' ')) AS word FROM documents) GROUP BY 1, 2)
                SELECT document, word, n * ln((SELECT CAST(count(*) AS DOUBLE) FROM documents) / spread) AS weight
                FROM terms JOIN (SELECT word, count(*) AS spread FROM terms GROUP BY word) USING (word)
                """;
            case "pagerank" -> pageRank();
            case "triangles" -> """
                WITH edges AS (
                  SELECT DISTINCT least(source, target) AS a, greatest(source, target) AS b
                  FROM links WHERE source <> target)
                SELECT x.a AS node, count(*) AS triangles
                FROM edges x JOIN edges y ON x.b = y.a JOIN edges z ON z.a = x.a AND z.b = y.b GROUP BY 1
                """;
            case "customer-summary" -> """
                SELECT customer, count(*) AS sales, sum(price) AS spent, min(day) AS earliest, max(day) AS latest
                FROM sales GROUP BY customer
                """;
            case "running-total" -> """
                SELECT id, customer, sum(price) OVER (PARTITION BY customer ORDER BY day, id) AS total
                FROM sales WHERE quantity > 7
                """;
            case "top-products" -> """
                WITH sold AS (
                  SELECT country, product, sum(price * quantity) AS revenue
                  FROM sales JOIN customers ON customer = customers.id GROUP BY 1, 2)
                SELECT * FROM (SELECT *, CAST(rank() OVER (PARTITION BY country ORDER BY revenue DESC) AS BIGINT) AS place FROM sold)
                WHERE place <= 10
                """;
            case "sorted-accounts" -> "SELECT * FROM accounts ORDER BY name, id";
            case "slowest-events" -> "SELECT * FROM events ORDER BY millis DESC, id LIMIT 1000";
            case "hourly-traffic" -> """
                SELECT timestamp_micros(unix_micros(time) - unix_micros(time) % 3600000000) AS started, country, count(*) AS events,
                  count(*) FILTER (WHERE type = 'buy') AS purchases, count(DISTINCT visitor) AS visitors
                FROM events GROUP BY 1, 2
                """;
            case "referrer-hosts" -> """
                SELECT coalesce(split_part(referrer, '/', 3), 'direct') AS host, count(*) AS events,
                  CAST(sum(millis) AS BIGINT) AS millis
                FROM events GROUP BY 1
                """;
            case "pauses" -> """
                SELECT type, count(*) AS events, CAST(sum(CAST(floor(gap / 1000000) AS BIGINT)) AS BIGINT) AS seconds
                FROM (SELECT type, unix_micros(time) - lag(unix_micros(time)) OVER (PARTITION BY visitor ORDER BY time) AS gap
                  FROM events)
                GROUP BY type
                """;
            case "journeys" ->
                "SELECT visitor, min_by(url, time) AS landing, max_by(url, time) AS leaving FROM events GROUP BY visitor";
            case "daily-turnover" -> """
                SELECT to_date(time) AS day, currency, count(*) AS payments, sum(amount) AS amount
                FROM payments GROUP BY 1, 2
                """;
            case "distinct-pairs" -> "SELECT DISTINCT visitor, type FROM events";
            case "enrichment" -> """
                SELECT sales.id, day, price, name
                FROM sales LEFT JOIN customers ON customer = customers.id AND country <> 'DE' WHERE discount IS NOT NULL
                """;
            case "monthly-revenue" ->
                "SELECT substring(CAST(day AS STRING), 1, 7) AS month, sum(price) AS revenue FROM sales GROUP BY 1";
            case "newest-accounts" -> """
                SELECT id, name, email, balance, updated
                FROM (SELECT *, row_number() OVER (PARTITION BY id ORDER BY updated DESC) AS n
                  FROM (SELECT id, name, email, balance, updated FROM changes UNION ALL SELECT * FROM accounts))
                WHERE n = 1
                """;
            case "wide-sales" -> """
                SELECT sales.id, day, CAST(price * quantity - coalesce(discount, 0) AS DECIMAL(18, 2)) AS net, name, country
                FROM sales JOIN customers ON customer = customers.id
                """;
            case "partition-events" -> "SELECT * FROM events";
            case "weekly-spend" -> """
                SELECT id, customer, sum(price) OVER (
                  PARTITION BY customer ORDER BY day RANGE BETWEEN INTERVAL 6 DAYS PRECEDING AND CURRENT ROW) AS spent
                FROM sales WHERE quantity > 7
                """;
            case "account-changes" -> """
                SELECT a.id, c.name, c.balance - a.balance AS amount FROM accounts a JOIN changes c ON a.id = c.id
                WHERE a.name <> c.name OR a.email IS DISTINCT FROM c.email
                """;
            case "market-revenue" -> """
                SELECT item.sku AS sku, o.buyer.country AS country, CAST(sum(item.quantity) AS BIGINT) AS units,
                  CAST(sum(item.price * item.quantity) AS DECIMAL(18, 2)) AS revenue
                FROM (SELECT buyer, explode(items) AS item FROM orders) o GROUP BY 1, 2
                """;
            case "class-keys" -> """
                SELECT customer, CAST(month(day) AS INT) AS month, count(*) AS sales, sum(price) AS spent
                FROM sales WHERE quantity > 7 GROUP BY 1, 2
                """;
            default -> throw new IllegalArgumentException("there is no query for the job " + job);
        };
    }

    private static String pageRank() {
        String ranks = "SELECT DISTINCT source AS node, CAST(1 AS DOUBLE) AS score FROM kept";
        for (int i = 0; i < PAGERANK_ITERATIONS; i++) {
            ranks = "SELECT target AS node, 0.15 + 0.85 * sum(r.score / degree) AS score FROM kept JOIN (" + ranks
                    + ") r ON source = r.node GROUP BY target";
        }
        return ranks;
    }
}
