// Checks that our per-release flag tables contain every flag in the --help output of the real programs. HALAB_LIKE
// selects the releases.

#include "alertmanager/options.h"
#include "prometheus/flags/release_flags.h"
#include "support/installed.h"
#include "support/registry.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

using namespace halab::test;
namespace alertmanager = halab::alertmanager;
namespace prometheus = halab::prometheus;

class ReleaseFlagsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void knowsEveryFlagInHelpOutput_data()
    {
        QTest::addColumn<QString>("program");
        QTest::newRow("Prometheus") << "prometheus";
        QTest::newRow("Alertmanager") << "prometheus-alertmanager";
    }
    void knowsEveryFlagInHelpOutput()
    {
        QFETCH(QString, program);
        const auto executable = findInstalledProgram(program);
        if (executable.isEmpty())
            QSKIP("the original is not installed");
        const bool isPrometheus = program == u"prometheus";
        const int release = isPrometheus ? prometheus::releaseFor(comparedPrometheus().toStdString()).number
                                         : alertmanager::releaseFor(comparedAlertmanager().toStdString()).minor;
        const auto names = flagsFromHelp(executable);
        QVERIFY(names.size() > 25);
        for (const auto& name : names) {
            const auto flag = isPrometheus ? prometheus::releaseFlag(name.toStdString())
                                           : alertmanager::releaseFlag(name.toStdString());
            QVERIFY2(flag && flag->existsIn(release), qPrintable(name));
        }
    }

private:
    static QStringList flagsFromHelp(const QString& program)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(program, {"--help"});
        process.waitForFinished();
        static const QRegularExpression line(
            "^ {2,6}--(?:\\[no-\\])?([a-z][a-z0-9.-]+)", QRegularExpression::MultilineOption);
        QStringList out;
        const auto help = QString::fromUtf8(process.readAll());
        for (auto found = line.globalMatch(help); found.hasNext();)
            out << found.next().captured(1);
        out.removeAll("version");
        return out;
    }
};

HALAB_TEST(ReleaseFlagsTest, "release_flags")
#include "release_flags_test.moc"
