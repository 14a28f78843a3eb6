// Tests the Prometheus web UI in a real browser: entering, running and charting an expression by mouse and keyboard,
// following an alert's link, and escaping markup from targets and rules. Saves a screenshot of each page.

#include "oracle/browser.h"
#include "support/real_time.h"

using namespace halab::test;

namespace {

/// This configuration and pagesRules contain HTML in a target label, a group name and an annotation, to test escaping.
/// "@" is replaced with the server's port.
constexpr char pagesConfig[] = R"(
global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s, external_labels: {replica: a}}
rule_files: [rules.yml]
alerting: {alertmanagers: [{static_configs: [{targets: ['127.0.0.1:1']}]}]}
scrape_configs:
- job_name: itself
  metrics_path: /prom/metrics
  static_configs: [{targets: ['127.0.0.1:@']}]
- job_name: missing
  static_configs: [{targets: ['127.0.0.1:1'], labels: {evil: '<img src=x onerror=window.attacked=1>'}}]
)";

constexpr char pagesRules[] = R"(
groups:
- name: <b id=injected>group</b>
  rules:
  - {alert: TargetIsDown, expr: up < 1, annotations: {summary: '<script>window.attacked=1</script>'}}
  - {alert: Never, expr: vector(1) < 0}
  - {record: targets, expr: count(up)}
)";

} // namespace

class WebPagesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        m_port = freePort();
        writeFile(
            m_folder.filePath("prometheus.yml"), QByteArray(pagesConfig).replace('@', QByteArray::number(m_port)));
        writeFile(m_folder.filePath("rules.yml"), pagesRules);
        m_prometheus = std::make_unique<halab::test::Program>(ourProgram(),
            QStringList{"prometheus", "--config.file=prometheus.yml", "--web.listen-address=" + local(m_port),
                "--web.external-url=http://" + local(m_port) + "/prom/"},
            m_folder.path());
        QVERIFY2(eventually([&] { return get("/prom/-/ready").status == 200; }), m_prometheus->why());
        QVERIFY2(eventually([&] { return get("/prom/api/v1/alerts").body.contains("firing"); }, 60'000),
            m_prometheus->why());
        m_browser = std::make_unique<Browser>("http://" + local(m_port) + "/"); // redirects to the expression page
        QVERIFY2(m_browser->isReady(), m_browser->log().constData());
        m_browser->setWindow(1100, 900, false);
    }
    void cleanupTestCase() { m_browser.reset(); }

    void servesPathsOfOldAndNewUi_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("location");
        const auto row = [](const char* path, int status, const char* location = "") {
            QTest::newRow(path) << QByteArray(path) << status << QByteArray(location);
        };
        row("/", 302, "/prom");
        row("/prom", 301, "/prom/");
        row("/prom/", 302, "/prom/graph");
        row("/prom/graph/", 301, "/prom/graph");
        for (const char* path : {"/prom/graph?g0.expr=up&g0.tab=1", "/prom/query", "/prom/alerts", "/prom/rules",
                 "/prom/targets", "/prom/service-discovery", "/prom/alertmanager-discovery", "/prom/status",
                 "/prom/tsdb-status", "/prom/flags", "/prom/config", "/prom/favicon.ico", "/prom/lib/page.js"})
            row(path, 200);
        row("/graph", 404);
        row("/prom/lib/none.js", 404);
    }
    void servesPathsOfOldAndNewUi()
    {
        QFETCH(QByteArray, path);
        QFETCH(int, status);
        QFETCH(QByteArray, location);
        const auto response = get(path);
        QCOMPARE(response.status, status);
        QCOMPARE(response.header("Location"), location);
        if (status != 200)
            return;
        const auto policy = response.header("Content-Security-Policy");
        QVERIFY2(policy.contains("default-src 'none'") && !policy.contains("unsafe"), policy.constData());
    }

    void entersAndRunsExpressionByKeyboard()
    {
        QVERIFY(m_browser->becomes("document.activeElement?.tagName === 'TEXTAREA'"));
        QCOMPARE(m_browser->evaluate("location.pathname").toString(), QString("/prom/graph"));
        m_browser->type("sum by (jo");
        QVERIFY(m_browser->becomes("document.querySelector('.offers b')?.textContent === 'job'"));
        m_browser->press("Tab", 9); // accepts the first suggestion
        m_browser->type(") (u");
        QVERIFY(m_browser->becomes("document.querySelector('.offers b')?.textContent === 'unless'"
                                   " || document.querySelector('.offers b')?.textContent === 'up'"));
        saveScreenshot("prometheus_offers_light");
        m_browser->press("Escape", 27);
        m_browser->type("p)");
        m_browser->press("Enter", 13);
        QVERIFY(m_browser->becomes("document.querySelectorAll('.answer tbody tr').length === 2"));
        const auto resultText = elementText(".answer tbody"); // in any order
        QVERIFY2(resultText.contains("{job=\"itself\"}1") && resultText.contains("{job=\"missing\"}0"),
            qPrintable(resultText));
        QVERIFY(m_browser->evaluate("location.search")
                    .toString()
                    .startsWith("?g0.expr=sum+by+%28job%29+%28up%29&g0.tab=1"));
    }

    /// Switches from the table to the chart, reads a value, changes the range, and returns with the browser's Back
    /// button.
    void operatesChartByMouse()
    {
        QVERIFY(m_browser->click("[role=tab]:last-child"));
        QVERIFY(m_browser->becomes("document.querySelectorAll('.chart .line').length === 2"));
        QVERIFY(m_browser->click(".chart"));
        QVERIFY2(elementText(".reading").contains("{job="), qPrintable(elementText(".reading")));
        QVERIFY(m_browser->click(".legend li:last-child button")); // show only this series
        QVERIFY(m_browser->becomes("document.querySelectorAll('.chart .line').length === 1"));
        QVERIFY(m_browser->click(".legend li:last-child button")); // show all series again
        QVERIFY(m_browser->becomes("document.querySelectorAll('.chart .line').length === 2"));
        const auto range = m_browser->evaluate("document.querySelector('[aria-label=Range]').value").toString();
        QVERIFY(m_browser->click("[aria-label='Longer range']"));
        QVERIFY(m_browser->becomes("document.querySelector('[aria-label=Range]').value !== " + Browser::quoted(range)));
        QVERIFY(m_browser->becomes("!document.querySelector('.output').hasAttribute('aria-busy')"));
        saveScreenshot("prometheus_chart_light");
        m_browser->evaluate("history.back()");
        QVERIFY(m_browser->becomes("document.querySelector('.answer')"));
    }

    void operatesChartByKeyboard()
    {
        m_browser->evaluate("document.querySelector('[role=tab][aria-selected=true]').focus()");
        m_browser->press("ArrowRight", 39);
        QVERIFY(m_browser->becomes("document.querySelector('.chart')"));
        m_browser->evaluate("document.querySelector('.chart').focus()");
        m_browser->press("ArrowLeft", 37);
        QVERIFY(m_browser->becomes("document.querySelector('.reading').textContent.includes('itself')"));
        m_browser->evaluate("performance.clearResourceTimings()"); // the chart keeps its place through three refreshes
        QVERIFY(m_browser->becomes(
            "performance.getEntriesByType('resource').filter(({name}) => name.includes('buildinfo')).length >= 3"));
        m_browser->press("ArrowDown", 40);
        QVERIFY(m_browser->becomes("document.querySelector('.reading').textContent.includes('missing')"));
    }

    void followsResultAfterSlowFirstAnswer_data()
    {
        QTest::addColumn<QString>("tab");
        QTest::newRow("table") << "1";
        QTest::newRow("chart") << "0";
    }
    void followsResultAfterSlowFirstAnswer()
    {
        QFETCH(const QString, tab);
        const auto setLatency = [&](int milliseconds) {
            m_browser->call("Network.enable", {});
            m_browser->call("Network.emulateNetworkConditions",
                {{"offline", false}, {"latency", milliseconds}, {"downloadThroughput", -1}, {"uploadThroughput", -1}});
        };
        m_browser->clickAt(0, 0); // a chart under the pointer stands still
        setLatency(400);
        openPage("graph?g0.expr=vector(time())&g0.range_input=10s&g0.tab=" + tab);
        QVERIFY(m_browser->becomes("document.querySelector('.answer, .chart')"));
        setLatency(0);
        QVERIFY(m_browser->becomes(
            "document.querySelector('.output').textContent !== " + Browser::quoted(elementText(".output"))));
    }

    void showsParseError()
    {
        openPage("graph?g0.expr=sum%28&g0.tab=1");
        QVERIFY(m_browser->becomes("document.querySelector('.panel .fault:not([hidden])')"));
        QVERIFY2(elementText(".panel .fault").contains("parse error"), qPrintable(elementText(".panel .fault")));
    }

    void alertLinkOpensExpression()
    {
        openPage("alerts");
        QVERIFY(m_browser->becomes("document.querySelector('#main .state.firing')"));
        QVERIFY(m_browser->click(".expression a"));
        QVERIFY(m_browser->becomes("document.querySelector('.answer')"));
        QCOMPARE(m_browser->evaluate("document.querySelector('textarea').value").toString(), QString("up < 1"));
        QVERIFY(elementText(".answer").contains("<img src=x"));
    }

    void rendersEachPageWithoutInjection_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* path, const char* shows) { QTest::newRow(path) << path << shows; };
        row("graph?g0.expr=up&g0.tab=0&g0.stacked=1&g0.range_input=10s&g1.expr=up&g1.tab=1", "evil=\"<img src=x");
        row("alerts", "<script>window.attacked=1</script>");
        row("rules", "<b id=injected>group</b>");
        row("targets", "connection refused");
        row("service-discovery", "__metrics_path__=\"/prom/metrics\"");
        row("alertmanager-discovery", "http://127.0.0.1:1/api/v2/alerts");
        row("status", "Prometheus 2.42.0");
        row("tsdb-status", "prometheus_http_request_duration_seconds_bucket");
        row("flags", "--web.external-url");
        row("config", "replica: a");
    }
    void rendersEachPageWithoutInjection()
    {
        QFETCH(QString, path);
        QFETCH(QString, expectedText);
        openPage(path);
        QVERIFY2(m_browser->becomes(
                     "document.querySelector('#main').textContent.includes(" + Browser::quoted(expectedText) + ")"),
            qPrintable(elementText("#main").left(500)));
        QCOMPARE(elementText("#problem"), QString());
        QVERIFY(elementText("#node").endsWith("replica=a"));
        QVERIFY(elementText("#spoken").contains('.'));
        QCOMPARE(
            m_browser->evaluate("document.querySelectorAll('#injected, #main img, #main script').length").toInt(), 0);
        QVERIFY(!m_browser->evaluate("'attacked' in window").toBool());
        const auto name = "prometheus_" + path.section('?', 0, 0);
        m_browser->setWindow(1100, 900, true);
        saveScreenshot(name + "_dark");
        m_browser->setWindow(360, 740, false);
        QVERIFY(m_browser->becomes("document.documentElement.scrollWidth <= innerWidth"));
        saveScreenshot(name + "_small");
        m_browser->setWindow(1100, 900, false);
    }

    void browserReportsNoUnexpectedErrors()
    {
        for (const auto& error : m_browser->complaints()) // the 400 response to the invalid expression is expected
            QVERIFY2(error.contains("status of 400"), qPrintable(error));
    }

private:
    HttpAnswer get(const QByteArray& path) const { return halab::test::http(m_port, "GET", path); }
    void openPage(const QString& page)
    {
        // Pages rewrite their URLs, so detect the navigation by a marker that only the old page has.
        m_browser->evaluate(
            "window.isLeft = true, location.href = " + Browser::quoted("http://" + local(m_port) + "/prom/" + page));
        QVERIFY(m_browser->becomes("!('isLeft' in window) && document.readyState === 'complete'"));
    }
    QString elementText(const QString& selector)
    {
        return m_browser->evaluate("document.querySelector(" + Browser::quoted(selector) + ")?.textContent ?? ''")
            .toString();
    }
    void saveScreenshot(const QString& name)
    {
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS", m_folder.path());
        QDir().mkpath(folder);
        writeFile(folder + "/" + name + ".png", m_browser->screenshot());
    }

    QTemporaryDir m_folder;
    int m_port = 0;
    std::unique_ptr<halab::test::Program> m_prometheus;
    std::unique_ptr<Browser> m_browser;
};

HALAB_REAL_TIME_TEST(WebPagesTest, "web_pages")
#include "web_pages_test.moc"
