#include "exposition/negotiation.h"
#include "exposition/page_writer.h"
#include "exposition/registry.h"
#include "support/registry.h"

using namespace halab;
using exposition::Format;

/// Pages in OpenMetrics, as prometheus/common's expfmt writes them, and who gets one.
class OpenMetricsPageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPage()
    {
        exposition::Registry registry;
        registry.counter("requests_total", "All \"requests\".", {"code"}, {"200"}).add(3);
        registry.counter("odd", "Without the suffix.").add(1);
        registry.gauge("temperature", "Now.").set(1e21);
        registry.histogram("wait_seconds", "Waits.", {0.5, 1}).observe(0.7);
        QCOMPARE(QString::fromStdString(registry.write(Format::OpenMetrics)), QString(R"(# HELP odd Without the suffix.
# TYPE odd counter
odd_total 1.0
# HELP requests All \"requests\".
# TYPE requests counter
requests_total{code="200"} 3.0
# HELP temperature Now.
# TYPE temperature gauge
temperature 1e+21
# HELP wait_seconds Waits.
# TYPE wait_seconds histogram
wait_seconds_bucket{le="0.5"} 0
wait_seconds_bucket{le="1.0"} 1
wait_seconds_bucket{le="+Inf"} 1
wait_seconds_sum 0.7
wait_seconds_count 1
# EOF
)"));
    }

    void timestamps()
    {
        exposition::PageWriter text, open(Format::OpenMetrics);
        text.sample("a", {{"b", "c\n\"\\"}}, 1, 1500);
        open.sample("a", {{"b", "c\n\"\\"}}, 1, 1500);
        QCOMPARE(text.take(), "a{b=\"c\\n\\\"\\\\\"} 1 1500\n");
        QCOMPARE(open.take(), "a{b=\"c\\n\\\"\\\\\"} 1.0 1.5\n# EOF\n");
    }

    void negotiation_data()
    {
        QTest::addColumn<QString>("accept");
        QTest::addColumn<QString>("contentType");
        const QString text = "text/plain; version=0.0.4; charset=utf-8";
        const QString one = "application/openmetrics-text; version=1.0.0; charset=utf-8";
        const QString old = "application/openmetrics-text; version=0.0.1; charset=utf-8";
        QTest::newRow("a browser") << "text/html,*/*;q=0.8" << text;
        QTest::newRow("nothing") << "" << text;
        QTest::newRow("Prometheus") << "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,"
                                       "text/plain;version=0.0.4;q=0.5,*/*;q=0.1"
                                    << one;
        QTest::newRow("without a version") << "application/openmetrics-text" << old;
        QTest::newRow("a version that nobody writes") << "application/openmetrics-text;version=2.0.0" << text;
        QTest::newRow("text preferred") << "application/openmetrics-text;version=1.0.0;q=0.5,text/plain" << text;
        QTest::newRow("text of another version") << "application/openmetrics-text; version=1.0.0; q=0.5, text/plain; version=0.0.3" << one;
    }

    void negotiation()
    {
        QFETCH(QString, accept);
        QFETCH(QString, contentType);
        QCOMPARE(QString::fromStdString(std::string(exposition::negotiate(accept.toStdString()).contentType)), contentType);
    }
};

HALAB_TEST(OpenMetricsPageTest, "openmetrics_page")
#include "openmetrics_page_test.moc"
