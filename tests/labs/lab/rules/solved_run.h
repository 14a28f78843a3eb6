#pragma once

// The one run in which a lab solves itself, and the rules that hold for every such run. The other headers of this
// folder have rules about what a student could do instead. Each of them starts from a step of this run, in a fork.

#include "base/gotext.h"
#include "exercise/question.h"
#include "host/vocabulary.h"
#include "lab/solved_labs.h"
#include "lab/student.h"
#include "lab/words/step_timeline.h"

#include <functional>
#include <map>

namespace halab::test::lab {

/// Each prediction must show its actual value. The parts of a delay must add up to it.
inline void verifyPredictionHasOutcome(const halab::lab::Step& step, const halab::lab::GuideQuestionView& view)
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

/// A challenge's solution must use exactly the "fewest known" number of moves shown to students. Its hints must be
/// sorted by cost.
inline void verifySolvedChallenge(const halab::lab::Step& step, const halab::lab::StepView& view)
{
    QCOMPARE(view.moves->count, step.challenge->fewest);
    QVERIFY(std::ranges::is_sorted(step.hints, {}, &halab::lab::Hint::cost));
}

inline void verifySolvedStep(const halab::lab::Step& step, const halab::lab::StepView& view)
{
    if (step.challenge)
        verifySolvedChallenge(step, view);
    for (const auto& check : step.checks) {
        const auto* question = check.predicate->question();
        if (!question || question->outcome.kind == halab::lab::PredictionOutcome::Kind::None)
            continue;
        const auto shown = std::ranges::find(view.checks, check.id, &halab::lab::CheckView::id);
        QVERIFY2(shown != view.checks.end(), check.id.c_str());
        verifyPredictionHasOutcome(step, shown->questions.front());
    }
}

class SolvedRun {
public:
    /// Called when a step is ready for the student. It must not change the run.
    using StepRule = std::function<void(StudentRun&)>;

    explicit SolvedRun(halab::lab::SessionOptions options)
        : m_run((
              options.listener = [this](const Event& event) { noteEvent(event); }, options))
    {
    }

    halab::lab::Session& session() const { return *m_run; }

    /// Solves each step, and verifies the result.
    void play(const StepRule& beforeStep = [](StudentRun& /*run*/) {})
    {
        const auto& runner = m_run->runner();
        for (int solved = -1; !runner.isFinished() && m_run->solveError().empty();) {
            const auto isNewStep = [&] {
                return runner.isReady() && runner.currentStep() > solved && !m_run->isSolving() &&
                    !runner.isPreparing();
            };
            QVERIFY2(m_run.runUntil([&] { return isNewStep() || runner.isFinished() || !m_run->solveError().empty(); },
                         std::chrono::hours{1}),
                describe(*m_run).constData());
            if (!isNewStep())
                continue;
            solved = runner.currentStep();
            beforeStep(m_run);
            (void)m_run->solveStep();
        }
        verifySolutionPasses(*m_run, std::chrono::seconds{1});
        verifyGuide();
        verifyTimeline();
    }

private:
    using TimelineBlock = halab::lab::TimelineBlock;

    void noteEvent(const Event& event)
    {
        m_timeline.onEvent(event);
        if (event.kind.starts_with("notif") || event.kind == kind::groupFlush)
            m_events[event.kind][event.id] = event;
    }

    void verifyGuide() const
    {
        const auto snapshot = m_run->snapshot();
        const auto& exercise = m_run->exercise();
        QVERIFY(exercise.part != halab::lab::LabPart::Long || !exercise.isChallenge() ||
            exercise.steps.front().hints.size() >= 3);
        verifyPredictionsAreRight(snapshot.guide);
        if (snapshot.timing == "classroom")
            for (std::size_t i = 0; i < snapshot.guide.steps.size(); ++i)
                verifySolvedStep(exercise.steps[i], snapshot.guide.steps[i]);
    }

    /// Each received notification and each flush must appear exactly once in the timeline. Its blocks for
    /// notifications, flushes, retries and peer waits must have the same node and time as their trace event.
    void verifyTimeline()
    {
        using enum TimelineBlock::Kind;
        const std::map<TimelineBlock::Kind, std::string> sources{{Received, kind::notificationReceived},
            {Flush, kind::groupFlush}, {PeerWait, kind::notifyWait}, {Notification, kind::notificationSend},
            {Retry, kind::notificationFailed}, {FailedRetry, kind::notificationFailed}};
        const Time now = m_run->world().now();
        for (const auto& row : m_timeline.rows({}, {.from = m_run->startedAt(), .to = now}, now)) {
            for (const auto& block : row.blocks) {
                if (!sources.contains(block.kind))
                    continue;
                const auto event = m_events[sources.at(block.kind)].extract(block.event);
                QVERIFY2(!event.empty(), block.sentence.c_str());
                QVERIFY2(event.mapped().node == block.node && event.mapped().at == block.from, block.sentence.c_str());
                if (block.kind == PeerWait && !block.isOpen())
                    QVERIFY(seconds(block.to - block.from) < event.mapped().fieldNumber("wait") + 0.01);
            }
        }
        QCOMPARE(m_events[kind::notificationReceived].size(), std::size_t{0});
        QCOMPARE(m_events[kind::groupFlush].size(), std::size_t{0});
    }

    halab::lab::StepTimelineBuilder m_timeline;
    std::map<std::string, std::map<EventId, Event>> m_events; ///< By kind, and then by ID.
    StudentRun m_run;
};

} // namespace halab::test::lab
