// Runs realistic monitoring setups in a real Prometheus and in ours. Rule and dashboard queries must return the same
// results, and alerts must have the same labels and annotations.

#include "oracle/exposition/body_server.h"
#include "oracle/prometheus_pair.h"
#include "oracle/situations/situations.h"
#include "support/real_time.h"

using namespace halab::test;

class SituationsTest : public QObject {
    Q_OBJECT

    const std::vector<MonitoringSituation> m_situations = monitoringSituations();
    QTemporaryDir m_folder;
    BodyServer m_server;
    PrometheusPair m_pair;

    QByteArray configuration() const
    {
        std::string out = "global: {scrape_interval: 1s, evaluation_interval: 1s, external_labels: {replica: a}}\n"
                          "rule_files: ['" +
            m_folder.filePath("*.rules.yml").toStdString() + "']\nscrape_configs:\n";
        for (std::size_t i = 0; i < m_situations.size(); ++i) {
            const auto& situation = m_situations[i];
            out += "- job_name: " + situation.name + "\n  params: {who: ['{who}']}\n" + situation.jobYaml;
            if (!situation.jobYaml.contains("metrics_path"))
                out += "  metrics_path: /" + std::to_string(i) + "\n";
            if (!situation.jobYaml.contains("static_configs"))
                out += "  static_configs: [{targets: ['127.0.0.1:" + std::to_string(m_server.port()) + "']}]\n";
        }
        return QByteArray::fromStdString(out);
    }

    /// Returns the series and values of an instant query, sorted, or its error message.
    static QStringList queryResults(int port, const std::string& query)
    {
        const auto response =
            http(port, "GET", "/api/v1/query?query=" + QUrl::toPercentEncoding(QString::fromStdString(query))).json();
        QStringList out;
        if (response["status"].toString() != "success")
            return {response["error"].toString()};
        for (const QJsonValue series : response["data"]["result"].toArray())
            out << QString::fromUtf8(QJsonDocument(series["metric"].toObject()).toJson(QJsonDocument::Compact)) + " " +
                    series["value"][1].toString();
        out.sort();
        return out;
    }
    static QStringList fetchSortedAlerts(int port)
    {
        QStringList out;
        for (const QJsonValue alert : http(port, "GET", "/api/v1/alerts").json()["data"]["alerts"].toArray())
            out << QString::fromUtf8(QJsonDocument(
                QJsonObject{{"labels", alert["labels"]}, {"annotations", alert["annotations"]},
                    {"state",
                        alert["state"]}}).toJson(QJsonDocument::Compact));
        out.sort();
        return out;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs prometheus on the PATH, and halab");
        std::vector<ExpositionBody> pages;
        for (const auto& situation : m_situations) {
            pages.push_back({"text/plain; version=0.0.4", situation.metricsText});
            if (!situation.rulesYaml.empty())
                writeFile(m_folder.filePath(QString::fromStdString(situation.name) + ".rules.yml"),
                    QByteArray::fromStdString(
                        "groups:\n- name: " + situation.name + "\n  rules:\n" + situation.rulesYaml));
        }
        m_server.serve(std::move(pages));
        const auto startError = m_pair.start(configuration(), {});
        QVERIFY2(startError.isEmpty(), startError.constData());
        // Targets appear five seconds after startup, and rules need two evaluations to see them.
        QVERIFY2(eventually([&] {
            return !fetchSortedAlerts(m_pair.realPort).isEmpty() &&
                fetchSortedAlerts(m_pair.realPort).size() == fetchSortedAlerts(m_pair.ourPort).size() &&
                queryResults(m_pair.ourPort, "count_over_time(ALERTS{alertname=\"TooWarm\"}[1m]) > 2").size() == 1 &&
                queryResults(m_pair.realPort, "count_over_time(ALERTS{alertname=\"TooWarm\"}[1m]) > 2").size() == 1;
        }),
            m_pair.ours->why());
    }

    void queryResultsMatch_data()
    {
        QTest::addColumn<int>("number");
        for (std::size_t i = 0; i < m_situations.size(); ++i)
            QTest::newRow(m_situations[i].name.c_str()) << static_cast<int>(i);
    }
    void queryResultsMatch()
    {
        QFETCH(int, number);
        const auto& situation = m_situations[static_cast<std::size_t>(number)];
        for (const auto& query : situation.queries) {
            const auto real = queryResults(m_pair.realPort, query);
            QVERIFY2(!real.isEmpty(), query.c_str());
            QCOMPARE(queryResults(m_pair.ourPort, query), real);
        }
    }

    void alertsAndAnnotationsMatch()
    {
        QCOMPARE(fetchSortedAlerts(m_pair.ourPort), fetchSortedAlerts(m_pair.realPort));
    }
};

HALAB_REAL_TIME_TEST(SituationsTest, "situations")
#include "situations_test.moc"
