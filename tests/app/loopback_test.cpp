// Tests the window with a lab on real loopback sockets: published ports, switching to the simulated world, and retrying
// a step.

#include "app/lab_window.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/runs/variations.h"
#include "support/real_time.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QMessageBox>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class LoopbackTest : public QObject {
    Q_OBJECT

    QList<QUrl> m_openedUrls;

public Q_SLOTS:
    void recordOpenedUrl(const QUrl& url) { m_openedUrls << url; }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void copiesGuideCommandWithPublishedPort()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QCOMPARE(student.step(), QStringLiteral("create"));
        const auto copyFrom = [&](const char* card) {
            student.click(
                student.find(QStringLiteral("copyCommand"), student.find(QLatin1String(card))->parentWidget()));
            return QGuiApplication::clipboard()->text();
        };
        const auto address = QString::fromStdString(student.snapshot()->nodes.front().address);
        QCOMPARE(copyFrom("tryIt"), "curl -sS http://" + address + "/api/v2/silences");
        student.click(student.find(QStringLiteral("production")));
        const auto command = copyFrom("production");
        QVERIFY2(command.startsWith(u"amtool --alertmanager.url=http://alertmanager-2:9093 "), qPrintable(command));
    }

    void cardOpensItsAddressInBrowser()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QDesktopServices::setUrlHandler("http", this, "recordOpenedUrl");
        auto* topology = lab.page().topology();
        const auto clickAddress = [&] {
            const auto footer = topology->footerRect("alertmanager-1");
            QTest::mouseClick(
                topology, Qt::LeftButton, {}, (footer.center() - QPointF(footer.width() / 3, 0)).toPoint());
        };
        student.rest();
        clickAddress();
        const QUrl url("http://" + QString::fromStdString(student.snapshot()->nodes.front().address) + '/');
        QCOMPARE(m_openedUrls, QList<QUrl>{url});
        lab.window().controller().perform({.fault = "kill", .node = "alertmanager-1", .otherNode = {}});
        QVERIFY(student.waitFor([&] { return student.snapshot()->nodes.front().state == lab::NodeState::Killed; }));
        clickAddress();
        QCOMPARE(m_openedUrls.size(), 1);
        QDesktopServices::unsetUrlHandler("http");
    }

    void openingLabClosesPreviousOne()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QCOMPARE(student.step(), QStringLiteral("create"));
        lab.window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"));
        QVERIFY2(student.waitFor(
                     [&] { return student.snapshot() && student.snapshot()->guide.labId == "lose-one-prometheus"; }),
            student.story());
        QCOMPARE(student.snapshot()->nodes.size(), std::size_t{5});
        QVERIFY2(student.reaches(QStringLiteral("predict")),
            student.story()); // the first lab has released its ports
        student.key(Qt::Key_Left, Qt::AltModifier);
        QVERIFY(!lab.window().isInLab());
        QVERIFY(!lab.window().controller().isOpen());
    }

    void closesCleanlyWhileLabStartsOrRuns()
    {
        {
            LabWindow lab;
            lab.useLoopback();
            lab.window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"));
        }
        {
            LabWindow lab;
            lab.useLoopback();
            Student student(lab.window());
            lab.open(QStringLiteral("silence-sync"));
            QCOMPARE(student.step(), QStringLiteral("create"));
            lab.page().select(QStringLiteral("alertmanager-1"));
        }
    }

    /// A lab on real sockets cannot continue from a past point, so it offers to switch to the simulation. The lab must
    /// then restart at the same step, and the runtime badge must update.
    void continuingFromPastSwitchesToSimulation()
    {
        LabWindow lab;
        lab.useLoopback();
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"), 5);
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        lab.window().controller().solveStep();
        QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
        lab.page().rewind()->playhead().goTo(student.snapshot()->now - std::chrono::seconds{2});
        // The action is unavailable on real sockets, so it explains why and offers to switch.
        auto* continueButton = student.find<QPushButton>(QStringLiteral("goOnFromHere"));
        QVERIFY(continueButton);
        QCOMPARE(continueButton->property("look").toString(), QStringLiteral("unavailable"));
        lab.pictures(QStringLiteral("runs-loopback-past"));
        student.click(continueButton);
        auto* question = lab.window().findChild<QMessageBox*>(QStringLiteral("question"));
        QVERIFY(question);
        test::saveScreenshot(*question, QStringLiteral("runs-world-question"));
        student.click(question->findChild<QPushButton*>(QStringLiteral("yes")));
        QVERIFY2(student.waitFor([&] {
            return student.snapshot() && student.snapshot()->runtime == "simulated" && student.step() == u"stop";
        }),
            student.story());
        QCOMPARE(lab.window().findChild<QToolButton*>(QStringLiteral("badge"))->text(), QStringLiteral("SIMULATED"));
    }

    void runsWhatIfFork_data() { addRuntimeRows(); }

    /// A “What if” is the same variation in every runtime, also with Details on, and leaves the student's run alone.
    void runsWhatIfFork()
    {
        QFETCH(QString, runtime);
        LabWindow lab;
        if (runtime == u"loopback")
            lab.useLoopback();
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"), 10);
        QVERIFY2(student.getsSolvedUpTo(QStringLiteral("finished")), student.story());
        auto* fork = student.find<QPushButton>(QStringLiteral("fork:0"));
        QVERIFY(fork);
        lab.page().setDetails(true);
        const auto before = student.snapshot();
        student.click(fork);
        QVERIFY(student.waitFor([&] { return lab.page().variations()->view() != nullptr; }));
        student.click(student.find(QStringLiteral("variationPlay")));
        const auto* summary = student.find<WrapLabel>(QStringLiteral("variationSummary"));
        QVERIFY(summary);
        QVERIFY2(summary->text().startsWith(u"2 notifications"), qPrintable(summary->text()));
        lab.pictures(QStringLiteral("what-if-") + runtime);
        QVERIFY(student.snapshot()->startedAt == before->startedAt && student.snapshot()->guide.finished);
        QCOMPARE(student.snapshot()->runtime, runtime.toStdString());
    }

    void retryRestoresStateAtStepStart_data() { addRuntimeRows(); }

    /// Retrying a step restores the lab to its state at the start of that step. The student's points, as the teacher
    /// sees them, must not drop meanwhile.
    void retryRestoresStateAtStepStart()
    {
        QFETCH(QString, runtime);
        ClassHost desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {}));
        LabWindow lab;
        Student student(lab.window());
        auto& controller = lab.window().controller();
        StudentSession seat(controller, lab.window().labOpener().list());
        if (runtime == u"loopback")
            lab.useLoopback();
        lab.window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"), 10);
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        controller.answerQuestion(QStringLiteral("notifications"), QStringLiteral("2"));
        controller.answerQuestion(QStringLiteral("seconds"), QStringLiteral("3"));
        QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
        const int score = student.snapshot()->guide.score;
        QVERIFY(score > 0);
        seat.join({.host = "127.0.0.1", .port = desk.address().port}, QStringLiteral("Anna"));
        const auto pointsInClass = [&] {
            const auto& seats = desk.roster().seats();
            return seats.empty() ? -1 : seats.begin()->second.progress.points;
        };
        QVERIFY(student.waitFor([&] { return pointsInClass() == score; }));

        const auto stateOf = [&](const std::string& node) {
            const auto snapshot = student.snapshot();
            if (!snapshot)
                return lab::NodeState::Failed;
            const auto found = std::ranges::find(snapshot->nodes, node, &lab::NodeView::name);
            return found == snapshot->nodes.end() ? lab::NodeState::Failed : found->state;
        };
        const auto stop = [&] {
            controller.perform({.fault = "stop", .node = "alertmanager-1", .otherNode = {}});
            QVERIFY2(
                student.waitFor([&] { return stateOf("alertmanager-1") == lab::NodeState::Stopped; }), student.story());
        };
        bool hasLostPoints = false;
        const auto isBack = [&] {
            hasLostPoints = hasLostPoints || pointsInClass() != score;
            return student.step() == u"stop" && !student.snapshot()->guide.isCatchingUp() &&
                stateOf("alertmanager-1") == lab::NodeState::Running;
        };
        stop();
        controller.setPaused(true); // retrying must also resume a paused lab
        controller.tryStepAgain();
        QVERIFY2(student.waitFor(isBack), student.story());
        QVERIFY(!hasLostPoints);
        QCOMPARE(student.snapshot()->guide.score, score);
        QVERIFY(!controller.isPaused());
        const auto now = student.snapshot()->now;
        QVERIFY(student.waitFor([&] { return student.snapshot()->now > now + std::chrono::seconds{1}; }));
        lab.pictures(QStringLiteral("step-again-") + runtime);

        stop();
        controller.solveStep();
        QVERIFY2(student.reaches(QStringLiteral("one")), student.story());
        QCOMPARE(stateOf("alertmanager-1"), lab::NodeState::Running);
        QVERIFY(student.snapshot()->guide.steps[1].solved);
        QCOMPARE(student.snapshot()->guide.steps[1].earned, 0);
        seat.leave();
    }

private:
    static void addRuntimeRows()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << QStringLiteral("simulated");
        QTest::newRow("loopback") << QStringLiteral("loopback");
    }
};

HALAB_REAL_TIME_TEST(LoopbackTest, "loopback")
#include "loopback_test.moc"
