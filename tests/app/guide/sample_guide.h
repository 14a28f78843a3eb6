#pragma once

// Synthetic guide states, and a GuidePanel that shows them, for the tests of the guide.

#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/learn/guide/guide_panel.h"

#include <QScrollArea>
#include <QTest>

namespace halab::test::guide {

inline lab::CheckView makeCheck(
    const char* title, lab::ExerciseVerdict verdict, double elapsed, int points, const char* text)
{
    lab::CheckView out;
    out.id = out.title = title;
    out.verdict = verdict;
    out.elapsed = Duration(std::int64_t(elapsed * 1e9));
    out.windowTo = std::chrono::seconds{10};
    out.points = points;
    out.earned = verdict == lab::ExerciseVerdict::Pass ? points : 0;
    out.text = text;
    return out;
}

inline lab::StepView makeStep(
    const char* id, const char* title, const char* kind, lab::StepState state, std::vector<lab::CheckView> checks)
{
    lab::StepView out;
    out.id = id;
    out.title = title;
    out.kind = lab::stepKindNamed(kind);
    out.state = state;
    out.text = "Two Alertmanagers had the alert, both were ready to send, one message came.";
    out.checks = std::move(checks);
    for (const auto& checkView : out.checks) {
        out.points += checkView.points;
        out.earned += checkView.earned;
    }
    return out;
}

inline lab::StepView makePassedPredictionStep()
{
    auto count = makeCheck("Notifications about it", lab::ExerciseVerdict::Pass, 0, 5, "Noted.");
    count.questions.push_back({.id = "n",
        .prompt = "How many?",
        .choices = {},
        .min = 0,
        .max = 10,
        .answer = "1",
        .name = "Notifications about the stopped server",
        .actualAnswer = "1"});
    auto time = makeCheck("Seconds", lab::ExerciseVerdict::Pass, 0, 5, "Noted.");
    const auto part = [](const char* text, const char* meaning, int tenths) {
        return lab::LatencyPart{.text = text,
            .colorRole = meaning,
            .duration = std::chrono::milliseconds{tenths * 100},
            .from = 1,
            .to = 2,
            .boundsText = "prometheus-2 has stopped → prometheus-1 finds it down"};
    };
    time.questions.push_back({.id = "s",
        .prompt = "After how many seconds?",
        .choices = {},
        .min = 0,
        .max = 600,
        .answer = "3",
        .name = "Seconds until the first",
        .actualAnswer = "6.7",
        .isTime = true,
        .latencyParts = {part("scrape fails", "scrape", 5), part("rules look", "pending", 2),
            part("the rule holds", "alert", 40), part("the group waits", "notification", 20)}});
    return makeStep("predict", "Predict", "predict", lab::StepState::Passed, {count, time});
}

inline lab::StepView makePassedStopStep()
{
    using lab::ExerciseVerdict;
    auto out = makeStep("stop", "Stop one Prometheus", "do", lab::StepState::Passed,
        {makeCheck("The survivor sees it down", ExerciseVerdict::Pass, 0.48, 5,
             "up went to 0 after 480 ms, on prometheus-1."),
            makeCheck("The alert fires", ExerciseVerdict::Pass, 4.7, 15, "It fires 4.7 s after the stop."),
            makeCheck("One notification arrives", ExerciseVerdict::Pass, 6.7, 20,
                "One notification, 6.7 s after the stop, sent by alertmanager-1.")});
    out.mistakes = {{.answer = {}, .message = "This exercise is about Prometheus. Please let both Alertmanagers run."}};
    return out;
}

/// Returns a current step whose question was answered with `answer`. Non-empty `feedback` marks the answer as
/// wrong.
inline lab::StepView makeQuestionStep(const char* answer, const char* feedback)
{
    auto why = makeCheck(
        "Why it kept quiet", *feedback ? lab::ExerciseVerdict::Fail : lab::ExerciseVerdict::Unknown, 0, 5, feedback);
    why.windowTo = {};
    why.questions.push_back({.id = "why",
        .prompt = "Why did the other Alertmanager not send?",
        .choices = {"it never got the alert", "its peer's log entry said it was done", "it could not reach the webhook",
            "the alert was silenced"},
        .answer = answer,
        .name = "Why it kept quiet",
        .feedback = feedback});
    auto guard = makeCheck("It sent nothing, and no second one follows", lab::ExerciseVerdict::Unknown, 4.3, 10, "");
    guard.running = guard.mustHoldThroughout = true;
    guard.windowTo = std::chrono::seconds{5};
    guard.remaining = std::chrono::milliseconds{700};
    guard.progress = 0.86;
    auto out = makeStep("one", "Exactly one, and why", "explain", lab::StepState::Current,
        {makeCheck("The other decided not to send", lab::ExerciseVerdict::Pass, 3, 5, ""), why, guard});
    out.hints = {{.text = "The quiet one is alertmanager-2.", .cost = 5, .available = true, .shown = false},
        {.text = "Read its last decision.", .cost = 5, .available = true, .shown = false}};
    return out;
}

inline lab::GuideView makeGuide(std::vector<lab::StepView> steps, int current)
{
    lab::GuideView out;
    out.labId = "made-up";
    out.steps = std::move(steps);
    out.currentStep = current;
    out.ready = true;
    for (const auto& stepView : out.steps)
        out.score += stepView.earned;
    return out;
}

/// Returns a four-step guide at its third step, which is makeQuestionStep(answer, feedback).
inline lab::GuideView guideAtQuestion(const char* answer = "", const char* feedback = "")
{
    return makeGuide({makePassedPredictionStep(), makePassedStopStep(), makeQuestionStep(answer, feedback),
                         makeStep("back", "Bring it back", "do", lab::StepState::Waiting,
                             {makeCheck("One resolved message", lab::ExerciseVerdict::Unknown, 0, 5, "")})},
        2);
}

/// Returns the sample guide with the step at index `current` active. 4 means finished.
inline lab::GuideView guideAtStep(int current)
{
    auto out = guideAtQuestion();
    for (int i = 0; i < int(out.steps.size()); ++i)
        out.steps[std::size_t(i)].state = i < current ? lab::StepState::Passed
            : i == current                            ? lab::StepState::Current
                                                      : lab::StepState::Waiting;
    out.finished = current == int(out.steps.size());
    out.currentStep = out.finished ? -1 : current;
    return out;
}

/// A GuidePanel shown as the active window.
struct PanelFixture {
    explicit PanelFixture(QSize size = {316, 760})
    {
        app::Theme::instance().apply(app::Theme::Mode::Light);
        panel.resize(size);
        panel.QWidget::show();
        [this] { QVERIFY(QTest::qWaitForWindowActive(&panel)); }();
    }
    void show(const lab::GuideView& guide)
    {
        panel.show(guide);
        waitForStableLayout();
    }
    /// Returns the first visible child with this object name, or nullptr.
    template <class T> T* find(const char* name) const
    {
        const auto candidates = panel.findChildren<T*>(QLatin1String(name));
        for (auto* widget : candidates)
            if (widget->isVisible())
                return widget;
        return nullptr;
    }
    /// Saves screenshots of the panel in the light and dark themes.
    void saveScreenshots(const char* name)
    {
        for (const auto mode : {app::Theme::Mode::Light, app::Theme::Mode::Dark}) {
            app::Theme::instance().apply(mode);
            saveScreenshot(panel,
                QStringLiteral("guide-%1-%2")
                    .arg(QLatin1String(name),
                        mode == app::Theme::Mode::Light ? QStringLiteral("light") : QStringLiteral("dark")));
        }
        app::Theme::instance().apply(app::Theme::Mode::Light);
    }
    bool isInView(QWidget* widget) const
    {
        const auto* view = panel.findChild<QScrollArea*>()->viewport();
        return view->rect().contains(QRect(widget->mapTo(view, QPoint()), widget->size()));
    }

    app::GuidePanel panel;
};

} // namespace halab::test::guide
