// Tests the export of a running lab. The export must include the user's changes. Intervals that the lab's timing
// profile shortened must get their original values back.

#include "convert/design_deployment.h"
#include "exercise/exercise.h"
#include "export/export_support.h"
#include "lab/design_state.h"
#include "lab/session.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class RunningLabTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void unchangedLabExportsLikeItsDefinition_data()
    {
        QTest::addColumn<QString>("timing");
        for (const char* timing : {"workshop", "classroom"})
            for (const char* lab : {"lose-one-prometheus", "watchdog", "one-label-too-many"})
                QTest::addRow("%s %s", lab, timing) << timing;
    }
    void unchangedLabExportsLikeItsDefinition()
    {
        QFETCH(const QString, timing);
        const auto lab = QString::fromLatin1(QTest::currentDataTag()).section(' ', 0, 0).toStdString();
        const auto session = openSession(lab, timing);
        QVERIFY(session);
        const auto definitionExport = exportLab(lab, "compose");
        QVERIFY(definitionExport);
        const auto exportedFiles = exportRunningLab(*session);
        const auto expectedFiles = textsOf(*definitionExport);
        for (const auto& [name, text] : expectedFiles) {
            QVERIFY2(exportedFiles.contains(name), name.c_str());
            const auto diff = firstDifference(text, exportedFiles.at(name));
            QVERIFY2(diff.isEmpty(), (QByteArray::fromStdString(name) + " " + diff).constData());
        }
        QCOMPARE(exportedFiles.size(), expectedFiles.size());
    }

    void exportIncludesUserChanges()
    {
        const auto session = openSession("lose-one-prometheus", "classroom");
        QVERIFY(session);
        for (const char* node : {"prometheus-1", "prometheus-2"}) {
            auto text = session->exercise().node(node)->files.at("/etc/prometheus/rules.yml");
            text.replace(text.find("InstanceDown"), 12, "SomebodyLeft");
            QVERIFY(session->perform({.fault = "config.set",
                                         .node = node,
                                         .otherNode = {},
                                         .file = "/etc/prometheus/rules.yml",
                                         .text = text},
                lab::Actor::Student));
            QVERIFY(session->perform(
                {.fault = "args.set", .node = node, .otherNode = {}, .flags = {{"query.timeout", {"30s"}}}},
                lab::Actor::Student));
        }
        const auto exportedFiles = exportRunningLab(*session);
        const auto& rules = exportedFiles.at("conf/rules.yml");
        QVERIFY2(rules.contains("alert: SomebodyLeft"), rules.c_str());
        QVERIFY2(rules.contains("for: 1m"), rules.c_str()); // the running lab used a shorter duration
        QVERIFY2(
            exportedFiles.at("compose.yaml").contains("--query.timeout=30s"), exportedFiles.at("compose.yaml").c_str());
    }

    void revertsTimingOverrides_data()
    {
        QTest::addColumn<QString>("currentText");
        QTest::addColumn<QString>("expected");
        QTest::newRow("as it began") << "a:\n  n: 2s\n  i: 1s # a\n"
                                     << "a:\n  i: 30s # a\n";
        QTest::newRow("a line more") << "a:\n  n: 2s\n  i: 1s # a\n  more: 1\n"
                                     << "a:\n  i: 30s # a\n  more: 1\n";
        QTest::newRow("another value") << "a:\n  n: 2s\n  i: 7s # a\n"
                                       << "a:\n  i: 7s # a\n";
        QTest::newRow("another new one") << "a:\n  n: 3s\n  i: 1s # a\n"
                                         << "a:\n  n: 3s\n  i: 30s # a\n";
        QTest::newRow("no YAML any more") << "a: [\n"
                                          << "a: [\n";
    }
    void revertsTimingOverrides()
    {
        QFETCH(const QString, currentText);
        QFETCH(const QString, expected);
        const auto text =
            lab::revertTiming(currentText.toStdString(), "a:\n  i: 30s # a\n", "a:\n  n: 2s\n  i: 1s # a\n");
        QCOMPARE(QString::fromStdString(text), expected);
    }

private:
    static std::unique_ptr<lab::Session> openSession(const std::string& lab, const QString& timing)
    {
        auto session = lab::Session::open({.labFolder = sourceFolder().toStdString() + "/labs/" + lab,
            .runtime = "simulated",
            .timing = timing.toStdString(),
            .headless = true,
            .listener = {}});
        return session ? std::move(*session) : nullptr;
    }

    static std::map<std::string, std::string> exportRunningLab(const lab::Session& session)
    {
        const auto deployment =
            halab::convert::makeDesignDeployment(session.designState({}).design, session.exercise().folder);
        const auto exported =
            halab::exports::exportDeployment(deployment, *halab::exports::findExportTarget("compose"), {});
        if (!exported)
            qWarning("%s", exported.error().toString().c_str());
        return exported ? textsOf(*exported) : std::map<std::string, std::string>();
    }
};

HALAB_TEST(RunningLabTest, "running_lab")
#include "running_lab_test.moc"
