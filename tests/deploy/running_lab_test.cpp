// Tests the export of a running lab. It includes the user's changes, but not the intervals shortened by the lab's
// timing.

#include "analysis/running_lab.h"
#include "deploy/export_support.h"
#include "exercise/exercise.h"
#include "lab/session.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class RunningLabTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void unchangedItIsAsWritten_data()
    {
        QTest::addColumn<QString>("timing");
        for (const char* timing : {"workshop", "classroom"})
            for (const char* lab : {"lose-one-prometheus", "watchdog", "one-label-too-many"})
                QTest::addRow("%s %s", lab, timing) << timing;
    }
    void unchangedItIsAsWritten()
    {
        QFETCH(const QString, timing);
        const auto lab = QString::fromLatin1(QTest::currentDataTag()).section(' ', 0, 0).toStdString();
        const auto session = open(lab, timing);
        QVERIFY(session);
        const auto written = exportLab(lab, "compose");
        QVERIFY(written);
        const auto now = exportNow(*session);
        const auto texts = textsOf(*written);
        for (const auto& [name, text] : texts) {
            QVERIFY2(now.contains(name), name.c_str());
            const auto wrong = difference(text, now.at(name));
            QVERIFY2(wrong.isEmpty(), (QByteArray::fromStdString(name) + " " + wrong).constData());
        }
        QCOMPARE(now.size(), texts.size());
    }

    void whatWasChangedIsThere()
    {
        const auto session = open("lose-one-prometheus", "classroom");
        QVERIFY(session);
        for (const char* node : {"prometheus-1", "prometheus-2"}) {
            auto text = session->exercise().node(node)->files.at("/etc/prometheus/rules.yml");
            text.replace(text.find("InstanceDown"), 12, "SomebodyLeft");
            QVERIFY(session->perform(
                {.fault = "config.set", .node = node, .other = {}, .file = "/etc/prometheus/rules.yml", .text = text},
                lab::Actor::Student));
            QVERIFY(session->perform(
                {.fault = "args.set", .node = node, .other = {}, .flags = {{"query.timeout", {"30s"}}}},
                lab::Actor::Student));
        }
        const auto now = exportNow(*session);
        const auto& rules = now.at("conf/rules.yml");
        QVERIFY2(rules.find("alert: SomebodyLeft") != std::string::npos, rules.c_str());
        QVERIFY2(rules.find("for: 1m") != std::string::npos, rules.c_str()); // the running lab used a shorter duration
        QVERIFY2(
            now.at("compose.yaml").find("--query.timeout=30s") != std::string::npos, now.at("compose.yaml").c_str());
    }

    void timingsAreTakenBack_data()
    {
        QTest::addColumn<QString>("now");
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
    void timingsAreTakenBack()
    {
        QFETCH(const QString, now);
        QFETCH(const QString, expected);
        const auto text =
            halab::deploy::withoutTiming(now.toStdString(), "a:\n  i: 30s # a\n", "a:\n  n: 2s\n  i: 1s # a\n");
        QCOMPARE(QString::fromStdString(text), expected);
    }

private:
    static std::unique_ptr<lab::Session> open(const std::string& lab, const QString& timing)
    {
        auto session = lab::Session::open({.labFolder = sourceFolder().toStdString() + "/labs/" + lab,
            .runtime = "simulated",
            .timing = timing.toStdString(),
            .headless = true,
            .listener = {}});
        return session ? std::move(*session) : nullptr;
    }

    static std::map<std::string, std::string> exportNow(const lab::Session& session)
    {
        const auto machine = makeMachineHost();
        const auto& exercise = session.exercise();
        const auto now = halab::deploy::readRunningLab(
            machine->host().disk(), exercise.folder, exercise.timing, session.asLabFiles());
        const auto made = now ? halab::deploy::exportDeployment(*now, *halab::deploy::targetNamed("compose"), {})
                              : tl::unexpected(now.error());
        if (!made)
            qWarning("%s", made.error().toString().c_str());
        return made ? textsOf(*made) : std::map<std::string, std::string>();
    }
};

HALAB_TEST(RunningLabTest, "running_lab")
#include "running_lab_test.moc"
