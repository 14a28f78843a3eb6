// Tests presenting a lesson in the simulated world, with the window's Presenter. demo_test.cpp tests the scenes
// themselves.

#include "app/lab_window.h"
#include "app/teach/live_scenes.h"
#include "common/talk/talk.h"
#include "gui/teach/present/caption_panel.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "lab/loading/loader.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/sweep.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QStandardPaths>

#include <algorithm>
#include <list>

using namespace halab;
using namespace halab::app;

class LessonTest : public QObject {
    Q_OBJECT

    using Kind = lab::Scene::Kind;

    /// A running lab with its Presenter and projector view.
    struct LessonFixture {
        LabController controller;
        StateHistory history;
        QMetaObject::Connection adding = connect(&controller, &LabController::eventsArrived, &controller,
            [this](const lab::EventBatch& events) { history.add(*events); });
        QMetaObject::Connection clearing =
            connect(&controller, &LabController::opened, &controller, [this] { history.clear(); });
        Presenter presenter{controller, history};
        ProjectorView projector{controller, presenter};
        QString lab;
        Qt::Key key;
        int presses = 0, indexAtLastPress = -1;

        explicit LessonFixture(const QString& name, double speed = 1, Qt::Key nextKey = Qt::Key_Space)
            : lab(name)
            , key(nextKey)
        {
            projector.resize(1280, 720);
            projector.setUpdatesEnabled(false);
            projector.show();
            controller.open({.labFolder = (test::LabWindow::labs() + u'/' + name).toStdString(),
                .runtime = "simulated",
                .timing = "classroom",
                .speed = speed});
        }

        const lab::Scene& scene() const { return presenter.shown()->scene; }
        bool hasAdvanced() const { return presenter.shownIndex() > indexAtLastPress; }
        bool waitForScene() const
        {
            return test::waitFor([this] { return hasAdvanced(); });
        }
        void press()
        {
            ++presses;
            indexAtLastPress = presenter.shownIndex();
            QTest::keyClick(&projector, key);
        }
        bool advance()
        {
            press();
            return waitForScene();
        }
        /// Advances to the first scene that satisfies `matches`. Returns false if the demo ends or stalls first.
        bool advanceTo(const std::function<bool(const lab::Scene&)>& matches)
        {
            constexpr int pressesMax = 150;
            while (waitForScene() && !matches(scene()))
                if (presses >= pressesMax || presenter.isOver() || !advance())
                    return false;
            return hasAdvanced();
        }
        bool advanceTo(Kind kind)
        {
            return advanceTo([kind](const lab::Scene& shown) { return shown.kind == kind; });
        }
        /// Performs a command as the teacher, and waits for its scene.
        bool improvise(const char* fault, const std::string& node)
        {
            presenter.goTo(int(presenter.frames().size()) - 1);
            indexAtLastPress = presenter.shownIndex();
            controller.perform({.fault = fault, .node = node, .otherNode = {}});
            return waitForScene();
        }
        int countScenes(Kind kind) const
        {
            return int(
                std::ranges::count(presenter.frames(), kind, [](const SceneFrame& frame) { return frame.scene.kind; }));
        }

        /// Returns the texts of all scenes, for use as a failure message.
        const char* diagnostics()
        {
            m_diagnostics = lab.toStdString();
            for (const auto& frame : presenter.frames())
                m_diagnostics += '\n' + frame.scene.lead + " | " + frame.scene.caption + " | " + frame.scene.details;
            return m_diagnostics.c_str();
        }

    private:
        std::string m_diagnostics; ///< owns the text returned by diagnostics()
    };

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        QStandardPaths::setTestModeEnabled(true);
        test::LabWindow::useOwnSettings();
        Theme::instance().apply(Theme::Mode::Projector);
    }

    void spaceAloneLeadsToTheEnd_data()
    {
        QTest::addColumn<QStringList>("labs");
        QTest::addColumn<bool>("usesClicker");
        QStringList labIds = test::sweptLabs();
        const auto talk = planTrackTalk(test::LabWindow::labs().toStdString(), "half-day", {}).value();
        for (const auto& part : talk.parts) // talk_test.cpp presents these
            labIds.removeOne(QString::fromStdString(part.labFolder).section(u'/', -1));
        QTest::newRow("lose-one-prometheus") << QStringList{"lose-one-prometheus"} << false; // for the quick tier
        constexpr int batchSize = 8;
        for (const bool usesClicker : {false, true})
            for (int first = 0; first < labIds.size(); first += batchSize)
                QTest::addRow("from %s, %s", qPrintable(labIds[first]), usesClicker ? "clicker" : "space")
                    << labIds.mid(first, batchSize) << usesClicker;
    }

    /// One key must take each demo to its end, through the scenes of its slides. Several run concurrently, because each
    /// often waits for its engine.
    void spaceAloneLeadsToTheEnd()
    {
        QFETCH(QStringList, labs);
        QFETCH(bool, usesClicker);
        std::list<LessonFixture> lectures;
        for (const auto& lab : std::as_const(labs))
            lectures.emplace_back(lab, usesClicker ? 4 : 1, usesClicker ? Qt::Key_PageDown : Qt::Key_Space);
        QString differences;
        while (!lectures.empty()) {
            auto advanced = lectures.end();
            const auto anyHasAdvanced = [&] {
                return (advanced = std::ranges::find_if(lectures, &LessonFixture::hasAdvanced)) != lectures.end();
            };
            QVERIFY2(test::waitFor(anyHasAdvanced), lectures.front().diagnostics());
            QVERIFY2(advanced->scene().kind != Kind::Interruption, advanced->diagnostics());
            QVERIFY2(advanced->presenter.shownIndex() == advanced->indexAtLastPress + 1, advanced->diagnostics());
            if (!advanced->presenter.isOver()) {
                advanced->press();
                continue;
            }
            if (!usesClicker)
                differences += test::compareWithSlides(advanced->presenter.frames(), advanced->controller.options());
            lectures.erase(advanced);
        }
        QVERIFY2(differences.isEmpty(), qPrintable(differences));
    }

    void chartSceneGetsItsSamples()
    {
        LessonFixture lecture(QStringLiteral("store-away"));
        QVERIFY2(lecture.advanceTo(Kind::Chart), lecture.diagnostics());
        QVERIFY(test::waitFor([&] { return lecture.presenter.shown()->chart.status == 200; }));
        QVERIFY(lecture.presenter.shown()->chart.body.contains("values"));
    }

    /// The lab does not solve or restart a step that the teacher has begun manually.
    void acceptsStepPerformedByTeacher()
    {
        LessonFixture lecture(QStringLiteral("three-ways-to-leave"));
        QVERIFY2(lecture.advanceTo([](const lab::Scene& scene) { return scene.step == 2; }), lecture.diagnostics());
        QVERIFY2(lecture.improvise("stop", "alertmanager-1"), lecture.diagnostics());
        QVERIFY2(lecture.advanceTo(Kind::Summary), lecture.diagnostics());
        QVERIFY2(lecture.countScenes(Kind::Interruption) == 0, lecture.diagnostics());
        QVERIFY(!lecture.presenter.liveSnapshot()->guide.steps[2].solved);
    }

    /// Without alertmanager-1, the lab's own captions would say that its peer sends nothing.
    void describesOwnFaultAndAnnouncesTheReturn()
    {
        LessonFixture lecture(QStringLiteral("lose-one-prometheus"));
        const auto isFiring = [](const lab::Scene& scene) { return scene.caption.starts_with("The alert is firing"); };
        QVERIFY2(lecture.advanceTo(isFiring), lecture.diagnostics());
        QVERIFY2(lecture.improvise("kill", "alertmanager-1"), lecture.diagnostics());
        QCOMPARE(lecture.scene().caption, std::string("We killed alertmanager-1."));
        const auto isTakenOver = [](const lab::Scene& scene) {
            return scene.caption ==
                "alertmanager-2 has notified webhook that InstanceDown (prometheus-2:9090) is firing.";
        };
        QVERIFY2(lecture.advanceTo(isTakenOver), lecture.diagnostics());
        lecture.projector.setUpdatesEnabled(true);
        test::saveScreenshot(lecture.projector, QStringLiteral("present-improvised"));
        QVERIFY2(lecture.advanceTo(Kind::Interruption), lecture.diagnostics());
        QCOMPARE(lecture.scene().details, std::string("Next, the clock goes back to the start of step 2."));
        test::saveScreenshot(lecture.projector, QStringLiteral("present-return"));
        QVERIFY2(lecture.advanceTo(Kind::Summary), lecture.diagnostics());
        const auto& frames = lecture.presenter.frames();
        const auto clockOf = [&](qsizetype i) { return frames[i].snapshot->now - frames[i].snapshot->startedAt; };
        for (qsizetype i = 1; i < frames.size(); ++i)
            QCOMPARE(clockOf(i) < clockOf(i - 1), frames[i - 1].scene.kind == Kind::Interruption);
    }

    void faultStartsFromShownSceneAndHomeReturns()
    {
        LessonFixture lecture(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(lecture.advanceTo(Kind::Summary), lecture.diagnostics());
        auto& presenter = lecture.presenter;
        while (presenter.shownIndex() > 0 && !lecture.scene().caption.starts_with("The alert is pending"))
            presenter.back();
        const int index = presenter.shownIndex();
        const auto cards = test::summarizeScene(*presenter.shown());
        const QSignalSpy menus(&lecture.projector, &ProjectorView::nodeMenuRequested);
        Q_EMIT lecture.projector.topologyView()->nodeMenuRequested("alertmanager-1", {});
        QVERIFY(menus.isEmpty() && test::waitFor([&] { return !menus.isEmpty(); }));
        QCOMPARE(presenter.shownIndex(), index);
        QCOMPARE(presenter.liveSnapshot()->guide.currentStep, 1);
        QCOMPARE(test::summarizeScene(*presenter.shown()), cards);
        QVERIFY2(lecture.improvise("kill", "alertmanager-1") && lecture.advance(), lecture.diagnostics());
        QVERIFY(presenter.isImprovising());
        QTest::keyClick(&lecture.projector, Qt::Key_Home);
        QVERIFY(test::waitFor([&] { return presenter.visibleFrame().scene.lead == lecture.scene().lead; }));
        QCOMPARE(test::summarizeScene(*presenter.shown()), cards);
        QVERIFY2(
            lecture.advance() && lecture.scene().caption.starts_with("The alert is firing"), lecture.diagnostics());
    }

    void showsVotesBeforeAnswer()
    {
        LessonFixture lecture(QStringLiteral("silence-sync"));
        lecture.presenter.setVoteProvider([](const QString& question) -> QMap<QString, int> {
            if (question != u"how")
                return {};
            return {{QStringLiteral("disk"), 3}, {QStringLiteral("gossip"), 11}};
        });
        lecture.projector.setUpdatesEnabled(true);
        const auto choices = [&] {
            QStringList out;
            for (const auto& choice : sceneTextsOf(*lecture.presenter.shown()).choices)
                out << QString::number(choice.votes) + (choice.isCorrect ? " correct" : "");
            out.sort();
            return out.join(", ");
        };
        QVERIFY2(lecture.advanceTo(Kind::Question), lecture.diagnostics());
        QCOMPARE(choices(), "-1, -1, -1");
        QVERIFY2(lecture.advance(), lecture.diagnostics());
        QCOMPARE(choices(), "0, 11, 3");
        QVERIFY(lecture.projector.findChild<QWidget*>("voteBoard")->isVisible());
        test::saveScreenshot(lecture.projector, QStringLiteral("present-votes"));
        QVERIFY2(lecture.advance(), lecture.diagnostics());
        QCOMPARE(choices(), "11 correct");
    }

    void barsAddUpToTheNumberOfVoters()
    {
        for (unsigned seed = 0; seed < 200; ++seed) {
            QRandomGenerator random(seed);
            const int voterCount = random.bounded(1, 601), largest = random.bounded(1, 601);
            const auto randomNumber = [&](bool isTime) {
                const int limit = random.bounded(10) == 0 ? 600 : largest; // some guesses are wild
                return QString::number(isTime ? random.bounded(10 * limit + 1) / 10.0 : random.bounded(limit + 1));
            };
            lab::SceneQuestion question{.id = "n", .isNumber = true, .isTime = seed % 2 == 0, .isCount = seed % 2 == 1};
            SceneFrame asked{{.scene = {.kind = Kind::Question, .question = question}}};
            for (int i = 0; i < voterCount; ++i)
                ++asked.votes[randomNumber(question.isTime)];
            const auto truth = randomNumber(question.isTime);
            question.choices = {{.id = truth.toStdString(), .text = {}, .isCorrect = true}};
            SceneFrame revealed{{.scene = {.kind = Kind::Takeaway, .outcomes = {question}}}};
            revealed.votes = asked.votes;
            revealed.outcome = 0;
            for (const auto* frame : {&asked, &revealed}) {
                const auto bars = sceneTextsOf(*frame).choices;
                int sum = 0, markedCount = 0;
                for (const auto& bar : bars) {
                    sum += bar.votes;
                    markedCount += int(bar.isCorrect && bar.text.contains(truth));
                }
                QVERIFY2(sum == voterCount && bars.size() <= 9 && markedCount == int(frame == &revealed),
                    qPrintable(QString::number(seed)));
            }
        }
    }

    void listsFewNumbersInOrder()
    {
        SceneFrame frame{
            {.scene = {.kind = Kind::Question, .question = {.id = "s", .isNumber = true, .isTime = true}}}};
        frame.votes = {{QStringLiteral("30"), 4}, {QStringLiteral("4"), 12}};
        const auto choices = sceneTextsOf(frame).choices;
        QCOMPARE(choices.size(), 2);
        QCOMPARE(choices[0].text + ", " + choices[1].text, "4 s, 30 s");
    }

    /// The keys must work as soon as the presentation opens, without a mouse click first.
    void keysControlLessonInBothWindows()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(teacher.waitFor([&] { return teacher.snapshot() && teacher.snapshot()->guide.currentStep == 0; }),
            teacher.story());
        teacher.key(Qt::Key_F5);
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage && QTest::qWaitForWindowActive(&stage->projector()));
        QVERIFY(teacher.waitFor([&] { return stage->presenter().shown() != nullptr; }));
        const auto keyChangesScene = [&](Qt::Key key) {
            auto* focus = QApplication::focusWidget();
            const int index = stage->presenter().shownIndex();
            if (focus)
                QTest::keyClick(focus, key);
            return focus && teacher.waitFor([&] { return stage->presenter().shownIndex() != index; });
        };
        QVERIFY(keyChangesScene(Qt::Key_Space) && keyChangesScene(Qt::Key_Left) && keyChangesScene(Qt::Key_Right));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_N); // opens the notes, normally on a second screen
        QVERIFY(QTest::qWaitForWindowActive(&stage->notes()));
        QVERIFY(keyChangesScene(Qt::Key_Left) && keyChangesScene(Qt::Key_Return));
        QTest::mouseClick(stage->notes().findChild<QWidget*>(QStringLiteral("momentBack")), Qt::LeftButton);
        QVERIFY(keyChangesScene(Qt::Key_Space));
    }
};

HALAB_TEST(LessonTest, "lesson")
#include "lesson_test.moc"
