// Tests pausing and stepping in the main window: a message stays in flight while time is paused, and its effect is not
// shown before it arrives. This matters with real sockets, which deliver a packet even while lab time is paused.

#include "app/course_folder.h"
#include "gui/kit/widgets/markup.h"
#include "gui/views/topology/sentence_banner.h"
#include "support/real_time.h"

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class TimeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    /// The exercise pauses when the silence is sent, and the student then resumes it.
    void theExercisePauses()
    {
        QSettings().setValue(QStringLiteral("labPauses"), true);
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        auto& controller = lab.window().controller();
        std::vector<MovingGlyph> inTheAir;
        connect(&controller, &LabController::messagesMoved, this, [&](const auto& messages) { inTheAir = messages; });
        open(lab, student, QStringLiteral("silence-sync"), QStringLiteral("create"));
        student.clickNode(second);
        makeSilence(controller);
        QVERIFY(student.waitFor([&] { return controller.pauseReason().byLab; }));
        const auto isHanging = [&] {
            return std::any_of(
                inTheAir.begin(), inTheAir.end(), [](const auto& m) { return isTheSilence(m) && m.progress == 0.5; });
        };
        QVERIFY(student.waitFor(isHanging));
        QVERIFY2(student.waitFor([&] { return silences(student, second) == 1; }), student.story());
        letAnotherMessageTravel(controller); // the silence would arrive in the meantime if it were still moving
        QVERIFY(isHanging());
        QCOMPARE(silences(student, first), 0);
        const auto* banner = student.find<SentenceBanner>(QStringLiteral("sentenceBanner"));
        const auto saidBy = [](const std::string& text) { return plainLabText(text); };
        QVERIFY(banner);
        QVERIFY(student.waitFor([&] { return banner->sentence().endsWith(saidBy(controller.pauseReason().text)); }));
        lab.pictures(QStringLiteral("time-exercise-pauses"));
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("time-exercise-pauses-small"));

        bool isThere = false, cameTooEarly = false;
        connect(&controller, &LabController::snapshotChanged, this, [&] { isThere = silences(student, first) == 1; });
        connect(&controller, &LabController::messagesMoved, this, [&](const auto& messages) {
            cameTooEarly = cameTooEarly || (isThere && std::any_of(messages.begin(), messages.end(), isTheSilence));
        });
        student.click(student.find(QStringLiteral("goOn")));
        QVERIFY2(student.waitFor([&] { return isThere; }), student.story());
        QVERIFY(!cameTooEarly);
        QVERIFY(!controller.isPaused());
        QVERIFY2(student.reaches(QStringLiteral("look")), student.story());
        QVERIFY(!student.find(QStringLiteral("goOn")));
        QVERIFY2(student.waitFor([&] {
            return !banner->sentence().isEmpty() && banner->sentence() == saidBy(student.snapshot()->guide.narration);
        }),
            "what the exercise says about it stands in the place of the pause");
        lab.pictures(QStringLiteral("time-narration-small"));
        disconnect(&controller, nullptr, this, nullptr);
    }

    /// A narration that was cleared by an unrelated change reappears when its event occurs again.
    void theSameSentenceComesAgain()
    {
        const test::CourseFolder course(1);
        QFile file(course.path() + QStringLiteral("/silence-sync/lab.yaml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray say = "    say: alertmanager-1 has the silence now.";
        course.write(QStringLiteral("silence-sync/lab.yaml"), file.readAll().replace(say, "    once: false\n" + say));
        LabWindow lab({1440, 900}, course.path());
        Student student(lab.window());
        auto& controller = lab.window().controller();
        open(lab, student, QStringLiteral("silence-sync"), QStringLiteral("create"));
        const auto* banner = lab.window().findChild<SentenceBanner*>();
        const auto isSaid = [&] { return banner->sentence().startsWith(u"alertmanager-1 has the silence"); };
        makeSilence(controller);
        QVERIFY2(student.waitFor(isSaid), student.story());
        // The banner records the state that the narration refers to only after a settling time.
        const auto settled = student.snapshot()->now + std::chrono::seconds{2};
        QVERIFY(student.waitFor([&] { return student.snapshot()->now > settled; }));
        QVERIFY(isSaid());
        controller.perform({.fault = "stop", .node = "webhook", .other = {}});
        QVERIFY2(student.waitFor([&] { return banner->sentence().isEmpty(); }), student.story());
        makeSilence(controller);
        QVERIFY2(student.waitFor(isSaid), student.story());
    }

    /// “The alert is over” is no longer true once the webhook receives a firing notification.
    void aSentenceEndsWithTheNextNotification()
    {
        LabWindow lab;
        Student student(lab.window());
        auto& controller = lab.window().controller();
        open(lab, student, QStringLiteral("ghost"), QStringLiteral("predict"));
        controller.answer(QStringLiteral("messages"), QStringLiteral("4"));
        QVERIFY2(student.reaches(QStringLiteral("play")), student.story());
        controller.play();
        const auto* banner = lab.window().findChild<SentenceBanner*>();
        const auto isSaid = [&] { return banner->sentence().startsWith(u"The webhook learns"); };
        QVERIFY2(student.waitFor(isSaid), student.story());
        QVERIFY2(student.waitFor([&] { return !isSaid(); }), student.story());
        QCOMPARE(student.step(), QStringLiteral("play")); // the narration was not cleared by a step change
    }

    /// Pauses, creates a silence, and steps from event to event with a shortcut.
    void stepsByKeyboard()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        auto& controller = lab.window().controller();
        open(lab, student, QStringLiteral("silence-sync"), QStringLiteral("create"));
        student.key(Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(controller.isPaused());
        makeSilence(controller);
        QVERIFY2(
            student.waitFor([&] { return silences(student, second) == 1; }), "what is done in a pause is seen in it");
        QCOMPARE(silences(student, first), 0);
        student.key(Qt::Key_Period, Qt::ControlModifier);
        QVERIFY(student.waitFor([&] { return controller.isPaused() && !controller.pauseReason().text.empty(); }));
        QCOMPARE(QString::fromStdString(controller.pauseReason().text),
            QStringLiteral("alertmanager-2 sends a silence to alertmanager-1"));
        lab.pictures(QStringLiteral("time-next-event"));
        QCOMPARE(silences(student, first), 0);
        student.key(Qt::Key_Period, Qt::ControlModifier);
        QVERIFY2(student.waitFor([&] { return silences(student, first) == 1 && controller.isPaused(); }),
            "it has landed, and time stands still again");
        student.key(Qt::Key_A, Qt::ControlModifier | Qt::ShiftModifier);
        lab.pictures(QStringLiteral("time-again"));
        student.key(Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(!controller.isPaused());
    }

    void runsUntilByMouse()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        auto& controller = lab.window().controller();
        open(lab, student, QStringLiteral("lose-one-prometheus"), QStringLiteral("predict"));
        controller.perform({.fault = "stop", .node = "prometheus-2", .other = {}});
        controller.setPaused(true); // nothing is sent before the menu has been read
        QMenu* menu = nullptr;
        const auto openMenu = [&] {
            student.click(student.find(QStringLiteral("timeMenu")));
            return student.waitFor(
                [&] { return (menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) != nullptr; });
        };
        QVERIFY(openMenu());
        test::saveScreenshot(*menu, QStringLiteral("time-menu"));
        lab.pictures(QStringLiteral("time-behind-the-menu"));
        menu->hide(); // in some Qt releases the menu ignores the mouse after the window has changed
        QVERIFY(openMenu());
        for (auto* action : menu->actions()) {
            if (action->objectName() == u"untilNotification") {
                menu->setActiveAction(action); // with Qt 6.8, an offscreen menu ignores mouse events
                QTest::keyClick(menu, Qt::Key_Return);
            }
        }
        const auto isSending = [&] {
            return controller.isPaused() && controller.pauseReason().text.find("notifies webhook") != std::string::npos;
        };
        QVERIFY2(student.waitFor(isSending), student.story());
        letAnotherMessageTravel(controller);
        QCOMPARE(nodeOf(student, QStringLiteral("webhook"))->notificationsSent, 0);
        lab.pictures(QStringLiteral("time-notification-leaves"));
        student.click(student.find(QStringLiteral("nextEvent")));
        QVERIFY2(student.waitFor([&] { return nodeOf(student, QStringLiteral("webhook"))->notificationsSent == 1; }),
            student.story());
    }

private:
    static inline const QString first = QStringLiteral("alertmanager-1"), second = QStringLiteral("alertmanager-2");

    static bool isTheSilence(const MovingGlyph& message)
    {
        return message.glyph == Glyph::Silence && message.isNews && !message.isAgain && message.from == second;
    }

    /// Replays the animation of the last message and waits until it ends. A replay is slower than any other message.
    static void letAnotherMessageTravel(LabController& controller)
    {
        bool isUnderWay = false;
        const QObject watcher;
        connect(&controller, &LabController::messagesMoved, &watcher,
            [&](const auto& messages) { isUnderWay = std::ranges::any_of(messages, &MovingGlyph::isAgain); });
        controller.showAgain();
        QVERIFY(isUnderWay);
        QVERIFY(test::waitFor([&] { return !isUnderWay; }));
    }

    static void open(LabWindow& lab, Student& student, const QString& id, const QString& firstStep)
    {
        lab.open(id);
        QVERIFY2(student.reaches(firstStep), student.story());
    }

    void makeSilence(LabController& controller)
    {
        controller.request(second, "POST", "/api/v2/silences",
            "{\"matchers\":[{\"name\":\"alertname\",\"value\":\"InstanceDown\",\"isRegex\":false}],\"startsAt\":\"2020-"
            "01-01T00:00:00Z\","
            "\"endsAt\":\"2100-01-01T00:00:00Z\",\"createdBy\":\"a\",\"comment\":\"b\"}",
            this, [](const auto&) {});
    }

    static const lab::NodeView* nodeOf(const Student& student, const QString& name)
    {
        for (const auto& node : student.snapshot()->nodes) {
            if (node.name == name.toStdString())
                return &node;
        }
        return nullptr;
    }

    static int silences(const Student& student, const QString& node) { return nodeOf(student, node)->silencesActive; }
};

HALAB_REAL_TIME_TEST(TimeTest, "time")
#include "time_test.moc"
