// Tests that `halab drill`, `halab export` and `halab pair` print one verdict for one system.

#include "base/text.h"
#include "convert/cluster.h"
#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QRegularExpression>

using namespace halab;
using namespace halab::test;

class OneVerdictTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    /// Returns both outputs of a command, in which "@" stands for the temporary folder.
    QString runHalab(QString line, int expectedCode) const
    {
        const Ran ran = run(ourProgram(), line.replace('@', m_folder.path() + '/').split(' '), 10 * hangLimit);
        QString out = ran.out + ran.err;
        [&] { QVERIFY2(ran.code == expectedCode, qPrintable(line + "\n" + out)); }();
        return out;
    }

    /// Returns the part and the last column of each row of the verdict in `output`.
    static QString rowsOf(const QString& output)
    {
        QStringList rows;
        for (const QString& line : output.section("If this fails (simulated)", 1).split('\n').mid(1)) {
            if (!line.startsWith("  "))
                break;
            const QStringList columns = line.trimmed().split(QRegularExpression("  +"));
            rows << columns.front() + ": " + columns.back();
        }
        return rows.join("; ");
    }

    void writeDesign(const char* name, const std::string& before = {}, const std::string& after = {}) const
    {
        auto files = convert::buildCluster({.machines = 2}).files;
        if (std::string& text = files.at("conf/prometheus.yml"); !before.empty()) {
            QVERIFY2(text.contains(before), text.c_str());
            text.replace(text.find(before), before.size(), after);
        }
        writeTexts(files, m_folder.filePath(name));
    }

private Q_SLOTS:
    void soundDesignIsGreenInEveryCommand()
    {
        writeDesign("sound");
        const QString exportCommand = "export @sound --target=compose-two-machines --machine=10.0.0.11 "
                                      "--machine=10.0.0.12 --notifications=https://pager.example.org/ "
                                      "--heartbeat=https://beat.example.org/ --output=@files";
        for (const QString& command : QStringList{"drill @sound", exportCommand, "drill @files", "pair @files"}) {
            const QString output = runHalab(command, 0);
            QVERIFY2(output.contains("No weak spot was found."), qPrintable(output));
            // Only the full drill lets a paused Alertmanager go on.
            const QString ofAlertmanager = command.startsWith("drill") ? "two pages, unavoidable" : "one page";
            QCOMPARE(rowsOf(output),
                "A Prometheus: one page; An Alertmanager: " + ofAlertmanager +
                    "; A machine: one page; The link between them: two pages, as intended; Everything: the heartbeat "
                    "stops");
        }
        QVERIFY(runHalab("check @sound", 0).contains("No problems found"));
    }

    void drillFollowsTheExporterThatAJobNames()
    {
        writeDesign("named", "scrape_configs:\n",
            "scrape_configs:\n- {job_name: hosts, static_configs: [{targets: ['db.example:81'], labels: {team: db, "
            "__tmp_exporter: node}}]}\n");
        writeTexts({{"conf/rules.yml", "groups: [{name: a, rules: [{alert: Busy, expr: node_load1 > 9}]}]\n"},
                       {"conf/alertmanager.yml",
                           "route: {receiver: web, group_by: [alertname], routes: [{matchers: [alertname=Busy, "
                           "team!=db], receiver: wrong}]}\n"
                           "receivers:\n- {name: web, webhook_configs: [{url: 'http://web.example/'}]}\n"
                           "- {name: wrong, webhook_configs: [{url: 'http://wrong.example/'}]}\n"}},
            m_folder.filePath("named"));
        const QString output = runHalab("drill @named --shard=1/1000", 0);
        QVERIFY2(output.simplified().contains("no severity 1 rule web after"), qPrintable(output));
    }

    void exportNamesTheFaultThatItCorrects()
    {
        writeDesign("flawed", "      - alertmanager-2:9093\n", "");
        const QString drilled = runHalab("drill @flawed", 1);
        QVERIFY2(drilled.contains("\n\nOne failure is enough to lose") && drilled.count("  Why: ") == 1 &&
                drilled.contains("sends no alerts to alertmanager-2") &&
                rowsOf(drilled).contains("An Alertmanager: no page"),
            qPrintable(drilled));
        const QString exported = runHalab("export @flawed --target=debian --output=@corrected", 0);
        QVERIFY2(exported.contains("the export has corrected its faults") &&
                exported.contains("sends no alerts to alertmanager-2"),
            qPrintable(exported));
    }
};

HALAB_TEST(OneVerdictTest, "one_verdict")
#include "one_verdict_test.moc"
