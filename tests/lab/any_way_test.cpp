// Whoever does the wrong things in a step of any exercise can begin it again, and the lab can solve it from there. A
// seed chooses the deeds; HALAB_SEEDS=5 plays so many of them, HALAB_SEED begins with another, HALAB_LABS=all plays all
// on real sockets, too.

#include "lab/runner/runner.h"
#include "student.h"
#include "support/registry.h"

#include <set>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class AnyWayTest : public QObject {
    Q_OBJECT

    static void labs(const std::string& runtime, const std::function<bool(const std::string& id)>& isPlayed)
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("runtime");
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        const int seeds = std::max(1, qEnvironmentVariableIntValue("HALAB_SEEDS"));
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs")) {
            const auto name = lab.folder.substr(lab.folder.rfind('/') + 1);
            for (int seed = first; seed < first + seeds && isPlayed(name); ++seed)
                QTest::newRow(qPrintable(QString("%1, seed %2").arg(QString::fromStdString(name)).arg(seed)))
                    << QString::fromStdString(lab.folder) << QString::fromStdString(runtime) << seed;
        }
    }

    /// “Try this step again” and the right deeds give all points of the step.
    static void tryAgain(lt::Run& run, const std::string& story)
    {
        const int step = run.step();
        const auto why = run.tryAgain();
        QVERIFY2(why.empty() && run.step() == step, (why + story).c_str());
        QVERIFY2(run.doItRight(), (story + "\n" + lt::describe(*run).toStdString()).c_str());
        const auto view = run.view(step);
        QVERIFY2(view.earned == view.points, (story + "\n" + lt::describe(*run).toStdString()).c_str());
    }

    /// Plays an exercise to its end, with something wrong in each step. Where the right deeds pass the step all the
    /// same, what was wrong stays for the later ones.
    static void play(lt::Run& run, int seed)
    {
        lt::Mischief mischief{std::uint64_t(seed)};
        std::string story;
        while (run.step() >= 0 && !QTest::currentTestFailed()) {
            const int step = run.step();
            story += "\n" + run.spec().id + ": ";
            story += mischief.act(run); // the step may be over then
            const auto way = mischief.below(3);
            if (run.step() != step || (way == 0 && run.doItRight()))
                continue;
            story += way == 2 ? "; solve" : "; again";
            if (way != 2) {
                tryAgain(run, story);
                continue;
            }
            const auto why = run.solve();
            QVERIFY2(
                why.empty() && run.step() != step, (why + story + "\n" + lt::describe(*run).toStdString()).c_str());
        }
        QVERIFY2(run.pass([&] { return run->runner().isFinished(); }, 30min),
            (story + lt::describe(*run).toStdString()).c_str());
    }

private Q_SLOTS:
    void everyExerciseComesToItsEnd_data()
    {
        labs("simulated", [](const auto& /*lab*/) { return true; });
    }
    void everyExerciseComesToItsEnd()
    {
        QFETCH(QString, lab);
        QFETCH(QString, runtime);
        QFETCH(int, seed);
        lt::Run run({.labFolder = lab.toStdString(),
            .runtime = runtime.toStdString(),
            .timing = "classroom",
            .speed = 10,
            .headless = true,
            .solveCounts = true});
        play(run, seed);
    }

    void alsoOnRealSockets_data()
    {
        static const std::set<std::string> few{"silence-sync", "half-a-reload"};
        const bool all = qEnvironmentVariable("HALAB_LABS") == u"all";
        labs("loopback", [all](const auto& lab) { return all || few.contains(lab); });
    }
    void alsoOnRealSockets() { everyExerciseComesToItsEnd(); }
};

HALAB_TEST(AnyWayTest, "any_way")
#include "any_way_test.moc"
