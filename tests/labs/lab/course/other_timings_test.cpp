// Tests that each lab passes with its own solutions in the timings other than "classroom", and that its recording
// keeps the version.

#include "lab/recording/recording_summary.h"
#include "lab/rules/solved_run.h"
#include "lab/student_script.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

class OtherTimingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void passesWithOwnSolution_data() { halab::test::addSweptLabRows(); }
    static void passesWithOwnSolution()
    {
        using namespace halab::lab;
        QFETCH(const halab::test::LabVersion, version);
        auto options = lt::courseLabOptions(version);
        options.records = true;
        auto timings = summarizeExercise(halab::makeMachineHost()->host().disk(), options.labFolder).timings;
        std::erase(timings, "classroom");
        for (const auto& timing : timings) {
            options.timing = timing;
            lt::SolvedRun solved(options);
            solved.play();
            const auto recording = readRecording(solved.session().recording({}).value()).value();
            const auto summary = summarizeRecording(recording).value();
            QVERIFY(summary.matchesRecordedResult);
            QCOMPARE(summary.guide.steps.size(), solved.session().exercise().steps.size());
            QCOMPARE(summary.guide.score, solved.session().runner().score());
        }
    }
};

HALAB_TEST(OtherTimingsTest, "other_timings")
#include "other_timings_test.moc"
