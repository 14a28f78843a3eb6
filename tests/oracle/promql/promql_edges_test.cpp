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

constexpr int edgesMinutes = 30;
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

    /// Adds a series with one sample per minute, from the minute `firstMinute` up to m_now.
    void add(
        std::vector<std::pair<std::string, std::string>> labels, const std::function<double(int)>& value, int first = 0)
    {
        WrittenSeries series{std::move(labels), {}};
        for (int i = first; i <= edgesMinutes; ++i)
            series.samples.emplace_back((m_now - 60 * (edgesMinutes - i)) * 1000, value(i));
        m_series.push_back(std::move(series));
    }

    void makeData()
    {
        constexpr int newest = edgesMinutes;
        const auto always = [](double v) { return [v](int) { return v; }; };
        add({{"__name__", "m"}, {"a", "1"}}, [](int i) { return i; });
        add({{"__name__", "m"}, {"a", "2"}}, [](int i) { return 2 * i; });
        for (const auto& [n, v] : {std::pair{"0", 0.1}, {"1", 0.2}, {"2", 0.3}, {"10", 0.4}})
            add({{"__name__", "g"}, {"n", n}}, always(v));
        add(
            {{"__name__", "v"}}, [](int i) { return i == newest ? 18 : 8; }, newest - 1);
        add({{"__name__", "nl"}, {"v", "a\nb"}}, always(1), newest);
        for (const auto& [i, v] : {std::pair{"a", 1e100}, {"b", 1.0}, {"c", -1e100}})
            add({{"__name__", "x"}, {"i", i}}, always(v), newest);
        for (const auto& [k, v] : {std::pair{"inf", edgesInfinity}, {"n", 5.0}})
            add({{"__name__", "one"}, {"k", k}}, always(v), newest);
        for (const auto& [le, v] : {std::pair{"0.1", 2}, {"0.5", 5}, {"1", 4}, {"2.5", 8}, {"+Inf", 10}})
            add({{"__name__", "h_bucket"}, {"job", "j"}, {"le", le}}, [v = v](int i) { return v * i; });
        add({{"__name__", "k"}}, [](int i) { return i % 4 + 1; });
        add({{"__name__", "c_total"}, {"i", "1"}}, [](int i) { return i * 7 % 40; });
    }

    /// Runs `expression` as instant and range queries on both servers. Logs each mismatch and returns their count.
    int compare(const std::string& expression)
    {
        HttpConnection real(m_realPort), ours(m_ourPort);
        const auto at = [&](std::int64_t seconds) { return std::to_string(m_now + seconds); };
        int different = 0;
        for (const auto& question :
            {Question{expression, false, at(0), {}, {}, {}}, Question{expression, false, at(299) + ".999", {}, {}, {}},
                Question{expression, false, at(300), {}, {}, {}},
                Question{expression, true, {}, at(-600), at(360), "120"}}) {
            const auto ask = [&](HttpConnection& program) {
                return program.postForm(question.path(), question.form());
            };
            const auto theirs = ask(real);
            const auto mine = ask(ours);
            if (compareAnswers(theirs, mine, [&] { return ask(real); }) != Verdict::Different)
                continue;
            ++different;
            qWarning("%s\n  real %d %s\n  ours %d %s", question.text().c_str(), theirs.status,
                theirs.body.substr(0, 600).c_str(), mine.status, mine.body.substr(0, 600).c_str());
        }
        return different;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (installed("prometheus").isEmpty())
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
        m_real = std::make_unique<Program>(installed("prometheus"), arguments(m_realPort, "real"), m_folder.path());
        QVERIFY2(m_ours->isReady(m_ourPort), m_ours->why());
        QVERIFY2(m_real->isReady(m_realPort), m_real->why());
        for (const int port : {m_realPort, m_ourPort}) {
            const auto answer = HttpConnection(port).ask(
                "POST", "/api/v1/write", remoteWriteHeaders, snappyCompressed(writeRequest(m_series)));
            QVERIFY2(answer.status == 204, answer.body.c_str());
        }
    }

    void saysTheSame_data()
    {
        QTest::addColumn<QString>("expression");
        for (const auto& expression : knownEdges())
            QTest::newRow(expression.empty() ? "nothing" : expression.c_str()) << QString::fromStdString(expression);
    }
    void saysTheSame()
    {
        QFETCH(QString, expression);
        QCOMPARE(compare(expression.toStdString()), 0);
    }

    void saysTheSameOnManyEdges()
    {
        const auto seed = RandomConfig::seed();
        constexpr int usualCases = 276;
        const int cases = RandomConfig::cases(usualCases);
        qInfo("HALAB_SEED=%u HALAB_CASES=%d", seed, cases);
        EdgeExpressions random(seed, m_now);
        int different = 0;
        for (int i = 0; i < cases; ++i)
            different += compare(random.make());
        QCOMPARE(different, 0);
    }

    void cleanupTestCase()
    {
        if (m_ours)
            QVERIFY(m_ours->stop());
    }
};

HALAB_TEST(PromqlEdgesTest, "promql_edges")
#include "promql_edges_test.moc"
