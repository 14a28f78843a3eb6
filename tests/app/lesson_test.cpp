// Presents every exercise in the simulated world, and tests that Space alone reaches the end and that the text is
// readable from the back of a room. HALAB_LESSONS="ghost watchdog" (or "all") saves a screenshot of each moment
// (slide).

#include "app/lab_window.h"
#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/question_view.h"
#include "gui/teach/present/stage.h"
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
    struct Lecture {
        LabController controller;
        Presenter presenter{controller};
        ProjectorView projector{controller, presenter};
        QString lab;
        int kept = 0;
        int presses = 0;
        int pressedAt = -1; ///< index of the moment shown at the last key press
        QStringList coming; ///< upcoming moments listed in the teacher's notes at the last key press

        Lecture(const QString& name, double speed, const char* timing = "classroom")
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

        const Moment* shown() const { return presenter.moments().shown(); }
        static bool waitFor(const std::function<bool()>& there) { return test::waitFor(there); }
        bool begins() const
        {
            return waitFor([this] { return shown() != nullptr; });
        }
        /// Presses Space without waiting for the next moment.
        void beginPress()
        {
            ++presses;
            pressedAt = presenter.moments().place();
            coming = presenter.coming();
            QTest::keyClick(&projector, Qt::Key_Space);
        }
        bool hasMoved() const { return shown() && presenter.moments().place() > pressedAt; }
        /// Presses Space and waits for the next moment. Returns false on timeout.
        bool press()
        {
            beginPress();
            return waitFor([this] { return hasMoved(); });
        }
        /// Presses Space until the current moment matches. Returns false if the lesson ends or stalls first.
        bool reaches(const std::function<bool(const Moment&)>& wanted)
        {
            constexpr int pressesMax = 150;
            while (presses < pressesMax && shown() && !wanted(*shown()))
                if (presenter.isOver() || !press())
                    return false;
            return shown() && wanted(*shown());
        }
        bool reaches(Moment::Kind kind)
        {
            return reaches([kind](const Moment& moment) { return moment.kind == kind; });
        }

        /// Returns all moments and check results, for use as a failure message.
        const char* story()
        {
            QStringList lines{lab};
            for (const auto& moment : presenter.moments().all())
                lines << QStringLiteral("%1.%2 %3 | %4")
                             .arg(moment.step)
                             .arg(int(moment.kind))
                             .arg(moment.text, moment.more);
            const auto live = presenter.live();
            for (const auto& step : live ? live->guide.steps : std::vector<lab::StepView>())
                for (const auto& check : step.checks)
                    lines << QString::fromStdString(step.id + '/' + check.id + ' ' +
                        std::string(lab::verdictName(check.verdict)) + ' ' + check.text);
            m_story = lines.join(u'\n').toUtf8();
            return m_story.constData();
        }

    private:
        QByteArray m_story; ///< owns the text returned by diagnostics()
    };

    static qreal pixelsOf(const QFont& font)
    {
        return QFontMetricsF(font).height() / QFontMetricsF(Theme::font()).height() * Theme::letter();
    }

    /// Describes any text that is too small for the back of the room, or returns an empty string. The minimum is 1/30
    /// of the screen height, slightly less for the widest topology.
    static QString tooSmall(const Lecture& lecture)
    {
        const auto* moment = lecture.shown();
        const auto* picture = lecture.projector.picture();
        const auto& form = picture->cardForm();
        const int parts = lecture.lab == u"tell-every-one" ? 33 : 30; // five columns leave less space
        const double wanted = lecture.projector.height() / double(parts) - 0.5;
        double least = 1000;
        for (const auto& font : {form.nameFont(), form.pillFont(), form.targetFont()})
            least = std::min(least, pixelsOf(font) * picture->scale());
        if (least < wanted)
            return QStringLiteral("the picture has letters of %1 pixels").arg(least);
        if (const int pixels = lecture.projector.questionView()->layout().pixels;
            !moment->question.id.isEmpty() && pixels < wanted)
            return QStringLiteral("the question has letters of %1 pixels").arg(pixels);
        return {};
    }

    static void keepPicture(Lecture& lecture)
    {
        const auto wanted = qEnvironmentVariable("HALAB_LESSONS");
        if (wanted != u"all" && !wanted.split(u' ').contains(lecture.lab))
            return;
        const auto name = QStringLiteral("lesson-%1-%2").arg(lecture.lab).arg(++lecture.kept, 2, 10, QLatin1Char('0'));
        test::saveScreenshot(lecture.projector, name);
    }

    /// Returns the section headings of the lab's notes.md.
    static QStringList notesOf(const QString& lab)
    {
        QFile file(test::LabWindow::labs() + u'/' + lab + QStringLiteral("/notes.md"));
        return file.open(QIODevice::ReadOnly) ? LessonNotes::partsOf(QString::fromUtf8(file.readAll())).keys()
                                              : QStringList();
    }

    /// Verifies that the current moment is no error, is the one announced in the notes, and (at speed 1) is readable.
    static void checkMoment(Lecture& lecture, double speed)
    {
        constexpr int pressesMax = 120;
        QVERIFY2(lecture.presses <= pressesMax, lecture.story());
        const auto& now = *lecture.shown();
        QVERIFY2(now.kind != Moment::Kind::Trouble, lecture.story());
        QVERIFY2(lecture.coming.isEmpty() || lecture.coming.first() == now.text,
            qPrintable(lecture.lab + u'\n' + lecture.coming.value(0) + u'\n' + now.text));
        if (speed != 1)
            return;
        keepPicture(lecture);
        const auto small = tooSmall(lecture);
        QVERIFY2(small.isEmpty(), qPrintable(lecture.lab + u'\n' + small + u'\n' + now.text));
    }

    /// Verifies that all steps passed, all questions were shown, and every section of the notes belongs to a moment.
    static void checkEnd(Lecture& lecture)
    {
        const auto& steps = lecture.presenter.live()->guide.steps;
        for (const auto& step : steps)
            QVERIFY2(step.state == lab::StepState::Passed, lecture.story());
        int questions = 0, asked = 0;
        for (const auto& step : steps)
            for (const auto& check : step.checks)
                questions += int(check.questions.size());
        for (const auto& moment : lecture.presenter.moments().all())
            asked += int(moment.kind == Moment::Kind::Question);
        QVERIFY2(asked == questions, lecture.story());
        for (const auto& heading : notesOf(lecture.lab))
            QVERIFY2(std::ranges::any_of(lecture.presenter.moments().all(),
                         [&](const Moment& moment) { return moment.key.simplified() == heading; }),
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
        QStringList all;
        for (const auto& one : lab::listExercises(machine->host().disk(), test::LabWindow::labs().toStdString()))
            all << QString::fromStdString(one.folder).section(u'/', -1);
        QTest::newRow("lose-one-prometheus") << QStringList{"lose-one-prometheus"} << 1.0; // for the quick tier
        constexpr int together = 8;
        for (const int speed : {1, 4})
            for (int first = 0; first < all.size(); first += together)
                QTest::addRow("from %s, speed %d", qPrintable(all[first]), speed)
                    << all.mid(first, together) << double(speed);
    }

    /// Several lessons run concurrently, because each spends most of its time waiting for message animations.
    void spaceAloneLeadsToTheEnd()
    {
        QFETCH(QStringList, labs);
        QFETCH(double, speed);
        std::list<Lecture> lectures;
        for (const auto& lab : std::as_const(labs))
            lectures.emplace_back(lab, speed);
        while (!lectures.empty() && !QTest::currentTestFailed()) {
            auto one = lectures.end();
            const auto hasOneMoved = [&] {
                return (one = std::ranges::find_if(lectures, &Lecture::hasMoved)) != lectures.end();
            };
            QVERIFY2(test::waitFor(hasOneMoved), lectures.front().story());
            checkMoment(*one, speed);
            if (one->presenter.isOver()) {
                checkEnd(*one);
                lectures.erase(one);
            } else {
                one->beginPress();
            }
        }
    }

    /// The lab does not solve or restart a step that the teacher has begun manually.
    void whatIsDoneByHandCounts()
    {
        Lecture lecture(QStringLiteral("lose-one-prometheus"), 1);
        QVERIFY2(lecture.begins(), lecture.story());
        QVERIFY2(lecture.reaches([](const Moment& moment) { return moment.step == 1; }), lecture.story());
        bool hasRestarted = false;
        connect(&lecture.controller, &LabController::restarting, this, [&] { hasRestarted = true; });
        lecture.controller.perform({.fault = "stop", .node = "prometheus-2", .other = {}});
        const auto isStopping = [&] {
            const auto& nodes = lecture.presenter.live()->nodes;
            const auto node = std::ranges::find(nodes, std::string("prometheus-2"), &lab::NodeView::name);
            return node != nodes.end() && node->state != lab::NodeState::Running;
        };
        QVERIFY2(Lecture::waitFor(isStopping), lecture.story());
        QVERIFY2(lecture.reaches(Moment::Kind::End), lecture.story());
        QVERIFY2(!hasRestarted && !lecture.presenter.live()->guide.steps[1].solved, lecture.story());
    }

    void nothingThatSomebodyDoesStopsIt_data()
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

    /// Kills a node at the start of each step.
    void nothingThatSomebodyDoesStopsIt()
    {
        QFETCH(QString, lab);
        QFETCH(QString, node);
        Lecture lecture(lab, 1);
        QVERIFY2(lecture.begins(), lecture.story());
        constexpr int pressesMax = 200;
        for (int presses = 0; !lecture.presenter.isOver(); ++presses) {
            QVERIFY2(presses < pressesMax, lecture.story());
            if (lecture.shown()->kind == Moment::Kind::Step)
                lecture.controller.perform({.fault = "kill", .node = node.toStdString(), .other = {}});
            QVERIFY2(lecture.press(), lecture.story());
            QVERIFY(!lecture.shown()->text.isEmpty());
        }
    }

    void aClassHasVoted()
    {
        Lecture lecture(QStringLiteral("silence-sync"), 1);
        lecture.presenter.setVotes([](const QString& lab, const QString& question) -> QMap<QString, int> {
            if (lab != u"silence-sync" || question != u"how")
                return {};
            return {{QStringLiteral("disk"), 3}, {QStringLiteral("gossip"), 11}};
        });
        lecture.projector.setUpdatesEnabled(true);
        QVERIFY2(lecture.begins() && lecture.reaches(Moment::Kind::Question), lecture.story());
        const auto asked = lecture.shown()->question;
        QCOMPARE(asked.choices.size(), 3);
        const auto isRight = [](const AskedQuestion::Choice& choice) { return choice.isRight; };
        QVERIFY(!asked.hasVotes && std::ranges::none_of(asked.choices, isRight));
        QVERIFY2(lecture.press(), lecture.story());
        QCOMPARE(lecture.shown()->kind, Moment::Kind::Votes);
        const auto voted = lecture.shown()->question;
        QVERIFY(voted.hasVotes && std::ranges::none_of(voted.choices, isRight));
        int all = 0;
        for (const auto& choice : voted.choices)
            all += choice.votes;
        QCOMPARE(all, 14);
        test::saveScreenshot(lecture.projector, QStringLiteral("present-votes"));
        QVERIFY2(lecture.press(), lecture.story());
        QCOMPARE(lecture.shown()->kind, Moment::Kind::Answer);
        const auto& choices = lecture.shown()->question.choices;
        const auto right = std::ranges::find_if(choices, isRight);
        QVERIFY(right != choices.end());
        QCOMPARE(right->votes, 11);
        test::saveScreenshot(lecture.projector, QStringLiteral("present-answer"));
    }

    /// Includes the first key press, before any click.
    void theKeyboardIsForTheLesson()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(teacher.waitFor([&] { return teacher.snapshot() && teacher.snapshot()->guide.currentStep == 0; }),
            teacher.story());
        teacher.key(Qt::Key_F5);
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage && QTest::qWaitForWindowActive(&stage->projector()));
        const auto hears = [&](Qt::Key key) {
            auto* focus = QApplication::focusWidget();
            const int place = stage->presenter().moments().place();
            if (focus)
                QTest::keyClick(focus, key);
            return focus && teacher.waitFor([&] { return stage->presenter().moments().place() != place; });
        };
        QVERIFY(hears(Qt::Key_Space) && hears(Qt::Key_Left) && hears(Qt::Key_Right));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_N); // opens the notes, normally on a second screen
        QVERIFY(QTest::qWaitForWindowActive(&stage->notes()));
        QVERIFY(hears(Qt::Key_Left) && hears(Qt::Key_Return));
        QTest::mouseClick(stage->notes().findChild<QWidget*>(QStringLiteral("momentBack")), Qt::LeftButton);
        QVERIFY(hears(Qt::Key_Space));
    }
};

HALAB_TEST(LessonTest, "lesson")
#include "lesson_test.moc"
