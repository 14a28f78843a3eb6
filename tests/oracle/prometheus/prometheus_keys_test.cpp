// Tests that our prometheus.yml parser gives the same verdict and message as promtool 2.42, 2.53 and 3.5 for the
// configurations in prometheus_keys.h. Debian's builds lack some upstream keys (see isMissingOnlyInDebian()). Our
// parser must accept those keys.

#include "oracle/processes.h"
#include "oracle/prometheus/prometheus_keys.h"
#include "prometheus/config/config.h"
#include "support/registry.h"

#include <QRegularExpression>

namespace prometheus = halab::prometheus;
using namespace halab::test;

class PrometheusKeysTest : public QObject {
    Q_OBJECT

    static QStringList allConfigs()
    {
        QStringList out;
        for (const char* file : keys::completeConfigs)
            out << QString::fromUtf8(file);
        for (const char* key : keys::scrapeJobSettings)
            out << "scrape_configs: [{job_name: a, " + QString::fromUtf8(key) + "}]";
        for (const char* key : keys::alertmanagerSettings)
            out << "alerting: {alertmanagers: [{" + QString::fromUtf8(key) + "}]}";
        return out;
    }

    /// Checks all files in one promtool run, and returns "SUCCESS" or the error message for each. promtool prints
    /// `Checking FILE`, then ` SUCCESS: …` or `  FAILED: MESSAGE`.
    static QStringList promtoolVerdicts(const QString& program, const QStringList& paths)
    {
        QProcess promtool;
        promtool.setProcessChannelMode(QProcess::MergedChannels); // stdout names the file, stderr the error
        promtool.start(program, QStringList{"check", "config", "--syntax-only"} + paths);
        promtool.waitForFinished(120'000);
        const auto output = QString::fromUtf8(promtool.readAllStandardOutput());
        QStringList out;
        qsizetype offset = 0;
        for (qsizetype i = 0; i < paths.size(); ++i) {
            const auto begin = output.indexOf("Checking " + paths[i] + "\n", offset);
            const auto next = i + 1 < paths.size() ? output.indexOf("Checking " + paths[i + 1] + "\n", offset) : -1;
            auto verdict = begin < 0 ? QString("nothing") : output.mid(begin, next < 0 ? -1 : next - begin);
            const auto failed = verdict.indexOf("FAILED: ");
            verdict = failed < 0 ? QString("SUCCESS") : verdict.mid(failed + 8).trimmed();
            out << (begin < 0 ? QString("nothing") : verdict.remove("parsing YAML file " + paths[i] + ": "));
            offset = std::max<qsizetype>(next, 0);
        }
        return out;
    }

    /// Returns true if `verdict` shows Debian's build rejecting a key that the same upstream release accepts.
    static bool isMissingOnlyInDebian(const QString& verdict, const prometheus::Traits& traits)
    {
        static const QRegularExpression discovery(
            "field (azure|consul|kubernetes|kuma|linode|nomad|openstack|stackit)_sd_configs not found in type");
        static const QRegularExpression signer("field (azuread|google_iam) not found in type");
        const auto found = discovery.match(verdict);
        if (found.hasMatch())
            return found.captured(1) != "stackit" || traits.isAtLeast(halab::prometheus::v3_5);
        const auto signerMatch = signer.match(verdict);
        return signerMatch.hasMatch() && traits.isAtLeast(signerMatch.captured(1) == "azuread" ? 248 : 255);
    }

    /// Returns "SUCCESS" or our parser's error message, without its hint about later releases.
    static QString ourVerdict(const QString& text, const QString& path, const prometheus::Traits& traits)
    {
        static const QRegularExpression hint(": it is known since [0-9.]+, start with --like=[0-9.]+");
        const auto config = prometheus::readConfig(text.toStdString(), path.toStdString(), traits);
        return config ? QString("SUCCESS") : QString::fromStdString(config.error().message).remove(hint).trimmed();
    }

private Q_SLOTS:
    void verdictsMatchPromtool_data()
    {
        QTest::addColumn<QString>("program");
        QTest::newRow("2.42") << findInstalledProgram("promtool");
        QTest::newRow("2.53") << QStandardPaths::findExecutable(
            "promtool", {upstreamReleasesDir() + "/trixie/usr/bin"});
        QTest::newRow("3.5") << QStandardPaths::findExecutable("promtool", {upstreamReleasesDir() + "/sid/usr/bin"});
    }
    void verdictsMatchPromtool()
    {
        QFETCH(QString, program);
        if (program.isEmpty())
            QSKIP("promtool is not there");
        const auto& traits = *prometheus::findRelease(QTest::currentDataTag());
        const QTemporaryDir folder;
        const auto configurations = allConfigs();
        QStringList paths;
        for (const QString& text : configurations) {
            paths << folder.filePath(QStringLiteral("%1.yml").arg(paths.size()));
            writeFile(paths.back(), text.toUtf8());
        }
        const auto real = promtoolVerdicts(program, paths);
        QStringList differences;
        for (qsizetype i = 0; i < paths.size(); ++i)
            // promtool prints absolute paths, so strip the directory before comparing.
            if (const auto actual = ourVerdict(configurations[i], paths[i], traits);
                isMissingOnlyInDebian(real[i], traits) ? actual.contains("_configs not found") ||
                        actual.contains("field azuread") || actual.contains("google_iam")
                                                       : actual != QString(real[i]).remove(folder.path() + "/"))
                differences << "--- " + configurations[i] + "\n  theirs: " + real[i] + "\n  ours:   " + actual;
        QVERIFY2(differences.isEmpty(),
            qPrintable(QStringLiteral("%1 of %2 differ:\n").arg(differences.size()).arg(paths.size()) +
                differences.join('\n')));
    }
};

HALAB_TEST(PrometheusKeysTest, "prometheus_keys")
#include "prometheus_keys_test.moc"
