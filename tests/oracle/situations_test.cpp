// Runs realistic monitoring setups in a real Prometheus and in ours. Rule and dashboard queries must return the same
// results, and alerts must have the same labels and annotations.

#include "oracle/exposition/body_server.h"
#include "oracle/prometheus_pair.h"
#include "oracle/situations/situations.h"
#include "support/real_time.h"

using namespace halab::test;

class SituationsTest : public QObject {
    Q_OBJECT

    const std::vector<Situation> m_all = situations();
    QTemporaryDir m_folder;
    BodyServer m_server;
    PrometheusPair m_pair;

    QByteArray configuration() const
    {
        std::string out = "global: {scrape_interval: 1s, evaluation_interval: 1s, external_labels: {replica: a}}\n"
                          "rule_files: ['" +
            m_folder.filePath("*.rules.yml").toStdString() + "']\nscrape_configs:\n";
        for (std::size_t i = 0; i < m_all.size(); ++i) {
            const auto& one = m_all[i];
            out += "- job_name: " + one.name + "\n  params: {who: ['{who}']}\n" + one.job;
            if (one.job.find("metrics_path") == std::string::npos)
                out += "  metrics_path: /" + std::to_string(i) + "\n";
            if (one.job.find("static_configs") == std::string::npos)
                out += "  static_configs: [{targets: ['127.0.0.1:" + std::to_string(m_server.port()) + "']}]\n";
        }
        return QByteArray::fromStdString(out);
    }

    /// Returns the series and values of an instant query, sorted, or its error message.
    static QStringList valuesOf(int port, const std::string& question)
    {
        const auto answer =
            http(port, "GET", "/api/v1/query?query=" + QUrl::toPercentEncoding(QString::fromStdString(question)))
                .json();
        QStringList out;
        if (answer["status"].toString() != "success")
            return {answer["error"].toString()};
        for (const QJsonValue series : answer["data"]["result"].toArray())
            out << QString::fromUtf8(QJsonDocument(series["metric"].toObject()).toJson(QJsonDocument::Compact)) + " " +
                    series["value"][1].toString();
        out.sort();
        return out;
    }
    static QStringList alertsOf(int port)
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
        for (const auto& one : m_all) {
            pages.push_back({"text/plain; version=0.0.4", one.page});
            if (!one.rules.empty())
                writeFile(m_folder.filePath(QString::fromStdString(one.name) + ".rules.yml"),
                    QByteArray::fromStdString("groups:\n- name: " + one.name + "\n  rules:\n" + one.rules));
        }
        m_server.serve(std::move(pages));
        const auto why = m_pair.start(configuration(), {});
        QVERIFY2(why.isEmpty(), why.constData());
        // Targets appear five seconds after startup, and rules need two evaluations to see them.
        QVERIFY2(eventually([&] {
            return !alertsOf(m_pair.realPort).isEmpty() &&
                alertsOf(m_pair.realPort).size() == alertsOf(m_pair.ourPort).size() &&
                valuesOf(m_pair.ourPort, "count_over_time(ALERTS{alertname=\"TooWarm\"}[1m]) > 2").size() == 1 &&
                valuesOf(m_pair.realPort, "count_over_time(ALERTS{alertname=\"TooWarm\"}[1m]) > 2").size() == 1;
        }),
            m_pair.ours->why());
    }

    void asTheOriginal_data()
    {
        QTest::addColumn<int>("number");
        for (std::size_t i = 0; i < m_all.size(); ++i)
            QTest::newRow(m_all[i].name.c_str()) << static_cast<int>(i);
    }
    void asTheOriginal()
    {
        QFETCH(int, number);
        const auto& one = m_all[static_cast<std::size_t>(number)];
        for (const auto& question : one.questions) {
            const auto real = valuesOf(m_pair.realPort, question);
            QVERIFY2(!real.isEmpty(), question.c_str());
            QCOMPARE(valuesOf(m_pair.ourPort, question), real);
        }
    }

    void alertsAndTheirTexts() { QCOMPARE(alertsOf(m_pair.ourPort), alertsOf(m_pair.realPort)); }
};

HALAB_REAL_TIME_TEST(SituationsTest, "situations")
#include "situations_test.moc"
