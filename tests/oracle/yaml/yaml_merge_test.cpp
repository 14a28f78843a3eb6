// Loads random configurations with YAML merge keys in our parsers and in the real servers. The verdict, error message
// and effective configuration must match. A failure prints its seed; HALAB_SEED reproduces it, and HALAB_CASES sets the
// number of cases.

#include "oracle/check_config.h"
#include "oracle/config_random.h"
#include "oracle/yaml/yaml_random.h"
#include "prometheus/config/config.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace yaml_merge {

/// A real Prometheus process that is reloaded with each configuration under test.
class RealPrometheus {
public:
    RealPrometheus()
    {
        writeFile(configPath(), "");
        m_server = std::make_unique<test::Program>(findInstalledProgram("prometheus"),
            QStringList{"--config.file=" + configPath(), "--storage.tsdb.path=" + m_folder.filePath("data"),
                "--web.enable-lifecycle", "--web.listen-address=" + local(m_port), "--log.level=error"});
        m_isReady = m_server->isReady(m_port);
    }
    bool isReady() const { return m_isReady; }
    QString configPath() const { return m_folder.filePath("prometheus.yml"); }

    /// Reloads with `text` and returns the effective configuration or the error message.
    QString loadConfig(const QByteArray& text)
    {
        writeFile(configPath(), text);
        const auto reloaded = test::http(m_port, "POST", "/-/reload");
        if (reloaded.status != 200) {
            const auto message = QString::fromUtf8(reloaded.body).trimmed();
            const auto prefix = "parsing YAML file " + configPath() + ": ";
            return message.mid(message.indexOf(prefix) + prefix.size());
        }
        const auto response = test::http(m_port, "GET", "/api/v1/status/config").json().object();
        return response["data"].toObject()["yaml"].toString();
    }

private:
    QTemporaryDir m_folder;
    int m_port = freePort();
    std::unique_ptr<test::Program> m_server;
    bool m_isReady = false;
};

/// Parses `text` with our parser and returns the effective configuration or the error message.
QString ourEffectiveConfig(const QByteArray& text, const QString& path)
{
    const auto config = prometheus::readConfig(text.toStdString(), path.toStdString(), prometheus::defaultRelease());
    return QString::fromStdString(
        config ? prometheus::printConfig(*config, prometheus::defaultRelease()) : config.error().message)
        .trimmed();
}

} // namespace yaml_merge

using namespace yaml_merge;

class YamlMergeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_seed = RandomConfig::seed();
        qInfo("seed %u", m_seed);
    }

    void alertmanagerConfigsMatchUpstream()
    {
        RealPrinter real;
        if (!real.isRunning() || findInstalledProgram("amtool").isEmpty())
            QSKIP("prometheus-alertmanager or amtool is not installed");
        MergeKeyConfigGenerator random(m_seed, alertmanagerMapSchemas());
        std::vector<QByteArray> texts;
        for (int i = 0; i < RandomConfig::cases(400); ++i)
            texts.push_back(random.generate());
        const auto verdicts = verdictDifferences(texts);
        QVERIFY2(verdicts.isEmpty(), failureMessage(verdicts));
        const auto prints = real.printDifferences(texts);
        QVERIFY2(prints.isEmpty(), failureMessage(prints));
        QVERIFY2(real.compared() > RandomConfig::cases(400) / 10,
            failureMessage("accepted: " + QByteArray::number(real.compared())));
    }

    void prometheusConfigsMatchUpstream()
    {
        if (findInstalledProgram("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        RealPrometheus real;
        QVERIFY(real.isReady());
        MergeKeyConfigGenerator random(m_seed, prometheusMapSchemas());
        QByteArrayList differences;
        int accepted = 0;
        for (int i = 0; i < RandomConfig::cases(400); ++i) {
            const auto text = random.generate();
            const auto theirs = real.loadConfig(text).trimmed(), ours = ourEffectiveConfig(text, real.configPath());
            accepted += theirs.startsWith("global:");
            if (theirs != ours)
                differences << "--- " + text + "  theirs: " + theirs.toUtf8() + "\n  ours:   " + ours.toUtf8() + "\n";
        }
        QVERIFY2(differences.isEmpty(), failureMessage(summary(differences)));
        QVERIFY2(accepted > RandomConfig::cases(400) / 10, failureMessage("accepted: " + QByteArray::number(accepted)));
    }

private:
    /// Returns `details` prefixed with the seed. The pointer is valid until the next call.
    const char* failureMessage(const QByteArray& details)
    {
        m_failureMessage = "seed " + QByteArray::number(m_seed) + "\n" + details;
        return m_failureMessage.constData();
    }

    std::uint32_t m_seed = 0;
    QByteArray m_failureMessage;
};

HALAB_TEST(YamlMergeTest, "yaml_merge")
#include "yaml_merge_test.moc"
