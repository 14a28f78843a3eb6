// Tests pausing and stepping in the main window: a message stays in flight while time is paused, and its effect is not
// shown before it arrives. This matters with real sockets, which deliver a packet even while lab time is paused.

#include "app/course/course_folder.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/workspace/panes/caption_strip.h"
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

    /// The exercise must pause the lab while the gossip message with a new silence is in flight. The student then
    /// resumes the lab.
    void exercisePausesWithMessageInFlight()
    {
        QSettings().setValue(QStringLiteral("labPauses"), true);
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        auto& controller = lab.window().controller();
        std::vector<MovingGlyph> inFlight;
        connect(&controller, &LabController::messagesMoved, this, [&](const auto& messages) { inFlight = messages; });
        openLab(lab, student, QStringLiteral("silence-sync"), QStringLiteral("create"));
        student.clickNode(secondAlertmanager);
        createSilence(controller);
        QVERIFY(student.waitFor([&] { return controller.pauseReason().byLab; }));
        const auto isHeldMidway = [&] {
            return std::ranges::any_of(
                inFlight, [](const auto& m) { return isNewSilenceMessage(m) && m.progress == 0.5; });
        };
        QVERIFY(student.waitFor(isHeldMidway));
        QVERIFY2(
            student.waitFor([&] { return activeSilenceCount(student, secondAlertmanager) == 1; }), student.story());
        replayLastMessageAndWait(controller); // the silence would arrive in the meantime if it were still moving
        QVERIFY(isHeldMidway());
        QCOMPARE(activeSilenceCount(student, firstAlertmanager), 0);
        const auto* banner = student.find<CaptionStrip>(QStringLiteral("captionStrip"));
        const auto toPlainText = [](const std::string& text) { return plainLabText(text); };
        QVERIFY(banner);
        QVERIFY(
            student.waitFor([&] { return banner->sentence().endsWith(toPlainText(controller.pauseReason().text)); }));
        lab.pictures(QStringLiteral("time-exercise-pauses"));
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("time-exercise-pauses-small"));

        bool hasArrived = false, cameTooEarly = false;
        connect(&controller, &LabController::snapshotChanged, this,
            [&] { hasArrived = activeSilenceCount(student, firstAlertmanager) == 1; });
        connect(&controller, &LabController::messagesMoved, this, [&](const auto& messages) {
            cameTooEarly = cameTooEarly || (hasArrived && std::ranges::any_of(messages, isNewSilenceMessage));
        });
        student.click(student.find(QStringLiteral("goOn")));
        QVERIFY2(student.waitFor([&] { return hasArrived; }), student.story());
        QVERIFY(!cameTooEarly);
        QVERIFY(!controller.isPaused());
        QVERIFY2(student.reaches(QStringLiteral("look")), student.story());
        QVERIFY(!student.find(QStringLiteral("goOn")));
        QVERIFY2(student.waitFor([&] {
            return !banner->sentence().isEmpty() &&
                banner->sentence() == toPlainText(student.snapshot()->guide.narration);
        }),
            "what the exercise says about it stands in the place of the pause");
        lab.pictures(QStringLiteral("time-narration-small"));
        disconnect(&controller, nullptr, this, nullptr);
    }

    /// A narration that was cleared by an unrelated change reappears when its event occurs again.
    void repeatsNarrationWhenEventRecurs()
    {
        const test::CourseFolder course(1);
        QFile file(course.path() + QStringLiteral("/silence-sync/lab.yaml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray narrationLine = "    say: alertmanager-1 has the silence now.";
        course.write(QStringLiteral("silence-sync/lab.yaml"),
            file.readAll().replace(narrationLine, "    once: false\n" + narrationLine));
        LabWindow lab({1440, 900}, course.path());
        Student student(lab.window());
        auto& controller = lab.window().controller();
        openLab(lab, student, QStringLiteral("silence-sync"), QStringLiteral("create"));
        const auto* banner = lab.window().findChild<CaptionStrip*>();
        const auto isNarrationShown = [&] { return banner->sentence().startsWith(u"alertmanager-1 has the silence"); };
        createSilence(controller);
        QVERIFY2(student.waitFor(isNarrationShown), student.story());
        // A change at the same moment would count as part of the narrated one.
        const auto settled = student.snapshot()->now + std::chrono::seconds{2};
        QVERIFY(student.waitFor([&] { return student.snapshot()->now > settled; }));
        QVERIFY(isNarrationShown());
        controller.perform({.fault = "stop", .node = "webhook", .otherNode = {}});
        QVERIFY2(student.waitFor([&] { return banner->sentence().isEmpty(); }), student.story());
        createSilence(controller);
        QVERIFY2(student.waitFor(isNarrationShown), student.story());
    }

    /// A banner that says that the alert is over must disappear when the webhook receives another firing notification.
    void clearsNarrationOnNextNotification()
    {
        LabWindow lab;
        Student student(lab.window());
        auto& controller = lab.window().controller();
        openLab(lab, student, QStringLiteral("ghost"), QStringLiteral("predict"));
        controller.answerQuestion(QStringLiteral("messages"), QStringLiteral("4"));
        QVERIFY2(student.reaches(QStringLiteral("play")), student.story());
        controller.play();
        const auto* banner = lab.window().findChild<CaptionStrip*>();
        const auto isNarrationShown = [&] { return banner->sentence().startsWith(u"The webhook learns"); };
        QVERIFY2(student.waitFor(isNarrationShown), student.story());
        QVERIFY2(student.waitFor([&] { return !isNarrationShown(); }), student.story());
        QCOMPARE(student.step(), QStringLiteral("play")); // the narration was not cleared by a step change
    }

    /// Pauses, creates a silence, and steps from event to event with a shortcut.
    void stepsByKeyboard()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        auto& controller = lab.window().controller();
        openLab(lab, student, QStringLiteral("silence-sync"), QStringLiteral("create"));
        student.key(Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(controller.isPaused());
        createSilence(controller);
        QVERIFY2(student.waitFor([&] { return activeSilenceCount(student, secondAlertmanager) == 1; }),
            "what is done in a pause is seen in it");
        QCOMPARE(activeSilenceCount(student, firstAlertmanager), 0);
        student.key(Qt::Key_Period, Qt::ControlModifier);
        QVERIFY(student.waitFor([&] { return controller.isPaused() && !controller.pauseReason().text.empty(); }));
        QCOMPARE(QString::fromStdString(controller.pauseReason().text),
            QStringLiteral("alertmanager-2 sends a silence to alertmanager-1"));
        lab.pictures(QStringLiteral("time-next-event"));
        QCOMPARE(activeSilenceCount(student, firstAlertmanager), 0);
        student.key(Qt::Key_Period, Qt::ControlModifier);
        QVERIFY2(student.waitFor(
                     [&] { return activeSilenceCount(student, firstAlertmanager) == 1 && controller.isPaused(); }),
            "it has landed, and time stands still again");
        student.key(Qt::Key_A, Qt::ControlModifier | Qt::ShiftModifier);
        lab.pictures(QStringLiteral("time-again"));
        student.key(Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(!controller.isPaused());
    }

    void runsUntilNotificationFromMenu()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        auto& controller = lab.window().controller();
        openLab(lab, student, QStringLiteral("lose-one-prometheus"), QStringLiteral("predict"));
        controller.perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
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
            return controller.isPaused() && controller.pauseReason().text.contains("notifies webhook");
        };
        QVERIFY2(student.waitFor(isSending), student.story());
        replayLastMessageAndWait(controller);
        QCOMPARE(findNode(student, QStringLiteral("webhook"))->notificationsSent, 0);
        lab.pictures(QStringLiteral("time-notification-leaves"));
        student.click(student.find(QStringLiteral("nextEvent")));
        QVERIFY2(student.waitFor([&] { return findNode(student, QStringLiteral("webhook"))->notificationsSent == 1; }),
            student.story());
    }

private:
    static inline const QString firstAlertmanager = QStringLiteral("alertmanager-1"),
                                secondAlertmanager = QStringLiteral("alertmanager-2");

    static bool isNewSilenceMessage(const MovingGlyph& message)
    {
        return message.glyph == Glyph::Silence && message.isNews && !message.isAgain &&
            message.from == secondAlertmanager;
    }

    /// Replays the animation of the last message and waits until it ends. A replay is slower than any other message.
    static void replayLastMessageAndWait(LabController& controller)
    {
        bool isInFlight = false;
        const QObject watcher;
        connect(&controller, &LabController::messagesMoved, &watcher,
            [&](const auto& messages) { isInFlight = std::ranges::any_of(messages, &MovingGlyph::isAgain); });
        controller.replayLastMessage();
        QVERIFY(isInFlight);
        QVERIFY(test::waitFor([&] { return !isInFlight; }));
    }

    static void openLab(LabWindow& lab, Student& student, const QString& id, const QString& firstStep)
    {
        lab.open(id);
        QVERIFY2(student.reaches(firstStep), student.story());
    }

    void createSilence(LabController& controller)
    {
        controller.request(secondAlertmanager, "POST", "/api/v2/silences",
            "{\"matchers\":[{\"name\":\"alertname\",\"value\":\"InstanceDown\",\"isRegex\":false}],\"startsAt\":\"2020-"
            "01-01T00:00:00Z\","
            "\"endsAt\":\"2100-01-01T00:00:00Z\",\"createdBy\":\"a\",\"comment\":\"b\"}",
            this, [](const auto&) {});
    }

    static const lab::NodeView* findNode(const Student& student, const QString& name)
    {
        for (const auto& node : student.snapshot()->nodes) {
            if (node.name == name.toStdString())
                return &node;
        }
        return nullptr;
    }

    static int activeSilenceCount(const Student& student, const QString& node)
    {
        return findNode(student, node)->silencesActive;
    }
};

HALAB_REAL_TIME_TEST(TimeTest, "time")
#include "time_test.moc"
