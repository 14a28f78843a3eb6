// Tests PromQL edge cases in which releases differ: samples exactly at a window or lookback boundary, a single sample
// in a window, counters near zero, rounding loss, quoted names, and durations as numbers. Given the same data and
// queries, real Prometheus and ours must return the same values, order, warnings and errors.
//
// HALAB_LIKE=2.53 or 3.5 selects the release. HALAB_CASES (default 276) sets the number of random expressions and
// HALAB_SEED their seed.

#include "oracle/config_random.h"
#include "oracle/processes.h"
#include "oracle/promql/answers.h"
#include "oracle/promql/edge_expressions.h"
#include "support/registry.h"
#include "support/written_series.h"

#include <QDateTime>

#include <limits>

using namespace halab::test;

namespace {

constexpr int historyMinutes = 30;
constexpr double edgesInfinity = std::numeric_limits<double>::infinity();

} // namespace

class PromqlEdgesTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    int m_ourPort = 0, m_realPort = 0;
    std::unique_ptr<Program> m_ours, m_real;
    /// Timestamp of the newest samples, in Unix seconds.
    const std::int64_t m_now = QDateTime::currentSecsSinceEpoch() / 60 * 60;
    std::vector<WrittenSeries> m_series;

    /// Adds a series with one sample per minute. Minutes are numbered from `firstMinute` to historyMinutes, which
    /// corresponds to m_now. `value` returns the sample value for a minute number.
    void addSeries(std::vector<std::pair<std::string, std::string>> labels, const std::function<double(int)>& value,
        int firstMinute = 0)
    {
        WrittenSeries series{std::move(labels), {}};
        for (int i = firstMinute; i <= historyMinutes; ++i)
            series.samples.emplace_back((m_now - 60 * (historyMinutes - i)) * 1000, value(i));
        m_series.push_back(std::move(series));
    }

    void makeData()
    {
        constexpr int newest = historyMinutes;
        const auto constant = [](double v) { return [v](int) { return v; }; };
        addSeries({{"__name__", "m"}, {"a", "1"}}, [](int i) { return i; });
        addSeries({{"__name__", "m"}, {"a", "2"}}, [](int i) { return 2 * i; });
        for (const auto& [n, v] : {std::pair{"0", 0.1}, {"1", 0.2}, {"2", 0.3}, {"10", 0.4}})
            addSeries({{"__name__", "g"}, {"n", n}}, constant(v));
        addSeries(
            {{"__name__", "v"}}, [](int i) { return i == newest ? 18 : 8; }, newest - 1);
        addSeries({{"__name__", "nl"}, {"v", "a\nb"}}, constant(1), newest);
        for (const auto& [i, v] : {std::pair{"a", 1e100}, {"b", 1.0}, {"c", -1e100}})
            addSeries({{"__name__", "x"}, {"i", i}}, constant(v), newest);
        for (const auto& [k, v] : {std::pair{"inf", edgesInfinity}, {"n", 5.0}})
            addSeries({{"__name__", "one"}, {"k", k}}, constant(v), newest);
        for (const auto& [le, v] : {std::pair{"0.1", 2}, {"0.5", 5}, {"1", 4}, {"2.5", 8}, {"+Inf", 10}})
            addSeries({{"__name__", "h_bucket"}, {"job", "j"}, {"le", le}}, [v = v](int i) { return v * i; });
        addSeries({{"__name__", "k"}}, [](int i) { return i % 4 + 1; });
        addSeries({{"__name__", "c_total"}, {"i", "1"}}, [](int i) { return i * 7 % 40; });
    }

    /// Runs `expression` as instant and range queries on both servers. Logs each mismatch and returns their count.
    int countMismatches(const std::string& expression)
    {
        HttpConnection real(m_realPort), ours(m_ourPort);
        const auto at = [&](std::int64_t seconds) { return std::to_string(m_now + seconds); };
        int mismatches = 0;
        for (const auto& query :
            {Question{expression, false, at(0), {}, {}, {}}, Question{expression, false, at(299) + ".999", {}, {}, {}},
                Question{expression, false, at(300), {}, {}, {}},
                Question{expression, true, {}, at(-600), at(360), "120"}}) {
            const auto runQuery = [&](HttpConnection& program) { return program.postForm(query.path(), query.form()); };
            const auto expected = runQuery(real);
            const auto actual = runQuery(ours);
            if (compareAnswers(expected, actual, [&] { return runQuery(real); }) != Verdict::Different)
                continue;
            ++mismatches;
            qWarning("%s\n  real %d %s\n  ours %d %s", query.text().c_str(), expected.status,
                expected.body.substr(0, 600).c_str(), actual.status, actual.body.substr(0, 600).c_str());
        }
        return mismatches;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        makeData();
        m_ourPort = freePort();
        m_realPort = freePort();
        writeFile(m_folder.filePath("empty.yml"), "");
        const auto arguments = [&](int port, const char* data) {
            return QStringList{"--config.file=empty.yml", "--web.listen-address=" + local(port),
                "--web.enable-remote-write-receiver", QString("--storage.tsdb.path=") + data};
        };
        m_ours = std::make_unique<Program>(
            ourProgram(), QStringList{"prometheus"} + arguments(m_ourPort, "ours"), m_folder.path());
        m_real = std::make_unique<Program>(
            findInstalledProgram("prometheus"), arguments(m_realPort, "real"), m_folder.path());
        QVERIFY2(m_ours->isReady(m_ourPort), m_ours->why());
        QVERIFY2(m_real->isReady(m_realPort), m_real->why());
        for (const int port : {m_realPort, m_ourPort}) {
            const auto response = HttpConnection(port).ask(
                "POST", "/api/v1/write", remoteWriteHeaders, snappyCompressed(writeRequest(m_series)));
            QVERIFY2(response.status == 204, response.body.c_str());
        }
    }

    void knownEdgeCasesMatchUpstream_data()
    {
        QTest::addColumn<QString>("expression");
        for (const auto& expression : knownEdgeCaseExpressions())
            QTest::newRow(expression.empty() ? "nothing" : expression.c_str()) << QString::fromStdString(expression);
    }
    void knownEdgeCasesMatchUpstream()
    {
        QFETCH(QString, expression);
        QCOMPARE(countMismatches(expression.toStdString()), 0);
    }

    void randomEdgeCasesMatchUpstream()
    {
        const auto seed = RandomConfig::seed();
        constexpr int defaultCases = 276;
        const int cases = RandomConfig::cases(defaultCases);
        qInfo("HALAB_SEED=%u HALAB_CASES=%d", seed, cases);
        EdgeExpressionGenerator random(seed, m_now);
        int mismatches = 0;
        for (int i = 0; i < cases; ++i)
            mismatches += countMismatches(random.generate());
        QCOMPARE(mismatches, 0);
    }

    void cleanupTestCase()
    {
        if (m_ours)
            QVERIFY(m_ours->stop());
    }
};

HALAB_TEST(PromqlEdgesTest, "promql_edges")
#include "promql_edges_test.moc"
