// Tests that labs pass with their own solutions on real sockets. Each takes about ten seconds, so only a sample runs
// unless HALAB_LABS=all is set.

#include "lab/solved_labs.h"
#include "support/real_time.h"

#include <algorithm>
#include <set>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class EveryLabLoopbackTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void passesWithOwnSolution_data()
    {
        QTest::addColumn<QString>("lab");
        const std::set<std::string> sampleLabs{"silence-sync", "split-brain", "half-a-reload", "tell-every-one"};
        const bool allLabs = qEnvironmentVariable("HALAB_LABS") == u"all";
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        for (const auto& lab : halab::lab::listExercises(disk, lt::sourceFolder() + "/labs")) {
            const auto name = lab.folder.substr(lab.folder.rfind('/') + 1);
            if (!allLabs && !sampleLabs.contains(name))
                continue;
            const auto exercise = halab::lab::loadExercise(disk, lab.folder, "classroom");
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            if (std::ranges::contains(exercise->runtimes, "loopback"))
                QTest::newRow(name.c_str()) << QString::fromStdString(lab.folder);
        }
    }

    void passesWithOwnSolution()
    {
        QFETCH(QString, lab);
        const auto session = halab::lab::Session::open({.labFolder = lab.toStdString(),
            .runtime = "loopback",
            .timing = "classroom",
            .speed = 5,
            .headless = true,
            .solveCounts = true});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        lt::verifySolutionPasses(**session, 10min);
    }
};

HALAB_REAL_TIME_TEST(EveryLabLoopbackTest, "every_lab_loopback")
#include "every_lab_loopback_test.moc"
