// Tests GuidePanel in isolation with synthetic states: finished steps, feedback on answers, and confirmation before
// points are lost. Also saves screenshots for review.

#include "app/guide/sample_guide.h"
#include "app/painted_texts.h"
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
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using namespace halab::test::guide;
using namespace std::chrono_literals;

class GuideTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void tellsOfMissingEditsBeforeTheReplay()
    {
        PanelFixture window;
        auto guide = guideAtStep(0);
        guide.mode = lab::LabMode::Resuming;
        guide.resumeNote = "Your edits are missing.";
        window.show(guide);
        const auto* label = window.find<WrapLabel>("waitingText");
        QVERIFY(label && label->text().startsWith("Your edits are missing."));
    }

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

    void showsPraiseBelowRightAnswer()
    {
        PanelFixture window;
        auto guide = guideAtQuestion("its peer's log entry said it was done");
        auto& check = guide.steps[2].checks[1];
        check.verdict = lab::ExerciseVerdict::Pass;
        check.text = "Yes.";
        window.show(guide);
        const auto* message = window.find<WrapLabel>("told");
        QVERIFY(message);
        QVERIFY(window.find<ChoiceButton>("choice:its peer's log entry said it was done")->y() < message->y());
        QVERIFY(message->y() < window.find<ChoiceButton>("choice:it could not reach the webhook")->y());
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

        window.panel.showNotRunning();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QVERIFY2(!window.find<QPushButton>("cureLink"), "a lab that has failed offers no repair");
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
};

HALAB_TEST(GuideTest, "guide")
#include "guide_test.moc"
