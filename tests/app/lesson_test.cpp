// Tests presenting a lesson in the simulated world. In every exercise, Space alone must reach the end, and the text
// must be large enough for the back of a room. HALAB_LESSONS="ghost watchdog" (or "all") saves a screenshot of each
// LessonMoment (pause point).

#include "app/lab_window.h"
#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_question_view.h"
#include "gui/teach/present/projector_view.h"
#include "lab/loading/loader.h"
#include "support/registry.h"

#include <QFile>
#include <QStandardPaths>

#include <algorithm>
#include <list>

using namespace halab;
using namespace halab::app;

class LessonTest : public QObject {
    Q_OBJECT

    /// A running lab with its Presenter and projector view.
    struct LessonFixture {
        LabController controller;
        Presenter presenter{controller};
        ProjectorView projector{controller, presenter};
        QString lab;
        int screenshotCount = 0;
        int presses = 0;
        int indexAtLastPress = -1; ///< index of the LessonMoment (pause point) shown at the last key press
        /// texts of the upcoming pause points, as listed in the teacher's notes at the last key press
        QStringList announcedTexts;

        LessonFixture(const QString& name, double speed, const char* timing = "classroom")
            : lab(name)
        {
            projector.resize(1920, 1080);
            projector.setUpdatesEnabled(qEnvironmentVariableIsSet("HALAB_LESSONS")); // paint only for screenshots
            projector.show();
            controller.open({.labFolder = (test::LabWindow::labs() + u'/' + name).toStdString(),
                .runtime = "simulated",
                .timing = timing,
                .speed = speed});
        }

        const LessonMoment* currentMoment() const { return presenter.moments().shown(); }
        static bool waitFor(const std::function<bool()>& condition) { return test::waitFor(condition); }
        bool waitForFirstMoment() const
        {
            return waitFor([this] { return currentMoment() != nullptr; });
        }
        /// Presses Space without waiting for the lesson to reach its next pause point.
        void pressSpace()
        {
            ++presses;
            indexAtLastPress = presenter.moments().shownIndex();
            announcedTexts = presenter.upcomingTexts();
            QTest::keyClick(&projector, Qt::Key_Space);
        }
        bool hasAdvanced() const { return currentMoment() && presenter.moments().shownIndex() > indexAtLastPress; }
        /// Presses Space and waits for the lesson to reach its next pause point. Returns false on timeout.
        bool advance()
        {
            pressSpace();
            return waitFor([this] { return hasAdvanced(); });
        }
        /// Presses Space to advance the teacher's presentation until it pauses at a LessonMoment that satisfies
        /// `matches`. Returns false if the presentation ends or stalls first.
        bool advanceTo(const std::function<bool(const LessonMoment&)>& matches)
        {
            constexpr int pressesMax = 150;
            while (presses < pressesMax && currentMoment() && !matches(*currentMoment()))
                if (presenter.isOver() || !advance())
                    return false;
            return currentMoment() && matches(*currentMoment());
        }
        bool advanceTo(LessonMoment::Kind kind)
        {
            return advanceTo([kind](const LessonMoment& moment) { return moment.kind == kind; });
        }

        /// Returns the texts of all the lesson's pause points and its check results, for use as a failure message.
        const char* diagnostics()
        {
            QStringList lines{lab};
            for (const auto& moment : presenter.moments().all())
                lines << QStringLiteral("%1.%2 %3 | %4")
                             .arg(moment.step)
                             .arg(int(moment.kind))
                             .arg(moment.text, moment.details);
            const auto live = presenter.liveSnapshot();
            for (const auto& step : live ? live->guide.steps : std::vector<lab::StepView>())
                for (const auto& check : step.checks)
                    lines << QString::fromStdString(step.id + '/' + check.id + ' ' +
                        std::string(lab::verdictName(check.verdict)) + ' ' + check.text);
            m_diagnostics = lines.join(u'\n').toUtf8();
            return m_diagnostics.constData();
        }

    private:
        QByteArray m_diagnostics; ///< owns the text returned by diagnostics()
    };

    static qreal pixelSizeOf(const QFont& font)
    {
        return QFontMetricsF(font).height() / QFontMetricsF(Theme::font()).height() * Theme::letter();
    }

    /// Checks that the topology and the question are readable from the back of a room. Returns a description of the
    /// first font that is too small, or an empty string. The minimum font size is 1/30 of the screen height, or 1/33
    /// for the widest topology.
    static QString findTooSmallText(const LessonFixture& lecture)
    {
        const auto* moment = lecture.currentMoment();
        const auto* topology = lecture.projector.topologyView();
        const auto& form = topology->cardStyle();
        const auto columnCount = std::ranges::count_if(
            topology->scene().layout.columns, [](const auto& column) { return column.right > column.left; });
        const int divisor = columnCount >= 5 ? 33 : 30; // five columns leave less space
        const double minPixels = lecture.projector.height() / double(divisor) - 0.5;
        double smallestPixels = 1000;
        for (const auto& font : {form.nameFont(), form.pillFont(), form.targetFont()})
            smallestPixels = std::min(smallestPixels, pixelSizeOf(font) * topology->scale());
        if (smallestPixels < minPixels)
            return QStringLiteral("the picture has letters of %1 pixels").arg(smallestPixels);
        if (const int pixels = lecture.projector.questionView()->layout().fontPixelSize;
            !moment->question.id.isEmpty() && pixels < minPixels)
            return QStringLiteral("the question has letters of %1 pixels").arg(pixels);
        return {};
    }

    static void saveScreenshotIfRequested(LessonFixture& lecture)
    {
        const auto requestedLabs = qEnvironmentVariable("HALAB_LESSONS");
        if (requestedLabs != u"all" && !requestedLabs.split(u' ').contains(lecture.lab))
            return;
        const auto name =
            QStringLiteral("lesson-%1-%2").arg(lecture.lab).arg(++lecture.screenshotCount, 2, 10, QLatin1Char('0'));
        test::saveScreenshot(lecture.projector, name);
    }

    /// Returns the section headings of the lab's notes.md.
    static QStringList noteHeadingsOf(const QString& lab)
    {
        QFile file(test::LabWindow::labs() + u'/' + lab + QStringLiteral("/notes.md"));
        return file.open(QIODevice::ReadOnly) ? LessonNotes::parseMarkdown(QString::fromUtf8(file.readAll())).keys()
                                              : QStringList();
    }

    /// Verifies the lesson's current pause point. It must report no problem, and its text must match the preview in the
    /// teacher's notes. At speed 1, also verifies that the projected text is large enough.
    static void checkMoment(LessonFixture& lecture, double speed)
    {
        constexpr int pressesMax = 120;
        QVERIFY2(lecture.presses <= pressesMax, lecture.diagnostics());
        const auto& moment = *lecture.currentMoment();
        QVERIFY2(moment.kind != LessonMoment::Kind::Problem, lecture.diagnostics());
        QVERIFY2(lecture.announcedTexts.isEmpty() || lecture.announcedTexts.first() == moment.text,
            qPrintable(lecture.lab + u'\n' + lecture.announcedTexts.value(0) + u'\n' + moment.text));
        if (speed != 1)
            return;
        saveScreenshotIfRequested(lecture);
        const auto problem = findTooSmallText(lecture);
        QVERIFY2(problem.isEmpty(), qPrintable(lecture.lab + u'\n' + problem + u'\n' + moment.text));
    }

    /// Verifies that all steps passed, all questions were shown, and every section of the teacher's notes belongs to
    /// one of the lesson's pause points.
    static void checkEnd(LessonFixture& lecture)
    {
        const auto& steps = lecture.presenter.liveSnapshot()->guide.steps;
        for (const auto& step : steps)
            QVERIFY2(step.state == lab::StepState::Passed, lecture.diagnostics());
        int questions = 0, asked = 0;
        for (const auto& step : steps)
            for (const auto& check : step.checks)
                questions += int(check.questions.size());
        for (const auto& moment : lecture.presenter.moments().all())
            asked += int(moment.kind == LessonMoment::Kind::Question);
        QVERIFY2(asked == questions, lecture.diagnostics());
        for (const auto& heading : noteHeadingsOf(lecture.lab))
            QVERIFY2(std::ranges::any_of(lecture.presenter.moments().all(),
                         [&](const LessonMoment& moment) { return moment.key.simplified() == heading; }),
                qPrintable(lecture.lab + u' ' + heading + QStringLiteral(": no moment has these notes")));
    }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        test::LabWindow::useOwnSettings();
        Theme::instance().apply(Theme::Mode::Projector);
    }

    void spaceAloneLeadsToTheEnd_data()
    {
        QTest::addColumn<QStringList>("labs");
        QTest::addColumn<double>("speed");
        const auto machine = makeMachineHost();
        QStringList labIds;
        for (const auto& exercise : lab::listExercises(machine->host().disk(), test::LabWindow::labs().toStdString()))
            labIds << QString::fromStdString(exercise.folder).section(u'/', -1);
        QTest::newRow("lose-one-prometheus") << QStringList{"lose-one-prometheus"} << 1.0; // for the quick tier
        constexpr int batchSize = 8;
        for (const int speed : {1, 4})
            for (int first = 0; first < labIds.size(); first += batchSize)
                QTest::addRow("from %s, speed %d", qPrintable(labIds[first]), speed)
                    << labIds.mid(first, batchSize) << double(speed);
    }

    /// Pressing only the space bar must take each presented lesson to its end. Several lessons run concurrently,
    /// because each spends most of its time waiting for message animations.
    void spaceAloneLeadsToTheEnd()
    {
        QFETCH(QStringList, labs);
        QFETCH(double, speed);
        std::list<LessonFixture> lectures;
        for (const auto& lab : std::as_const(labs))
            lectures.emplace_back(lab, speed);
        while (!lectures.empty() && !QTest::currentTestFailed()) {
            auto advanced = lectures.end();
            const auto anyHasAdvanced = [&] {
                return (advanced = std::ranges::find_if(lectures, &LessonFixture::hasAdvanced)) != lectures.end();
            };
            QVERIFY2(test::waitFor(anyHasAdvanced), lectures.front().diagnostics());
            checkMoment(*advanced, speed);
            if (advanced->presenter.isOver()) {
                checkEnd(*advanced);
                lectures.erase(advanced);
            } else {
                advanced->pressSpace();
            }
        }
    }

    /// The lab does not solve or restart a step that the teacher has begun manually.
    void acceptsStepPerformedByTeacher()
    {
        LessonFixture lecture(QStringLiteral("lose-one-prometheus"), 1);
        QVERIFY2(lecture.waitForFirstMoment(), lecture.diagnostics());
        QVERIFY2(lecture.advanceTo([](const LessonMoment& moment) { return moment.step == 1; }), lecture.diagnostics());
        bool hasRestarted = false;
        connect(&lecture.controller, &LabController::restarting, this, [&] { hasRestarted = true; });
        lecture.controller.perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
        const auto isStopping = [&] {
            const auto& nodes = lecture.presenter.liveSnapshot()->nodes;
            const auto node = std::ranges::find(nodes, std::string("prometheus-2"), &lab::NodeView::name);
            return node != nodes.end() && node->state != lab::NodeState::Running;
        };
        QVERIFY2(LessonFixture::waitFor(isStopping), lecture.diagnostics());
        QVERIFY2(lecture.advanceTo(LessonMoment::Kind::End), lecture.diagnostics());
        QVERIFY2(!hasRestarted && !lecture.presenter.liveSnapshot()->guide.steps[1].solved, lecture.diagnostics());
    }

    void reachesEndDespiteKilledNodes_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("node");
        QTest::newRow("alertmanager-1") << "three-ways-to-leave"
                                        << "alertmanager-1";
        QTest::newRow("an app too early") << "when-will-it-ring"
                                          << "app-2";
        QTest::newRow("the webhook") << "silence-in-a-split"
                                     << "webhook";
    }

    /// The presentation must reach its end even if a node is killed at the start of each step.
    void reachesEndDespiteKilledNodes()
    {
        QFETCH(QString, lab);
        QFETCH(QString, node);
        LessonFixture lecture(lab, 1);
        QVERIFY2(lecture.waitForFirstMoment(), lecture.diagnostics());
        constexpr int pressesMax = 200;
        for (int presses = 0; !lecture.presenter.isOver(); ++presses) {
            QVERIFY2(presses < pressesMax, lecture.diagnostics());
            if (lecture.currentMoment()->kind == LessonMoment::Kind::Step)
                lecture.controller.perform({.fault = "kill", .node = node.toStdString(), .otherNode = {}});
            QVERIFY2(lecture.advance(), lecture.diagnostics());
            QVERIFY(!lecture.currentMoment()->text.isEmpty());
        }
    }

    void showsVotesBeforeAnswer()
    {
        LessonFixture lecture(QStringLiteral("silence-sync"), 1);
        lecture.presenter.setVoteProvider([](const QString& lab, const QString& question) -> QMap<QString, int> {
            if (lab != u"silence-sync" || question != u"how")
                return {};
            return {{QStringLiteral("disk"), 3}, {QStringLiteral("gossip"), 11}};
        });
        lecture.projector.setUpdatesEnabled(true);
        QVERIFY2(
            lecture.waitForFirstMoment() && lecture.advanceTo(LessonMoment::Kind::Question), lecture.diagnostics());
        const auto asked = lecture.currentMoment()->question;
        QCOMPARE(asked.choices.size(), 3);
        const auto isRight = [](const PresentedQuestion::Choice& choice) { return choice.isCorrect; };
        QVERIFY(!asked.hasVotes && std::ranges::none_of(asked.choices, isRight));
        QVERIFY2(lecture.advance(), lecture.diagnostics());
        QCOMPARE(lecture.currentMoment()->kind, LessonMoment::Kind::Votes);
        const auto voted = lecture.currentMoment()->question;
        QVERIFY(voted.hasVotes && std::ranges::none_of(voted.choices, isRight));
        int totalVotes = 0;
        for (const auto& choice : voted.choices)
            totalVotes += choice.votes;
        QCOMPARE(totalVotes, 14);
        test::saveScreenshot(lecture.projector, QStringLiteral("present-votes"));
        QVERIFY2(lecture.advance(), lecture.diagnostics());
        QCOMPARE(lecture.currentMoment()->kind, LessonMoment::Kind::Answer);
        const auto& choices = lecture.currentMoment()->question.choices;
        const auto right = std::ranges::find_if(choices, isRight);
        QVERIFY(right != choices.end());
        QCOMPARE(right->votes, 11);
        test::saveScreenshot(lecture.projector, QStringLiteral("present-answer"));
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
        const auto keyChangesMoment = [&](Qt::Key key) {
            auto* focus = QApplication::focusWidget();
            const int index = stage->presenter().moments().shownIndex();
            if (focus)
                QTest::keyClick(focus, key);
            return focus && teacher.waitFor([&] { return stage->presenter().moments().shownIndex() != index; });
        };
        QVERIFY(keyChangesMoment(Qt::Key_Space) && keyChangesMoment(Qt::Key_Left) && keyChangesMoment(Qt::Key_Right));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_N); // opens the notes, normally on a second screen
        QVERIFY(QTest::qWaitForWindowActive(&stage->notes()));
        QVERIFY(keyChangesMoment(Qt::Key_Left) && keyChangesMoment(Qt::Key_Return));
        QTest::mouseClick(stage->notes().findChild<QWidget*>(QStringLiteral("momentBack")), Qt::LeftButton);
        QVERIFY(keyChangesMoment(Qt::Key_Space));
    }
};

HALAB_TEST(LessonTest, "lesson")
#include "lesson_test.moc"
