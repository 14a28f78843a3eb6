// Tests that every lab found in labs/ passes all checks with its own solutions, in the classroom timing and the
// simulated world. The same run checks the predictions and challenges. other_timings_test.cpp covers the remaining
// timings, and every_lab_loopback_test.cpp real sockets.

#include "base/gotext.h"
#include "exercise/question.h"
#include "lab/solved_labs.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class EveryLabTest : public QObject {
    Q_OBJECT

    /// Each prediction must show its actual value. The parts of a delay must add up to it.
    static void verifyPredictionHasOutcome(const halab::lab::Step& step, const halab::lab::GuideQuestionView& view)
    {
        QVERIFY2(!view.actualAnswer.empty(), view.id.c_str());
        halab::Duration sum{};
        for (const auto& part : view.latencyParts) {
            QVERIFY(part.duration > halab::Duration::zero() && part.from < part.to);
            sum += part.duration;
        }
        double actualSeconds = 0;
        if (!view.latencyParts.empty())
            QVERIFY(halab::goParseFloat(view.actualAnswer, actualSeconds));
        QVERIFY2(std::abs(actualSeconds - halab::seconds(sum)) < 0.001, (view.id + ": " + view.actualAnswer).c_str());
        if (view.isTime && step.kind.isPrediction) // the solution's answer must suit this timing
            QVERIFY2(std::abs(std::stod(view.answer) - std::stod(view.actualAnswer)) <= 4,
                (view.id + ": " + view.answer + ", not " + view.actualAnswer).c_str());
    }

    /// A challenge's solution must use exactly the "fewest known" number of moves shown to students. The challenge must
    /// also have at least three hints, sorted by cost.
    static void verifyChallenge(const halab::lab::Step& step, const halab::lab::StepView& view)
    {
        QCOMPARE(view.moves->count, step.challenge->fewest);
        QVERIFY(step.hints.size() >= 3 && std::ranges::is_sorted(step.hints, {}, &halab::lab::Hint::cost));
    }

    static void verifyStep(const halab::lab::Step& step, const halab::lab::StepView& view)
    {
        if (step.challenge)
            verifyChallenge(step, view);
        for (const auto& check : step.checks) {
            const auto* question = check.predicate->question();
            if (!question || question->outcome.kind == halab::lab::PredictionOutcome::Kind::None)
                continue;
            const auto shown = std::ranges::find(view.checks, check.id, &halab::lab::CheckView::id);
            QVERIFY2(shown != view.checks.end(), check.id.c_str());
            verifyPredictionHasOutcome(step, shown->questions.front());
        }
    }

private Q_SLOTS:
    void passesWithOwnSolution_data() { lt::addLabAndTimingRows(); }

    void passesWithOwnSolution()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        lt::verifySolutionPasses(*session, 60min);
        const auto guide = session->snapshot().guide;
        lt::verifyPredictionsAreRight(guide);
        if (timing == u"classroom")
            for (std::size_t i = 0; i < guide.steps.size(); ++i)
                verifyStep(session->exercise().steps[i], guide.steps[i]);
    }
};

HALAB_TEST(EveryLabTest, "every_lab")
#include "every_lab_test.moc"
