// What a real Prometheus and ours tell others of their series: /federate, metadata and statistics of the storage. Both
// scrape one target and get the same samples by remote write.

#include "oracle/exposition/body_server.h"
#include "oracle/prometheus_pair.h"
#include "support/real_time.h"

using namespace halab::test;

namespace {

constexpr char federated[] = R"(
global:
  scrape_interval: 1s
  external_labels: {replica: a, env: prod, instance_group: "x\"y"}
scrape_configs:
- job_name: page
  params: {who: ['{who}']}
  static_configs:
  - targets: ['TARGET']
    labels: {__metrics_path__: /0}
- job_name: openmetrics
  honor_labels: true
  params: {who: ['{who}']}
  static_configs:
  - targets: ['TARGET']
    labels: {__metrics_path__: /1, env: lab}
)";

/// Every sample has a time of its own, so that both keep the same one.
std::vector<ExpositionBody> federatedBodies(qint64 now)
{
    const std::string t = " " + std::to_string(now) + "\n", seconds = " " + std::to_string(now / 1000) + ".5";
    return {{"text/plain; version=0.0.4",
                "# HELP requests_total Requests, \\\\ and\\n more <&>.\n# TYPE requests_total counter\nrequests_total{code=\"200\"} 1027" + t
                    + "requests_total{code=\"500\",replica=\"own\"} 3" + t
                    + "# TYPE latency histogram\nlatency_bucket{le=\"0.1\"} 2" + t + "latency_bucket{le=\"+Inf\"} 5" + t + "latency_sum 1.5e-7" + t
                    + "latency_count 5" + t + "# TYPE temperature gauge\ntemperature{room=\"a \\\"b\\\" \\\\ \\n\"} -Inf" + t + "untyped_one NaN" + t
                    + "# HELP lonely No samples.\n# TYPE rpc summary\nrpc{quantile=\"0.5\"} 1e+21" + t + "big 1.7976931348623157e308" + t},
        {"application/openmetrics-text; version=1.0.0",
            "# TYPE requests counter\n# UNIT requests \n# HELP requests Other help.\nrequests_total{instance=\"\"} 1" + seconds
                + "\n# TYPE size_bytes gauge\n# UNIT size_bytes bytes\nsize_bytes{env=\"own\",instance=\"i\"} 1e6" + seconds
                + "\n# TYPE state stateset\nstate{state=\"on\"} 1" + seconds + "\n# TYPE build info\nbuild_info{v=\"1\"} 1" + seconds + "\n# EOF\n"}};
}

/// Lists sorted: the original walks over hash maps.
QJsonValue inOrder(const QJsonValue& value)
{
    if (value.isObject()) {
        QJsonObject out;
        const QJsonObject object = value.toObject();
        for (auto it = object.begin(); it != object.end(); ++it)
            out.insert(it.key(), inOrder(it.value()));
        return out;
    }
    if (!value.isArray())
        return value;
    std::map<QByteArray, QJsonValue> items;
    for (const auto item : value.toArray()) {
        const auto one = inOrder(item);
        items.emplace(QJsonDocument(QJsonArray{one}).toJson(QJsonDocument::Compact), one);
    }
    QJsonArray out;
    for (const auto& [text, item] : items)
        out.append(item);
    return out;
}

} // namespace

class PrometheusFederateTest : public QObject {
    Q_OBJECT

    BodyServer m_target;
    PrometheusPair m_pair;

    /// JSON whose lists have no order.
    void compareUnordered(const QByteArray& target)
    {
        const auto answer = [&](int port) {
            const auto got = http(port, "GET", target);
            return QByteArray::number(got.status) + " " + got.header("Content-Type") + " "
                + QJsonDocument(inOrder(got.json().object()).toObject()).toJson(QJsonDocument::Compact);
        };
        m_pair.compare(target, answer(m_pair.realPort), answer(m_pair.ourPort));
    }

    /// A page whose families list their series in any order: the original sorts by names alone, and not stably.
    void compareFamilies(const QByteArray& selector, const QList<QPair<QByteArray, QByteArray>>& headers = {})
    {
        const auto answer = [&](int port) {
            const auto got = http(port, "GET", "/federate?match[]=" + selector, {}, headers);
            QMap<QByteArray, QByteArrayList> families;
            QByteArray family, text = QByteArray::number(got.status) + " " + got.header("Content-Type") + "\n";
            for (const auto& line : got.body.split('\n'))
                families[family = line.startsWith('#') ? line : family] << line;
            for (auto& lines : families) {
                std::sort(lines.begin(), lines.end());
                text += lines.join('\n') + "\n";
            }
            return text;
        };
        m_pair.compare(selector, answer(m_pair.realPort), answer(m_pair.ourPort));
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs prometheus on the PATH, and halab");
        const qint64 now = m_pair.time;
        m_target.serve(federatedBodies(now));
        const auto failed = m_pair.start(QByteArray(federated).replace("TARGET", local(m_target.port()).toUtf8()), {"--web.enable-remote-write-receiver"});
        QVERIFY2(failed.isEmpty(), failed.constData());
        std::string message;
        for (int i = 0; i < 30; ++i)
            message += wire::series({{"__name__", "written"}, {"n", std::to_string(i % 7)}, {"of", std::to_string(i)}}, {{now - 1000, 1}, {now, i / 3.0}});
        message += wire::series({{"__name__", "old"}}, {{now - 600'000, 1}});
        message += wire::series({{"__name__", "stale"}}, {{now - 1, 1}, {now, std::bit_cast<double>(std::uint64_t{0x7ff0000000000002})}});
        message += wire::series({{"__name__", "odd name"}, {"a-b", "\xff"}}, {{now, -0.0}});
        message += wire::series({{"nameless", "1"}}, {{now, 1}});
        const auto refused = m_pair.write(message);
        QVERIFY2(refused.isEmpty(), refused.constData());
        QVERIFY(eventually([&] { return m_target.leastAsked("real") >= 2 && m_target.leastAsked("ours") >= 2; }));
    }

    void federation()
    {
        // What a scrape says of itself has the time of that scrape.
        const QByteArray all = "{__name__!~%22up|scrape_.*%22}";
        const QByteArrayList selectors{all, "written", "{n=%221%22}&match[]=written", "old", "stale", "{env=%22own%22}", "{replica=%22a%22}",
            "{}", "{}&match[]=written", "nope", "", "(", "written[5m]", "sum(written)", "{a=%22b%22", "written%20offset%205m", "written&%zz", "written;a=b",
            "written&match[]=(", "{nameless=%221%22}"};
        m_pair.get("/federate");
        for (const auto& selector : selectors)
            compareFamilies(selector);
        for (const char* accept : {"application/openmetrics-text; version=1.0.0", "text/html", "*/*"})
            compareFamilies(all, {{"Accept", accept}});
        for (const char* coding : {"gzip", "deflate"})
            m_pair.ask({"GET", "/federate?match[]=" + all, {}, {{"Accept-Encoding", coding}}});
        for (const char* method : {"POST", "PUT", "HEAD", "OPTIONS"})
            m_pair.ask({method, "/federate?match[]=written", {}});
        QCOMPARE(m_pair.different(), 0);
    }

    void metadata()
    {
        for (const char* path : {"metadata", "targets/metadata"}) {
            for (const char* question : {"", "?metric=requests_total", "?metric=requests", "?metric=nope", "?metric=", "?limit=-1", "?limit=0", "?limit=1000",
                     "?limit=x", "?limit=1.5", "?limit=%2B1000", "?match_target={job=%22page%22}", "?match_target={job=%22nope%22}", "?match_target={",
                     "?match_target={}", "?match_target=", "?match_target={env=~%22l.*%22}&metric=size_bytes", "?%zz"})
                compareUnordered(QByteArray("/api/v1/") + path + question);
            // Which ones are left is chance in the original.
            const auto sizes = [&](int port) {
                const auto data = http(port, "GET", QByteArray("/api/v1/") + path + "?limit=3").json()["data"];
                return QByteArray::number(data.toObject().size()) + " " + QByteArray::number(data.toArray().size());
            };
            if (QByteArray(path) == "metadata")
                m_pair.compare("metadata?limit=3", sizes(m_pair.realPort), sizes(m_pair.ourPort));
        }
        QCOMPARE(m_pair.different(), 0);
    }

    void statistics()
    {
        const auto data = [](int port) {
            auto all = http(port, "GET", "/api/v1/status/tsdb").json()["data"].toObject();
            auto head = all.take("headStats").toObject();
            head.remove("maxTime"); // of the last scrape
            QByteArray text = QJsonDocument(head).toJson();
            for (auto list = all.begin(); list != all.end(); ++list) {
                // Of equal values, their order and which of the last ones are shown is chance in the original.
                const int last = QJsonValue(list.value().toArray().last())["value"].toInt();
                QByteArrayList lines;
                for (const QJsonValue entry : list.value().toArray()) {
                    const int value = entry["value"].toInt();
                    lines << QByteArray::number(value) + " " + (value == last ? QByteArray() : entry["name"].toString().toUtf8());
                }
                std::sort(lines.begin(), lines.end());
                text += list.key().toUtf8() + "\n" + lines.join('\n') + "\n";
            }
            return text;
        };
        m_pair.compare("status/tsdb", data(m_pair.realPort), data(m_pair.ourPort));
        QCOMPARE(m_pair.different(), 0);
    }
};

HALAB_REAL_TIME_TEST(PrometheusFederateTest, "prometheus_federate")
#include "prometheus_federate_test.moc"
