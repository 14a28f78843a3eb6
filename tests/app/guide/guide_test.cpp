// Tests GuidePanel in isolation with synthetic states: finished steps, feedback on answers, and confirmation before
// points are lost. Also saves screenshots for review.

#include "app/painted_texts.h"
#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/check_row.h"
#include "gui/learn/guide/duration_breakdown_bar.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/prediction_view.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/learn/guide/step_card.h"
#include "support/registry.h"

#include <QApplication>
#include <QCursor>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class GuideTest : public QObject {
    Q_OBJECT

    static lab::CheckView makeCheck(
        const char* title, lab::ExerciseVerdict verdict, double elapsed, int points, const char* text)
    {
        lab::CheckView out;
        out.id = out.title = title;
        out.verdict = verdict;
        out.elapsed = Duration(std::int64_t(elapsed * 1e9));
        out.windowTo = 10s;
        out.points = points;
        out.earned = verdict == lab::ExerciseVerdict::Pass ? points : 0;
        out.text = text;
        return out;
    }

    static lab::StepView makeStep(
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

    static lab::StepView makePassedPredictionStep()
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
                .duration = tenths * 100ms,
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

    static lab::StepView makePassedStopStep()
    {
        using lab::ExerciseVerdict;
        auto out = makeStep("stop", "Stop one Prometheus", "do", lab::StepState::Passed,
            {makeCheck("The survivor sees it down", ExerciseVerdict::Pass, 0.48, 5,
                 "up went to 0 after 480 ms, on prometheus-1."),
                makeCheck("The alert fires", ExerciseVerdict::Pass, 4.7, 15, "It fires 4.7 s after the stop."),
                makeCheck("One notification arrives", ExerciseVerdict::Pass, 6.7, 20,
                    "One notification, 6.7 s after the stop, sent by alertmanager-1.")});
        out.mistakes = {
            {.answer = {}, .message = "This exercise is about Prometheus. Please let both Alertmanagers run."}};
        return out;
    }

    /// Returns a current step whose question was answered with `answer`. Non-empty `feedback` marks the answer as
    /// wrong.
    static lab::StepView makeQuestionStep(const char* answer, const char* feedback)
    {
        auto why = makeCheck("Why it kept quiet",
            *feedback ? lab::ExerciseVerdict::Fail : lab::ExerciseVerdict::Unknown, 0, 5, feedback);
        why.windowTo = {};
        why.questions.push_back({.id = "why",
            .prompt = "Why did the other Alertmanager not send?",
            .choices = {"it never got the alert", "its peer's log entry said it was done",
                "it could not reach the webhook", "the alert was silenced"},
            .answer = answer,
            .name = "Why it kept quiet",
            .feedback = feedback});
        auto guard =
            makeCheck("It sent nothing, and no second one follows", lab::ExerciseVerdict::Unknown, 4.3, 10, "");
        guard.running = guard.mustHoldThroughout = true;
        guard.windowTo = 5s;
        guard.remaining = 700ms;
        guard.progress = 0.86;
        auto out = makeStep("one", "Exactly one, and why", "explain", lab::StepState::Current,
            {makeCheck("The other decided not to send", lab::ExerciseVerdict::Pass, 3, 5, ""), why, guard});
        out.hints = {{.text = "The quiet one is alertmanager-2.", .cost = 5, .available = true, .shown = false},
            {.text = "Read its last decision.", .cost = 5, .available = true, .shown = false}};
        return out;
    }

    static lab::GuideView makeGuide(std::vector<lab::StepView> steps, int current)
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
    // Returns a four-step guide at its third step, which is makeQuestionStep(answer, feedback).
    static lab::GuideView guideAtQuestion(const char* answer = "", const char* feedback = "")
    {
        return makeGuide({makePassedPredictionStep(), makePassedStopStep(), makeQuestionStep(answer, feedback),
                             makeStep("back", "Bring it back", "do", lab::StepState::Waiting,
                                 {makeCheck("One resolved message", lab::ExerciseVerdict::Unknown, 0, 5, "")})},
            2);
    }

    /// Returns the sample guide with the step at index `current` active. 4 means finished.
    static lab::GuideView guideAtStep(int current)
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
            Theme::instance().apply(Theme::Mode::Light);
            panel.resize(size);
            panel.QWidget::show();
            [this] { QVERIFY(QTest::qWaitForWindowActive(&panel)); }();
        }
        void show(const lab::GuideView& guide)
        {
            panel.show(guide);
            test::waitForStableLayout();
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
            for (const auto mode : {Theme::Mode::Light, Theme::Mode::Dark}) {
                Theme::instance().apply(mode);
                test::saveScreenshot(panel,
                    QStringLiteral("guide-%1-%2")
                        .arg(QLatin1String(name),
                            mode == Theme::Mode::Light ? QStringLiteral("light") : QStringLiteral("dark")));
            }
            Theme::instance().apply(Theme::Mode::Light);
        }
        bool isInView(QWidget* widget) const
        {
            const auto* view = panel.findChild<QScrollArea*>()->viewport();
            return view->rect().contains(QRect(widget->mapTo(view, QPoint()), widget->size()));
        }

        GuidePanel panel;
    };

private Q_SLOTS:
    void messageOfPassedCheckReplacesBareTime()
    {
        for (const std::string message : {"", "Each entry arrived in time."}) {
            CheckRow row;
            row.show(makeCheck("Five notifications", lab::ExerciseVerdict::Pass, 1, 5, message.c_str()));
            QString shown;
            for (const auto* label : row.findChildren<QLabel*>())
                shown += label->text();
            QCOMPARE(shown.contains(u"after 1"), message.empty());
        }
    }

    void mistakeDoesNotLookLikeWaiting()
    {
        for (const bool isMistake : {false, true}) {
            auto check = makeCheck("It notifies", lab::ExerciseVerdict::Unknown, 1, 5, isMistake ? "Wrong node." : "");
            check.running = true;
            check.reportsMistake = isMistake;
            CheckRow row;
            row.show(check);
            const auto* detail = row.findChildren<WrapLabel*>().last();
            QCOMPARE(detail->text(), isMistake ? "Wrong node." : "At most 9 s more.");
            QCOMPARE(detail->property("role").toString(), isMistake ? "error" : "muted");
            QCOMPARE(row.findChild<ScoreBar*>()->isHidden(), isMistake);
        }
    }

    void finishedStepLeadsWithItsLesson_data()
    {
        QTest::addColumn<QString>("takeaway");
        QTest::addColumn<QString>("headline");
        QTest::newRow("with a takeaway") << "Only one sent it."
                                         << "Only one sent it.";
        QTest::newRow("an older lab") << ""
                                      << "Stop one Prometheus";
    }
    void finishedStepLeadsWithItsLesson()
    {
        QFETCH(QString, takeaway);
        PanelFixture window;
        window.show(guideAtStep(1));
        auto guide = guideAtStep(2);
        guide.steps[1].takeaway = takeaway.toStdString();
        window.show(guide);
        const auto* headline = window.find<WrapLabel>("stepHeadline");
        QTEST(headline->text(), "headline");
        const auto visibleText = [&] {
            QString out;
            for (const auto* label : window.panel.findChildren<WrapLabel*>())
                if (label->isVisible())
                    out += label->text();
            return out;
        };
        for (const auto* label : window.panel.findChildren<QLabel*>())
            if (label->isVisible() && label != headline)
                QVERIFY2(label->fontInfo().pixelSize() < headline->fontInfo().pixelSize(), qPrintable(label->text()));
        QVERIFY(visibleText().contains(u"One notification, 6.7 s after the stop"));
        QVERIFY(!visibleText().contains(u"both were ready to send") && !visibleText().contains(u"The alert fires"));
        auto* details = window.find<QToolButton>("stepDetails");
        QCOMPARE(details->text(), "3 checks passed");
        details->click();
        test::waitForStableLayout();
        QVERIFY(visibleText().contains(u"both were ready to send") && visibleText().contains(u"The alert fires"));
    }

    void predictionsDoNotCountAsPassedChecks()
    {
        PanelFixture window;
        window.show(guideAtStep(0));
        window.show(guideAtStep(1));
        QCOMPARE(window.find<QToolButton>("stepDetails")->text(), "Instruction");
    }

    void hourglassMeansWaitingForServers_data()
    {
        QTest::addColumn<int>("windowSeconds");
        QTest::addColumn<bool>("hasHourglass");
        QTest::newRow("the servers have ten seconds") << 10 << true;
        QTest::newRow("the student has an hour") << 3600 << false;
        QTest::newRow("no time limit") << 0 << false;
    }
    void hourglassMeansWaitingForServers()
    {
        QFETCH(const int, windowSeconds);
        auto check = makeCheck("You opened the silences", lab::ExerciseVerdict::Unknown, 0, 5, "");
        check.running = true;
        check.windowTo = windowSeconds * 1s;
        CheckRow row(nullptr);
        row.show(check);
        QTEST(row.findChild<RowMark*>()->mark() == CardRow::Mark::Current, "hasHourglass");
    }

    void resultHasLessonsThenScoreThenOneButton()
    {
        PanelFixture window({316, 860});
        auto done = guideAtStep(4);
        done.finishText = "The two Prometheus servers share nothing.";
        window.panel.setNextExercise(QStringLiteral("Stopped, crashed, asleep"));
        window.show(done);
        QList<int> tops;
        for (const char* name : {"finishHeading", "finishScore", "finishNext", "finishHome"})
            tops << window.find<QWidget>(name)->mapTo(&window.panel, QPoint()).y();
        QVERIFY(std::ranges::is_sorted(tops));
        for (const auto* button : window.panel.findChildren<QPushButton*>())
            if (button->isVisible())
                QCOMPARE(
                    button->property("kind").toString(), button->objectName() == u"finishNext" ? "primary" : "link");
    }

    void reopensFinishedSteps()
    {
        for (const int width : {316, 540}) {
            PanelFixture window({width, width == 316 ? 1150 : 900});
            window.show(guideAtQuestion());
            auto* first = window.panel.findChild<QAbstractButton*>("segment:predict");
            QVERIFY(first);
            QVERIFY(!window.panel.findChild<DurationBreakdownBar*>());
            first->click();
            auto* bar = window.panel.findChild<DurationBreakdownBar*>();
            QVERIFY(bar && bar->isVisible());
            QCOMPARE(bar->accessibleName(),
                QStringLiteral("6.7 seconds: scrape fails 0.5, rules look 0.2, the rule holds 4.0, the group waits "
                               "2.0. Your answer: 3."));
            QCOMPARE(first->accessibleName(), QStringLiteral("Step 1, Predict, done, 10 of 10 points"));
            window.saveScreenshots(width == 316 ? "finished-narrow" : "finished-wide");
            Q_EMIT window.panel.stepBar()->stepClicked(1);
            QVERIFY(!bar->isVisible());
            // feedback on mistakes is hidden once the step is done
            for (const auto* label : window.panel.findChildren<WrapLabel*>())
                QVERIFY(!label->text().contains(QStringLiteral("Please let both Alertmanagers run")));
        }
    }

    void newStepKeepsFocusAndPreviousStepVisible()
    {
        PanelFixture window;
        auto before = guideAtQuestion();
        before.steps[1].state = lab::StepState::Current;
        before.steps[2].state = lab::StepState::Waiting;
        before.currentStep = 1;
        window.show(before);
        auto* focus = QApplication::focusWidget();
        window.show(guideAtQuestion());
        QCOMPARE(QApplication::focusWidget(), focus);
        const auto isOpen = [&] { return window.panel.findChild<StepCard*>(QStringLiteral("step:stop"))->isVisible(); };
        QVERIFY(isOpen());
        window.show(guideAtQuestion("it never got the alert", "Look at the alerts it holds."));
        QVERIFY(!isOpen());
    }

    void showsFeedbackBelowWrongAnswer()
    {
        PanelFixture window({316, 560});
        window.show(guideAtQuestion());
        const char* feedback = "Prometheus sends to every Alertmanager. Look at the alerts it holds.";
        window.show(guideAtQuestion("it never got the alert", feedback));
        auto* message = window.find<WrapLabel>("told");
        QVERIFY(message);
        QCOMPARE(message->text(), QLatin1String(feedback));
        QTRY_VERIFY_WITH_TIMEOUT(window.isInView(message), test::waitTimeoutMs);
        auto* chosen = window.find<ChoiceButton>("choice:it never got the alert");
        auto* next = window.find<ChoiceButton>("choice:its peer's log entry said it was done");
        QVERIFY(chosen->geometry().bottom() < message->y() && message->y() < next->y());
        QVERIFY(next->isEnabled());
        window.saveScreenshots("wrong-answer");
    }

    void hintIsNotHighlightedWhileOnlyTimePasses()
    {
        PanelFixture window;
        auto guide = guideAtStep(1);
        auto& step = guide.steps[1];
        step.hints = {{.text = "Look at the peers.", .available = true, .due = true}};
        for (auto& check : step.checks)
            check.verdict = lab::ExerciseVerdict::Pass;
        step.checks.back().verdict = lab::ExerciseVerdict::Unknown;
        step.checks.back().points = 4;
        for (const int secondsLeft : {0, 35}) {
            step.checks.back().remaining = std::chrono::seconds{secondsLeft};
            window.show(guide);
            QCOMPARE(window.find<QPushButton>("hint")->property("kind") == "primary", secondsLeft == 0);
        }
    }

    void solvingNeedsConfirmation()
    {
        PanelFixture window({316, 860});
        QSignalSpy solved(&window.panel, &GuidePanel::solveRequested);
        window.show(guideAtQuestion());
        window.find<QToolButton>("solve")->click();
        QCOMPARE(solved.size(), 0);
        auto* notYet = window.find<QPushButton>("solveNotYet");
        QVERIFY(notYet);
        QCOMPARE(QApplication::focusWidget(), static_cast<QWidget*>(notYet));
        window.saveScreenshots("solve-question");
        notYet->click();
        QVERIFY(!window.find<QPushButton>("solveNow"));
        window.panel.askToSolve();
        window.find<QPushButton>("solveNow")->click();
        QCOMPARE(solved.size(), 1);
    }

    void showsPlayButtonIfStepDefinesOne()
    {
        PanelFixture window;
        QSignalSpy played(&window.panel, &GuidePanel::playRequested);
        auto guide = guideAtQuestion();
        window.show(guide);
        QVERIFY(!window.find<QPushButton>("play"));
        guide.steps[2].playButtonText = "Post the alert & wait";
        window.show(guide);
        auto* button = window.find<QPushButton>("play");
        QVERIFY(button);
        QCOMPARE(button->text(), QStringLiteral("Post the alert && wait"));
        button->click();
        QCOMPARE(played.size(), 1);
    }

    void obstacleButtonsRequestRepair()
    {
        PanelFixture window({316, 420});
        lab::GuideView waiting =
            makeGuide({makeStep("stop", "Stop one Prometheus", "do", lab::StepState::Waiting, {})}, -1);
        waiting.ready = false;
        waiting.waitingFor = "prometheus-2 finds all four targets up";
        waiting.obstacles = {{.text = "You stopped prometheus-2.", .node = "prometheus-2", .repairAction = "start"}};
        window.show(waiting);
        std::string repairCommand;
        connect(&window.panel, &GuidePanel::repairRequested, this, [&](const lab::LabCommand& command) {
            repairCommand = command.fault + ' ' + command.node + ' ' + command.otherNode;
        });
        auto* button = window.find<QPushButton>("cure:prometheus-2");
        QVERIFY(button);
        window.saveScreenshots("obstacle");
        button->click();
        QCOMPARE(repairCommand, std::string("start prometheus-2 "));

        waiting.obstacles = {
            {.text = "A link is cut.", .node = "app", .repairAction = "heal", .otherNode = "prometheus-1"},
            {.text = "It is running again.", .node = "webhook", .repairAction = {}}};
        window.show(waiting);
        QVERIFY(!window.find<QPushButton>("cure:webhook"));
        window.find<QPushButton>("cureLink")->click();
        QCOMPARE(repairCommand, std::string("heal app prometheus-1"));
    }

    /// The guide scrolls a new obstacle into view, even if the student has scrolled to the bottom. An obstacle is a
    /// problem that blocks the step, such as a stopped node. The obstacle's card appears above the step.
    void scrollsToNewObstacle()
    {
        PanelFixture window({290, 300});
        auto guideView = guideAtQuestion();
        window.show(guideView);
        auto* bar = window.panel.findChild<QScrollArea*>()->verticalScrollBar();
        bar->triggerAction(QScrollBar::SliderToMaximum);
        QVERIFY(bar->value() > 0);
        guideView.obstacles = {{.text = "app-2 is stopped.", .node = "app-2", .repairAction = "start"}};
        window.show(guideView);
        const auto* card = window.find<QFrame>("obstacles");
        QTRY_COMPARE_WITH_TIMEOUT(card->visibleRegion().boundingRect(), card->rect(), test::waitTimeoutMs);
    }

    void predictionsFitANarrowGuide()
    {
        lab::GuideQuestionView question;
        question.name = "Number of notifications";
        question.answer = question.actualAnswer = "2";
        PredictionView view({question}, false);
        view.setFixedWidth(
            QFontMetrics(view.font()).horizontalAdvance(QStringLiteral("notifications your answer")) + 30);
        view.show();
        QCOMPARE(test::findTextPaintProblems(view), QStringList());
    }

    void resultListsLostPoints()
    {
        PanelFixture window({316, 860});
        auto done = guideAtQuestion();
        done.steps[2].state = done.steps[3].state = lab::StepState::Passed;
        done.steps[2].checks[1].verdict = done.steps[2].checks[2].verdict = lab::ExerciseVerdict::Pass;
        done.steps[2].checks[1].earned = 2;
        done.steps[2].checks[1].wrongAnswers = 1;
        done.steps[2].checks[2].earned = 10;
        done.steps[2].earned = 17;
        done.steps[3].solved = true;
        done.steps[3].title = "Does it come back?";
        done.steps[3].commands = {"Started prometheus-2."};
        done.currentStep = -1;
        done.hintCost = 5;
        done.finished = true;
        done.verdict = lab::ExerciseVerdict::Pass;
        done.score = 82;
        done.finishText = "The two Prometheus servers share nothing: each saw for itself, and the survivor told.";
        window.show(done);
        QVERIFY(!window.find<QPushButton>("finishNext"));
        window.panel.setNextExercise(QStringLiteral("Stopped, crashed, asleep"));
        QSignalSpy next(&window.panel, &GuidePanel::nextExerciseRequested);
        QVERIFY(window.find<QPushButton>("finishNext"));
        QCOMPARE(window.find<WrapLabel>("losses")->text(),
            QStringLiteral(
                "−3  Why it kept quiet: right on the second try\n−5  Does it come back? (solved by the lab)\n"
                "−5  hints"));
        const auto* predictions = window.find<QWidget>("predictions");
        QVERIFY(predictions && predictions->findChild<DurationBreakdownBar*>());
        window.saveScreenshots("finish");
        window.find<QPushButton>("finishNext")->click();
        QCOMPARE(next.size(), 1);
        Q_EMIT window.panel.stepBar()->stepClicked(3);
        window.saveScreenshots("done-by-the-lab");
    }

    /// A finished step stays on screen until the student continues, even if later steps pass
    /// meanwhile.
    void defersResultUntilStepsAreRead()
    {
        PanelFixture window;
        window.show(guideAtStep(1));
        window.show(guideAtStep(2));
        window.show(guideAtStep(4));
        QVERIFY(window.find<StepCard>("step:stop") && !window.find<QPushButton>("finishHome"));
        auto* next = window.find<QPushButton>("nextStep");
        QVERIFY(next);
        for (const char* step : {"step:one", "step:back"}) {
            QCOMPARE(next->text(), QStringLiteral("Next step"));
            next->click();
            QVERIFY(window.find<StepCard>(step) && !window.find<QPushButton>("finishHome"));
        }
        QCOMPARE(next->text(), QStringLiteral("Show the result"));
        next->click();
        QTRY_VERIFY_WITH_TIMEOUT(window.find<QPushButton>("finishHome"), test::waitTimeoutMs);
        QVERIFY(!window.find<StepCard>("step:back") && !next->isVisible());
    }

    /// If two steps pass at once, the guide still shows each step in turn. This happens when the student does
    /// the next step's work before answering a question.
    void showsStepThatPassedImmediately()
    {
        PanelFixture window;
        window.show(guideAtStep(0));
        window.show(guideAtStep(2));
        auto* next = window.find<QPushButton>("nextStep");
        QVERIFY(next && window.find<StepCard>("step:predict"));
        next->click();
        QVERIFY(window.find<StepCard>("step:stop") && !window.find<StepCard>("step:one"));
        next->click();
        QVERIFY(window.find<StepCard>("step:one") && !next->isVisible());

        auto watching = guideAtStep(4); // all steps are done, but checks are still running
        watching.finished = false;
        window.show(watching);
        QVERIFY(window.find<StepCard>("step:one"));
        next->click();
        QVERIFY(window.find<StepCard>("step:back") && !next->isVisible());
        window.show(guideAtStep(4));
        QCOMPARE(next->text(), QStringLiteral("Show the result"));
    }

    void showsPredictionOutcomeInStepThatRevealsIt()
    {
        PanelFixture window({380, 760});
        auto guide = guideAtStep(1);
        window.show(guide);
        QVERIFY(!window.find<QFrame>("predictionAnswers"));
        auto count = guide.steps[0].checks[0].questions[0];
        count.actualAnswer = "2";
        const lab::GuideQuestionView choice{.id = "c",
            .prompt = "Who sends?",
            .choices = {"both", "one"},
            .answer = "one",
            .actualAnswer = "one",
            .explanation = "One waited."};
        guide.steps[1].predictions = {count, guide.steps[0].checks[1].questions[0], choice};
        const auto outcomeTexts = [&] {
            QStringList out;
            if (const auto* answers = window.find<QFrame>("predictionAnswers"))
                for (const auto* label : answers->findChildren<QLabel*>())
                    if (label->isVisible())
                        out << label->text().simplified();
            return out.join(u'|');
        };
        const auto expected = QStringLiteral("How many?|2|You said 1.|After how many seconds?|6.7 s|You said 3 s.|"
                                             "Who sends?|You said “one”. That was right.|One waited.");
        window.show(guide);
        QCOMPARE(outcomeTexts(), expected);
        guide.steps[1].state = lab::StepState::Passed;
        guide.steps[2].state = lab::StepState::Current;
        guide.currentStep = 2;
        window.show(guide);
        QCOMPARE(outcomeTexts(), expected); // still shown with the finished step
        const auto* bar = window.find<QFrame>("predictionAnswers")->findChild<DurationBreakdownBar*>();
        QVERIFY(bar && bar->accessibleName().startsWith(u"6.7 seconds: scrape fails 0.5"));
        window.saveScreenshots("prediction-answered");
    }

    void headerNamesDisplayedStep()
    {
        PanelFixture window;
        const auto headerText = [&] { return window.panel.stepBar()->text()->text(); };
        const auto scoredGuideAt = [](int current) {
            auto guide = guideAtStep(current);
            for (int i = 0; i < int(guide.steps.size()); ++i)
                guide.steps[std::size_t(i)].earned = i < current ? 25 : 0;
            guide.score = 25 * current;
            return guide;
        };
        window.show(scoredGuideAt(0));
        QCOMPARE(headerText(), QStringLiteral("Step 1 of 4 · 0 points"));
        window.show(scoredGuideAt(1));
        QCOMPARE(headerText(), QStringLiteral("Step 1 of 4 · 25 points"));
        window.show(scoredGuideAt(4)); // the others pass while the first is read
        QCOMPARE(headerText(), QStringLiteral("Step 1 of 4 · 25 points"));
        for (const char* text : {"Step 2 of 4 · 50 points", "Step 3 of 4 · 75 points", "Step 4 of 4 · 100 points",
                 "Finished · 100 points"}) {
            window.find<QPushButton>("nextStep")->click();
            QCOMPARE(headerText(), QString::fromUtf8(text));
        }
        Q_EMIT window.panel.stepBar()->stepClicked(1);
        QCOMPARE(headerText(), QStringLiteral("Step 2 of 4 · 100 points"));
    }

    /// After a step is restarted by replaying the run, the guide shows that step and not an earlier one. The guide
    /// receives only some of the replay's intermediate states.
    void showsRestartedStepAfterReplay()
    {
        PanelFixture window;
        for (const int lastSeenStep : {-1, 0}) {
            window.show(guideAtStep(2));
            window.panel.clear();
            auto before = guideAtStep(lastSeenStep);
            before.ready = lastSeenStep >= 0;
            before.mode = lab::LabMode::Replaying;
            window.show(before);
            window.show(guideAtStep(2));
            QVERIFY(window.find<StepCard>("step:one") && !window.find<StepCard>("step:stop"));
        }
    }

    void jumpsToCurrentStepOnMistake()
    {
        PanelFixture window;
        auto guide = guideAtStep(3);
        window.show(guideAtStep(2));
        window.show(guide);
        window.show(guide);
        QVERIFY(window.find<StepCard>("step:one") && !window.find<StepCard>("step:back"));
        guide.steps[3].mistakes = {{.answer = {}, .message = "This step needs it."}};
        window.show(guide);
        QVERIFY(window.find<StepCard>("step:back") && !window.find<StepCard>("step:one"));
    }

    void whatIfButtonKeepsHeightAfterThemeChange()
    {
        PanelFixture window({316, 860});
        auto done = guideAtStep(4);
        done.forks = {{.title = "The first Alertmanager crashes before it sends the notification",
            .description = {},
            .stepId = "stop"}};
        window.show(done);
        auto* fork = window.find<QPushButton>("fork:0");
        QVERIFY(fork);
        const auto hasFullHeight = [&] { return fork->height() >= fork->sizeHint().height(); };
        QTRY_VERIFY_WITH_TIMEOUT(hasFullHeight(), test::waitTimeoutMs);
        Theme::instance().apply(Theme::Mode::Dark);
        test::waitForStableLayout();
        QVERIFY(hasFullHeight());
        Theme::instance().apply(Theme::Mode::Light);
    }

    /// The "next exercise" button ignores clicks for a moment if it appears under the pointer. That can happen just
    /// after the student has clicked an answer.
    void resultIgnoresClickRightAfterAppearing()
    {
        PanelFixture window({316, 860});
        window.panel.setNextExercise(QStringLiteral("Stopped, crashed, asleep"));
        window.show(guideAtStep(4));
        auto* next = window.find<QPushButton>("finishNext");
        QVERIFY(next);
        QWidget* result = next->parentWidget()->parentWidget();
        QCursor::setPos(next->mapToGlobal(next->rect().center()));
        result->hide();
        result->show();
        QSignalSpy nextSpy(&window.panel, &GuidePanel::nextExerciseRequested);
        QTest::mouseClick(next, Qt::LeftButton);
        QCOMPARE(nextSpy.size(), 0);
        const auto clickIsAccepted = [&] {
            QTest::mouseClick(next, Qt::LeftButton);
            return !nextSpy.isEmpty();
        };
        QVERIFY(test::waitFor(clickIsAccepted));
    }
};

HALAB_TEST(GuideTest, "guide")
#include "guide_test.moc"
