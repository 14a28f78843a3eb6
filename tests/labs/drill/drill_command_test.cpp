// Tests the options, output and exit codes of `halab drill`. Other test classes cover its findings.

#include "base/text.h"
#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/drilled_pair.h"
#include "support/registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <csignal>

using namespace halab::test;

class DrillCommandTest : public QObject {
    Q_OBJECT

    /// Splits `line` at spaces. An "@" stands for the temporary folder.
    QStringList splitArguments(QString line) const { return line.replace('@', m_folder.path() + '/').split(' '); }
    Ran runHalab(const QString& line) const { return run(ourProgram(), splitArguments(line)); }
    void writeAcceptList(const std::string& entries) const
    {
        writeTexts({{".halab.yaml", "accept:\n" + entries}}, m_folder.path());
    }
    static QJsonObject parseJsonObject(const QByteArray& text) { return QJsonDocument::fromJson(text).object(); }

    static QStringList avoidableFindingIds(const QJsonValue& findings)
    {
        QStringList ids;
        for (const auto& finding : findings.toArray())
            if (!finding.toObject()["unavoidable"].toBool())
                ids << finding.toObject()["id"].toString();
        return ids;
    }

    /// Arguments for a short drill. The shard 1/1000 contains only the first failure.
    const QString m_firstFailureCommand = "drill @pair --format=json --shard=1/1000";
    QTemporaryDir m_folder;

private Q_SLOTS:
    void initTestCase()
    {
        auto files = flawedPairFiles();
        for (const char* folder : {"pair", "two/east", "two/west"})
            writeTexts(files, m_folder.filePath(folder));
        auto renamed = files;
        halab::replaceAll(
            renamed["compose.yaml"], "prometheus-1", "prometheus-of-the-northern-harbour-and-its-lighthouse-1");
        halab::replaceAll(renamed["compose.yaml"], "prometheus-2", "prometheus-south");
        writeTexts(renamed, m_folder.filePath("long"));
        writeTexts({{"alertmanager.yml", files["alertmanager.yml"]}}, m_folder.filePath("half"));
        writeTexts({{"prometheus.yml", "scrape_configs: [\n"}}, m_folder.filePath("broken"));
        auto unknown = files;
        unknown["compose.yaml"] += "  alertmanager-3: {<<: *alertmanager, future_key: 1}\n";
        writeTexts(unknown, m_folder.filePath("unknown"));
        files["alertmanager.yml"] = "route: {receiver: nobody}\nreceivers: [{name: nobody}, {name: unused, "
                                    "webhook_configs: [{url: 'http://a.example/'}]}]\n";
        writeTexts(files, m_folder.filePath("mute"));
    }
    void cleanup() { QFile::remove(m_folder.filePath(".halab.yaml")); }

    void diagnosesAlertThatExpiresBehindLoadBalancer()
    {
        const QString lab = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/labs/tell-every-one";
        const auto report = parseJsonObject(run(ourProgram(), {"drill", lab, "--format=json", "--shard=1/1000"}).out);
        QMap<QString, QString> causes;
        for (const auto& finding : report["findings"].toArray())
            causes[finding.toObject()["id"].toString()] = finding.toObject()["cause_name"].toString();
        QCOMPARE(causes["once:nothing"], QString("ran-out"));
    }

    void rejectsInvalidUsage_data()
    {
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("@pair --failures=3") << "--failures must be a whole number from 1 to 2";
        for (const char* shard : {"0/2", "3/2", "1", "1/2/3", "a/b", "-1/2", "1/1001", ""})
            QTest::addRow("@pair --shard=%s", shard) << "--shard must be I/N";
        QTest::newRow("@pair --within=0s") << "--within must be from 1s to 5m";
        QTest::newRow("@pair --within=soon") << "--within";
        QTest::newRow("@pair --budget=-1s") << "--budget";
        QTest::newRow("@pair --format=pdf") << "pdf";
        QTest::newRow("@pair --timing=classroom") << "--timing is for labs";
        QTest::newRow("split-brain --timing=never") << "never";
        QTest::newRow("@pair --save=@pair/compose.yaml") << "cannot make the folder";
        QTest::newRow("@pair http://prometheus.invalid") << "name files or addresses, not both";
        QTest::newRow("@nowhere") << "nowhere";
        QTest::newRow("@half") << "No Prometheus was read";
        QTest::newRow("@broken") << "prometheus.yml";
    }
    void rejectsInvalidUsage()
    {
        QFETCH(QString, expectedText);
        const auto result = runHalab(QStringLiteral("drill ") + QTest::currentDataTag());
        QVERIFY2(result.code == 2 && result.err.contains(expectedText.toUtf8()), result.err.constData());
        QCOMPARE(result.out, QByteArray());
    }

    void exitCodeFollowsVerdictAndFailOn_data()
    {
        QTest::addColumn<bool>("acceptsAll");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("headline");
        QTest::newRow("@pair") << false << 1 << "This is only shard 1 of 1000.";
        QTest::newRow("@pair --fail-on=lost") << false << 0 << "A failure can go unnoticed.";
        QTest::newRow("@mute --fail-on=lost") << false << 1 << "without a failure";
        QTest::newRow("@pair --fail-on=finding") << true << 0 << "Apart from accepted findings, no weak spot";
        QTest::newRow("@pair --fail-on=incomplete --budget=1ns") << true << 2 << "";
        QTest::newRow("@unknown") << true << 2 << "cannot be judged, because of";
        QTest::newRow("@unknown --fail-on=lost") << true << 0 << "cannot be judged";
    }
    void exitCodeFollowsVerdictAndFailOn()
    {
        QFETCH(const bool, acceptsAll);
        QFETCH(const QString, headline);
        if (acceptsAll)
            writeAcceptList("- {drill: '*', reason: We know.}\n- {rule: alertmanager-not-told, reason: We know.}\n");
        const auto result = runHalab(QStringLiteral("drill --format=json --shard=1/1000 ") + QTest::currentDataTag());
        QTEST(result.code, "code");
        QVERIFY2(
            parseJsonObject(result.out)["headline"].toString().contains(headline), result.out.left(400).constData());
    }

    void outputIsIndependentOfCoreCount()
    {
        const auto oneCore = runHalab(m_firstFailureCommand + " --cores=1"),
                   threeCores = runHalab(m_firstFailureCommand + " --cores=3");
        QVERIFY2(oneCore.code == 1 && threeCores.code == 1, oneCore.err.constData());
        QCOMPARE(oneCore.out, threeCores.out);
        QVERIFY(parseJsonObject(oneCore.out)["complete"].toBool());
        QVERIFY(!oneCore.out.contains("s3cr3t"));
    }

    void aFindingCanBeReplayed()
    {
        const auto findings =
            parseJsonObject(runHalab(m_firstFailureCommand + " --save=@saved/here").out)["findings"].toArray();
        QVERIFY(!findings.isEmpty());
        QCOMPARE(QDir(m_folder.filePath("saved/here")).entryList(QDir::Files).size(), findings.size());
        const auto file = findings.first().toObject()["recording"].toString();
        const auto lines = run("gzip", {"-dc", file}).out;
        QVERIFY(lines.contains("pager.example") && !lines.contains("s3cr3t"));
        const auto result = runHalab("replay " + file);
        QVERIFY2(
            result.code == 0 && result.out.contains("prometheus-1: killed"), (result.out + result.err).constData());
        QVERIFY(!result.out.contains("DiskFull")); // the finding is about the failure itself, not about a test alert
    }

    void appliesAcceptedFindings()
    {
        const std::string checkEntry = "- {rule: alertmanager-not-told, reason: In March.}\n";
        writeAcceptList(
            checkEntry + "- {drill: '*', path: other, reason: Not here.}\n- {drill: 'once:never', reason: Gone.}\n");
        const auto before = runHalab(m_firstFailureCommand);
        QCOMPARE(before.code, 1);
        writeAcceptList(checkEntry + "- {drill: '*', path: pair, reason: We know.}\n");
        const auto after = runHalab(m_firstFailureCommand);
        QVERIFY2(after.code == 0 && after.err.isEmpty(), after.err.constData());
        QCOMPARE(avoidableFindingIds(parseJsonObject(after.out)["accepted"]),
            avoidableFindingIds(parseJsonObject(before.out)["findings"]));
        QCOMPARE(avoidableFindingIds(parseJsonObject(after.out)["findings"]), QStringList());
        const auto checked = runHalab("check @pair");
        QVERIFY2(checked.out.contains("Accepted in .halab.yaml: alertmanager-not-told."), checked.out.constData());
        QVERIFY2(!checked.err.contains(".halab.yaml"), checked.err.constData());
    }

    void acceptsIdsOfEarlierReleases_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("stored");
        QTest::addColumn<QString>("accepted");
        // This shard has the kill of each first server, and the loss of the machine.
        QTest::newRow("split finding") << "@pair --shard=1/9"
                                       << "noticed:kill:prometheus-1"
                                       << "noticed:kill:prometheus-1 noticed:machine-off:machine";
        QTest::newRow("long name") << "@long --shard=1/1000"
                                   << "noticed:kill:prometheus-of-the-northern-ha-and-its-lighthouse-1"
                                   << "noticed:kill:prometheus-of-the-northern-harbour-and-its-lighthouse-1";
        QTest::newRow("qualified name") << "@two --shard=1/1000"
                                        << "noticed:kill:prometheus-1-on-east"
                                        << "noticed:kill:prometheus-1";
        QTest::newRow("other deployment") << "@two --shard=1/1000"
                                          << "noticed:kill:prometheus-1-on-west"
                                          << "";
        QTest::newRow("machine") << "@two --shard=19/1000"
                                 << "noticed:machine-off:east"
                                 << "noticed:machine-off:machine";
    }
    void acceptsIdsOfEarlierReleases()
    {
        QFETCH(const QString, arguments);
        QFETCH(const QString, stored);
        writeAcceptList("- {drill: '" + stored.toStdString() + "', reason: We know.}\n");
        const auto report = parseJsonObject(runHalab("drill --format=json " + arguments).out);
        QVERIFY(report["complete"].toBool());
        QTEST(avoidableFindingIds(report["accepted"]).join(' '), "accepted");
    }

    void acceptedRuleAcceptsTheFindingsThatItCauses()
    {
        writeAcceptList("- {rule: nobody-watches, reason: In March.}\n");
        const auto result = runHalab(m_firstFailureCommand);
        QCOMPARE(avoidableFindingIds(parseJsonObject(result.out)["accepted"]), {"noticed:kill:prometheus-1"});
    }

    void rejectsInvalidAcceptEntry()
    {
        for (const char* entry : {"- {drill: 'once:*'}\n", "- {drill: 'once:*', rule: single, reason: Both.}\n"}) {
            writeAcceptList(entry);
            const auto result = runHalab(m_firstFailureCommand);
            QVERIFY2(result.code == 2 && result.err.contains(".halab.yaml:2"), result.err.constData());
        }
    }

    /// If nobody is ever notified, the drill cannot verify any of its guarantees. Accepting the finding therefore does
    /// not make the drill pass.
    void neverPassesIfNobodyIsNotified()
    {
        QCOMPARE(runHalab("drill @mute").code, 1);
        writeAcceptList("- {drill: '*', reason: We know.}\n- {drill: 'once:never', reason: Gone.}\n");
        const auto result = runHalab("drill @mute");
        QCOMPARE(result.code, 2);
        QVERIFY2(result.err.contains(".halab.yaml:3:3: this drill has no finding once:never"), result.err.constData());
    }

    void interruptPrintsPartialReport()
    {
        QProcess drill;
        drill.start(ourProgram(), splitArguments("drill @pair --format=json --failures=2 --cores=1"));
        QVERIFY(drill.waitForStarted());
        const auto handlesSigint = [&] {
            QFile status(QStringLiteral("/proc/%1/status").arg(drill.processId()));
            const auto text = status.open(QIODevice::ReadOnly) ? status.readAll() : QByteArray();
            return (text.mid(text.indexOf("SigCgt:") + 8, 16).toULongLong(nullptr, 16) & (1U << (SIGINT - 1U))) != 0;
        };
        QVERIFY(eventually(handlesSigint));
        ::kill(static_cast<pid_t>(drill.processId()), SIGINT);
        QVERIFY(drill.waitForFinished(hangLimit));
        const auto report = parseJsonObject(drill.readAllStandardOutput());
        QVERIFY(report.contains("findings") && !report["complete"].toBool());
        QCOMPARE(drill.exitCode(), avoidableFindingIds(report["findings"]).isEmpty() ? 2 : 1);
    }
};

HALAB_TEST(DrillCommandTest, "drill_command")
#include "drill_command_test.moc"
