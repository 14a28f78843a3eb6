// Tests file-based and HTTP service discovery.

#include "discovery_bench.h"
#include "host/vocabulary.h"
#include "prometheus/discovery/target_list.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;
using namespace halab::test;

namespace {

const char oneTargetJson[] = R"([{"targets": ["node-1:9100"], "labels": {"env": "lab"}}])";
const char noTargetsJson[] = "[]";

Discoveries fileSdConfig(std::vector<std::string> patterns, Duration interval = 5min)
{
    Discoveries out;
    out.files.push_back({std::move(patterns), interval});
    return out;
}

Discoveries httpSdConfig(const std::string& url, Duration interval = 60s)
{
    Discoveries out;
    out.http.push_back({url, interval, {}});
    return out;
}

} // namespace

class DiscoveryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void tracksFileChanges()
    {
        DiscoveryBench bench(DiscoveryBench::Files{{"targets/a.json", oneTargetJson}});
        const QString first = R"(node-1:9100 {__meta_filepath="targets/a.json", env="lab"})";
        bench.configureJob(fileSdConfig({"targets/*.json", "targets/*.yml"}));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), QStringList(first));

        // A new file, in YAML this time, is picked up within five seconds.
        QVERIFY(bench.host().disk().replace("targets/b.yml", "- targets: ['node-2:9100', 'node-3:9100']\n"));
        bench.bench.pass(5s);
        QCOMPARE(bench.targets(),
            QStringList({first, R"(node-2:9100 {__meta_filepath="targets/b.yml"})",
                R"(node-3:9100 {__meta_filepath="targets/b.yml"})"}));
        const Event* found = bench.bench.find(kind::targetsFound, "source", "targets/b.yml");
        QVERIFY(found);
        QCOMPARE(found->fieldText("targets"), std::string("node-2:9100, node-3:9100"));
        QCOMPARE(found->fieldText("job"), std::string("node"));

        // A malformed file leaves its previous targets in place.
        QVERIFY(bench.host().disk().replace("targets/a.json", "[{"));
        bench.bench.pass(5s);
        QCOMPARE(bench.targets().size(), 3);
        QVERIFY(bench.bench.find(kind::discoveryFailed, "error", "unexpected end of JSON input"));
        QVERIFY(bench.metrics.write().contains("prometheus_sd_file_read_errors_total 1\n"));

        // Emptying or removing a file removes its targets.
        QVERIFY(bench.host().disk().replace("targets/a.json", noTargetsJson));
        QVERIFY(bench.host().disk().remove("targets/b.yml"));
        bench.bench.pass(5s);
        QCOMPARE(bench.targets(), QStringList());
        QVERIFY(bench.bench.find(kind::targetsGone, "source", "targets/b.yml"));
    }

    void publishesOnlyOnChange()
    {
        DiscoveryBench bench(DiscoveryBench::Files{{"targets/a.json", oneTargetJson}});
        bench.configureJob(fileSdConfig({"targets/*.json"}, 5s));
        bench.bench.pass(60s);
        QCOMPARE(bench.publishedUpdates.size(), std::size_t(1));
    }

    void parsesJsonTargetLists_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("error"); ///< The expected parse error. Empty if the target list is valid.
        // The messages are those of Prometheus 2.42.
        QTest::newRow("keys in any case") << QByteArray(R"([{"Targets": ["a"], "LABELS": {"b": null}}])") << "";
        QTest::newRow("nothing") << QByteArray("null") << "";
        QTest::newRow("number") << QByteArray(R"([{"targets": [1]}])")
                                << "json: cannot unmarshal number into Go struct field .targets of type string";
        QTest::newRow("text for a list")
            << QByteArray(R"([{"targets": "x"}])")
            << "json: cannot unmarshal string into Go struct field .targets of type []string";
        QTest::newRow("unknown key") << QByteArray(R"([{"targets": ["x"], "foo": 1}])")
                                     << "json: unknown field \"foo\"";
        QTest::newRow("null") << QByteArray("[null]") << "nil target group item found";
        QTest::newRow("label name") << QByteArray(R"([{"targets": ["x"], "labels": {"a-b": "1"}}])")
                                    << "\"a-b\" is not a valid label name";
        QTest::newRow("label value")
            << QByteArray(R"([{"targets": ["x"], "labels": {"a": 1}}])")
            << "json: cannot unmarshal number into Go struct field .labels of type model.LabelValue";
        QTest::newRow("no list") << QByteArray(R"({"targets": ["x"]})")
                                 << "json: cannot unmarshal object into Go value of type []*targetgroup.Group";
        QTest::newRow("cut") << QByteArray("[1, ") << "unexpected end of JSON input";
        QTest::newRow("empty") << QByteArray("") << "unexpected end of JSON input";
    }
    void parsesJsonTargetLists()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, error);
        const auto parsed = readJsonTargets(text.toStdString(), false);
        QCOMPARE(parsed ? QString() : QString::fromStdString(parsed.error().message), error);
    }

    void parsesYamlTargetLists()
    {
        const auto parsed = readYamlTargets("- targets: [a, b]\n  labels: {zone: x}\n", "t.yml", false);
        QVERIFY(parsed);
        QCOMPARE(parsed->size(), std::size_t(1));
        QCOMPARE(parsed->front().targets, (std::vector<std::string>{"a", "b"}));
        QVERIFY(readYamlTargets("", "t.yml", false));
        QVERIFY(!readYamlTargets("- targets: [a]\n  labels: {a-b: c}\n", "t.yml", false));
        // UTF-8 label names, as in 3.0 and later
        QVERIFY(readYamlTargets("- targets: [a]\n  labels: {a-b: c}\n", "t.yml", true));
        const auto invalid = readYamlTargets("- targets: [x]\n  foo: 1\n", "t.yml", false);
        QVERIFY(!invalid);
        QVERIFY(invalid.error().message.starts_with(
            "yaml: unmarshal errors:\n  line 2: field foo not found in type struct"));
    }

    void eventsOmitPasswordOfUrl()
    {
        DiscoveryBench bench;
        Page& page = bench.bench.page("inventory", 80, oneTargetJson);
        page.contentType = "application/json";
        bench.configureJob(httpSdConfig("http://me:secret@inventory/list", 10s));
        bench.bench.pass(6s);
        page.status = 500;
        bench.bench.pass(10s);
        for (const char* eventKind : {kind::targetsFound, kind::discoveryFailed})
            QVERIFY(bench.bench.find(eventKind, "source", "http://me:xxxxx@inventory/list"));
    }

    void pollsHttpEndpoint()
    {
        DiscoveryBench bench;
        Page& page = bench.bench.page("inventory", 80, oneTargetJson);
        page.contentType = "application/json; charset=utf-8";
        bench.configureJob(httpSdConfig("http://inventory/list?dc=1", 10s));
        bench.bench.pass(6s);
        const QStringList expected{
            QString("node-1:9100 {__meta_url=\"%1\", env=\"lab\"}").arg("http://inventory/list?dc=1")};
        QCOMPARE(bench.targets(), expected);
        QCOMPARE(page.requests.size(), std::size_t(1));
        QCOMPARE(page.requests[0].headers.value("X-Prometheus-Refresh-Interval-Seconds"), std::string("10"));
        QCOMPARE(page.requests[0].headers.value("Accept"), std::string("application/json"));

        // After any failure, the last valid response stays in effect.
        page.body = noTargetsJson;
        page.status = 500;
        bench.bench.pass(10s);
        QVERIFY(
            bench.bench.find(kind::discoveryFailed, "error", "server returned HTTP status 500 Internal Server Error"));
        page.status = 200;
        page.contentType = "text/html";
        bench.bench.pass(10s);
        QVERIFY(bench.bench.find(kind::discoveryFailed, "error", "unsupported content type \"text/html\""));
        QCOMPARE(bench.targets(), expected);
        QVERIFY(bench.metrics.write().contains("prometheus_sd_http_failures_total 2\n"));

        page.contentType = "application/json";
        bench.bench.pass(15s);
        QCOMPARE(bench.targets(), QStringList());
    }

    /// Two jobs with the same source send one request, and a reload retains the targets of unchanged sources.
    void sharesSourcesAcrossJobsAndReloads()
    {
        DiscoveryBench bench;
        Page& page = bench.bench.page("inventory", 80, oneTargetJson);
        page.contentType = "application/json";
        const Discoveries shared = httpSdConfig("http://inventory/");
        const std::map<std::string, WantedTargets> jobs{{"a", {{}, shared}}, {"b", {{{{"static:1"}, {}}}, shared}}};
        bench.manager->apply(jobs);
        bench.bench.pass(6s);
        QCOMPARE(page.requests.size(), std::size_t(1));
        QCOMPARE(bench.targets("a").size(), 1);
        QCOMPARE(bench.targets("b").size(), 2);

        page.status = 500;
        bench.configureJob(shared);
        bench.bench.pass(6s);
        QCOMPARE(page.requests.size(), std::size_t(1));
        QCOMPARE(bench.targets("node").size(), 1);
        bench.configureJob({});
        bench.bench.pass(6s);
        QCOMPARE(bench.targets("node").size(), 0);
    }
};

HALAB_TEST(DiscoveryTest, "discovery")
#include "discovery_test.moc"
