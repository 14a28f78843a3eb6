// From a body to the head: what one scrape does with the lines of a page, and what it remembers for the next.

#include "host/world.h"
#include "prometheus/scrape/ingestion.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;
using namespace std::chrono_literals;
using exposition::Format;

namespace {

/// One target's ingestion over a head of its own.
struct Scraper {
    std::unique_ptr<World> world = makeSimulatedWorld({});
    Host& host = world->addHost({.name = "p", .publishedPorts = {}, .mountedFiles = {}});
    Options options{defaultRelease()};
    tsdb::Head head;
    promql::Engine engine{promql::EngineOptions{.semantics = promql::Semantics::v2_42}};
    exposition::Registry registry;
    http::Client client{host};
    ScrapeCauses causes;
    Services services{host, options, head, engine, registry, client, causes};
    ScrapeMetrics metrics{registry, defaultRelease()};
    ScrapeConfig config;
    std::unique_ptr<Ingestion> ingestion;
    std::int64_t t = unixMilliseconds(host.clock().now());

    explicit Scraper(const std::function<void(ScrapeConfig&)>& change = [](ScrapeConfig&) {})
    {
        config.jobName = "j";
        config.honorLabels = true; // the target adds nothing that a series does not have already
        config.scrapeInterval = config.scrapeTimeout = 10s;
        change(config);
        const auto built = buildTarget(config, {}, "i:80", defaultRelease());
        ingestion = std::make_unique<Ingestion>(services, metrics, std::make_shared<ScrapeConfig>(config), built->target,
            std::make_shared<ScrapeCache>());
    }

    IngestCounts counts;
    /// As the loop does it; the error's text, empty if there is none.
    std::string scrape(const std::string& body, Format format = Format::Text)
    {
        t += 10'000;
        counts = {};
        tsdb::Appender appender = head.appender();
        const Status status = ingestion->append(appender, body, format, t, counts);
        if (!status) {
            appender.rollback();
            (void)ingestion->appendNothing(appender, t);
        }
        (void)appender.commit();
        return status ? "" : status.error().message;
    }

    /// The values of a metric from the first scrape on, oldest first; a staleness marker is "stale".
    QString values(const std::string& name) const
    {
        QStringList all;
        const auto selection = head.select({*model::Matcher::make(model::Matcher::Type::Equal, model::metricNameLabel, name)},
            0, t + 3'600'000);
        for (std::size_t i = 0; i < selection.size(); ++i) {
            std::vector<model::Sample> samples;
            selection.read(i, samples);
            for (const auto& sample : samples)
                all << (model::isStaleNaN(sample.v) ? QString("stale") : QString::number(sample.v));
        }
        return all.join(' ');
    }
};

} // namespace

class IngestionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void seriesThatAreGoneEnd()
    {
        Scraper scraper;
        QCOMPARE(scraper.scrape("a 1\nb 2\n"), "");
        QCOMPARE(scraper.counts.seriesAdded, 2U);
        QCOMPARE(scraper.scrape("a 3\n"), "");
        QCOMPARE(scraper.counts.seriesAdded, 0U);
        QCOMPARE(scraper.scrape("b 4\na 5\n"), "");
        QCOMPARE(scraper.values("a"), "1 3 5");
        QCOMPARE(scraper.values("b"), "2 stale 4");
    }

    /// A body with a fault is not taken at all. Series that it does not have end; those that stood before the fault do
    /// not, although their values were not taken: the original had noted them as seen by then.
    void aFaultTakesAllOfABody()
    {
        Scraper scraper;
        QCOMPARE(scraper.scrape("a 1\nb 2\n"), "");
        QCOMPARE(scraper.scrape("a 7\n&&\n"), "\"INVALID\" is not a valid start token");
        QCOMPARE(scraper.counts.total, 1U);
        QCOMPARE(scraper.values("a"), "1");
        QCOMPARE(scraper.values("b"), "2 stale");
        QCOMPARE(scraper.scrape("c 1\n"), "");
        QCOMPARE(scraper.values("a"), "1 stale");
    }

    void theFirstOfTwoWins()
    {
        Scraper scraper;
        QCOMPARE(scraper.scrape("dup{a=\"1\"} 1\ndup{a=\"1\"} 2\n"), "");
        QCOMPARE(scraper.values("dup"), "1");
        QCOMPARE(scraper.counts.added, 2U);
    }

    /// Who sends timestamps says himself when a series ends.
    void timestampsOfTheTarget()
    {
        Scraper honoured;
        const std::string own = " " + std::to_string(honoured.t - 5000) + "\n";
        QCOMPARE(honoured.scrape("a 1" + own), "");
        QCOMPARE(honoured.head.stats().maxTime, honoured.t - 15'000);
        QCOMPARE(honoured.scrape("c 1\n"), "");
        QCOMPARE(honoured.values("a"), "1");
        Scraper ignored([](ScrapeConfig& config) { config.honorTimestamps = false; });
        QCOMPARE(ignored.scrape("a 1" + own), "");
        QCOMPARE(ignored.head.stats().maxTime, ignored.t);
        QCOMPARE(ignored.scrape("c 1\n"), "");
        QCOMPARE(ignored.values("a"), "1 stale");
    }

    void samplesOutOfBoundsCostThemselvesAlone()
    {
        Scraper scraper;
        QCOMPARE(scraper.scrape("a 1\n"), "");
        QCOMPARE(scraper.scrape("a 2 1000\nb 3 9999999999999999\nc 4\n"), "");
        QCOMPARE(scraper.values("a"), "1 stale");
        QCOMPARE(scraper.values("b"), "");
        QCOMPARE(scraper.values("c"), "4");
        QCOMPARE(scraper.counts.added, 3U);
        QCOMPARE(scraper.counts.seriesAdded, 1U);
    }

    void refusedBodies_data()
    {
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("error");
        QTest::newRow("a label twice") << "a{b=\"1\",b=\"2\"} 1\n" << "label name \"b\" is not unique: invalid sample";
        QTest::newRow("the name twice") << "a{__name__=\"b\"} 1\n" << "label name \"__name__\" is not unique: invalid sample";
        QTest::newRow("two names, one of them wrong") << "a{__name__=\"'\"} 1\n"
                                                      << "invalid metric name or label names: {__name__=\"a\", __name__=\"'\", "
                                                         "instance=\"i:80\", job=\"j\"}";
        QTest::newRow("no name") << "a{__name__=\"\"} 1\n" << "missing metric name (__name__ label)";
        QTest::newRow("blanks before the name")
            << " a 1\n" << "invalid metric name or label names: {__name__=\" a\", instance=\"i:80\", job=\"j\"}";
        QTest::newRow("not UTF-8") << QString::fromLatin1("a{b=\"\\x\"} 1\n").replace("\\x", QString(QChar(0xDC80)))
                                   << "invalid UTF-8 label value";
    }

    void refusedBodies()
    {
        QFETCH(QString, body);
        QFETCH(QString, error);
        auto bytes = body.toStdString();
        if (error.contains("UTF-8"))
            bytes = "a{b=\"\xff\"} 1\n";
        Scraper scraper;
        QCOMPARE(QString::fromStdString(scraper.scrape(bytes)), error);
    }

    /// sample_limit counts what relabelling leaves; the whole body is read nevertheless, so that the report is right.
    void theLimitOfSamples()
    {
        Scraper scraper([](ScrapeConfig& config) { config.sampleLimit = 2; });
        QCOMPARE(scraper.scrape("a 1\nb 2\n"), "");
        QCOMPARE(scraper.scrape("a 1\nb 2\nc 3\nd 4\n"), "sample limit exceeded");
        QCOMPARE(scraper.counts.total, 4U);
        QCOMPARE(scraper.counts.added, 4U);
    }

    /// A label given twice counts twice.
    void theLimitOfLabels()
    {
        Scraper scraper([](ScrapeConfig& config) { config.labelLimit = 4; });
        QCOMPARE(scraper.scrape("a{b=\"1\"} 1\n"), "");
        QCOMPARE(scraper.scrape("a{b=\"1\",b=\"2\"} 1\n"),
            "label_limit exceeded (metric: a, number of labels: 5, limit: 4)");
    }

    /// Pages whose lines change their order, come and go: the guesses at what comes next must never show.
    void guessesNeverShow()
    {
        Scraper scraper;
        std::uint64_t state = 7;
        std::map<int, int> last;
        for (int round = 0; round < 60; ++round) {
            std::string body;
            std::map<int, int> now;
            for (int i = 0; i < 30; ++i) {
                state = state * 6364136223846793005ULL + 1442695040888963407ULL;
                const int which = static_cast<int>((state >> 33) % (round % 2 ? 40 : 12));
                if (!now.emplace(which, round * 100 + i).second)
                    continue;
                body += "m" + std::to_string(which) + "{x=\"y\"} " + std::to_string(round * 100 + i) + "\n";
            }
            QCOMPARE(scraper.scrape(body), "");
            for (int which = 0; which < 40; ++which) {
                const QString values = scraper.values("m" + std::to_string(which));
                const QString wanted = now.contains(which) ? QString::number(now[which]) : last.contains(which) ? "stale" : "";
                if (!wanted.isEmpty())
                    QCOMPARE(values.section(' ', -1), wanted);
            }
            last = now;
        }
    }

    void exemplars()
    {
        const std::string page = "a_total 1 # {trace_id=\"x\"} 0.5\n# EOF\n";
        Scraper off;
        QCOMPARE(off.scrape(page, Format::OpenMetrics), "");
        QCOMPARE(off.head.exemplars().size(), 0U);
        Scraper on;
        on.head.exemplars().setMax(10);
        QCOMPARE(on.scrape(page, Format::OpenMetrics), "");
        QCOMPARE(on.head.exemplars().size(), 1U);
        on.head.exemplars().each([t = on.t](const model::Labels& series, const tsdb::Exemplar& exemplar) {
            QCOMPARE(series.get(model::metricNameLabel), "a_total");
            QCOMPARE(exemplar.labels.get("trace_id"), "x");
            QCOMPARE(exemplar.t, t); // the scrape's time, because it has none of its own
            QVERIFY(!exemplar.hasTimestamp);
        });
        // The same once more is not stored; one that is older than the newest is refused, and the sample stays.
        QCOMPARE(on.scrape("a_total 2 # {trace_id=\"y\"} 1 1.5\n# EOF\n", Format::OpenMetrics), "");
        QCOMPARE(on.head.exemplars().size(), 1U);
        QCOMPARE(on.values("a_total"), "1 2");
    }
};

HALAB_TEST(IngestionTest, "ingestion")
#include "ingestion_test.moc"
