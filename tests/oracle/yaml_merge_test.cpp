// Loads random configurations with YAML merge keys in our parsers and in the real servers. The verdict, error message
// and effective configuration must match. A failure prints its seed; HALAB_SEED reproduces it, and HALAB_CASES sets the
// number of cases.

#include "oracle/check_config.h"
#include "oracle/config_random.h"
#include "oracle/yaml_random.h"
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
        writeFile(path(), "");
        m_server = std::make_unique<test::Program>(installed("prometheus"),
            QStringList{"--config.file=" + path(), "--storage.tsdb.path=" + m_folder.filePath("data"),
                "--web.enable-lifecycle", "--web.listen-address=" + local(m_port), "--log.level=error"});
        m_isReady = m_server->isReady(m_port);
    }
    bool isReady() const { return m_isReady; }
    QString path() const { return m_folder.filePath("prometheus.yml"); }

    /// Reloads with `text` and returns the effective configuration or the error message.
    QString answer(const QByteArray& text)
    {
        writeFile(path(), text);
        const auto reloaded = test::http(m_port, "POST", "/-/reload");
        if (reloaded.status != 200) {
            const auto said = QString::fromUtf8(reloaded.body).trimmed();
            const auto head = "parsing YAML file " + path() + ": ";
            return said.mid(said.indexOf(head) + head.size());
        }
        const auto answer = test::http(m_port, "GET", "/api/v1/status/config").json().object();
        return answer["data"].toObject()["yaml"].toString();
    }

private:
    QTemporaryDir m_folder;
    int m_port = freePort();
    std::unique_ptr<test::Program> m_server;
    bool m_isReady = false;
};

/// Parses `text` with our parser and returns the effective configuration or the error message.
QString ourAnswer(const QByteArray& text, const QString& path)
{
    const auto config = prometheus::readConfig(text.toStdString(), path.toStdString(), prometheus::usualRelease());
    return QString::fromStdString(
        config ? prometheus::printConfig(*config, prometheus::usualRelease()) : config.error().message)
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

    void alertmanagersAreConfiguredAlike()
    {
        RealPrinter real;
        if (!real.isRunning() || installed("amtool").isEmpty())
            QSKIP("prometheus-alertmanager or amtool is not installed");
        RandomMerges random(m_seed, alertmanagerMaps());
        std::vector<QByteArray> texts;
        for (int i = 0; i < RandomConfig::cases(400); ++i)
            texts.push_back(random.text());
        const auto verdicts = verdictDifferences(texts);
        QVERIFY2(verdicts.isEmpty(), context(verdicts));
        const auto prints = real.printDifferences(texts);
        QVERIFY2(prints.isEmpty(), context(prints));
        QVERIFY2(real.compared() > RandomConfig::cases(400) / 10,
            context("accepted: " + QByteArray::number(real.compared())));
    }

    void prometheusesAreConfiguredAlike()
    {
        if (installed("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        RealPrometheus real;
        QVERIFY(real.isReady());
        RandomMerges random(m_seed, prometheusMaps());
        QByteArrayList differences;
        int accepted = 0;
        for (int i = 0; i < RandomConfig::cases(400); ++i) {
            const auto text = random.text();
            const auto theirs = real.answer(text).trimmed(), ours = ourAnswer(text, real.path());
            accepted += theirs.startsWith("global:");
            if (theirs != ours)
                differences << "--- " + text + "  theirs: " + theirs.toUtf8() + "\n  ours:   " + ours.toUtf8() + "\n";
        }
        QVERIFY2(differences.isEmpty(), context(summary(differences)));
        QVERIFY2(accepted > RandomConfig::cases(400) / 10, context("accepted: " + QByteArray::number(accepted)));
    }

private:
    /// Returns `details` prefixed with the seed. The pointer is valid until the next call.
    const char* context(const QByteArray& what)
    {
        m_context = "seed " + QByteArray::number(m_seed) + "\n" + what;
        return m_context.constData();
    }

    std::uint32_t m_seed = 0;
    QByteArray m_context;
};

HALAB_TEST(YamlMergeTest, "yaml_merge")
#include "yaml_merge_test.moc"
