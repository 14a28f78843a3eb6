// Tests the badge in the lab header, which shows the world that the nodes run in and lets the user switch worlds.

#include "app/lab_window.h"
#include "gui/session/lab_controller.h"
#include "gui/workspace/runs/worlds.h"
#include "host/program.h"
#include "host/world.h"
#include "support/installed.h"
#include "support/real_time.h"

#include <QAction>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using halab::test::LabWindow;
using halab::test::Student;

class WorldsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachWorldHasItsBadge_data()
    {
        QTest::addColumn<QString>("badge");
        QTest::newRow("loopback") << "LOOPBACK";
        QTest::newRow("simulated") << "SIMULATED";
        QTest::newRow("binaries") << "REAL PROGRAMS";
    }

    void eachWorldHasItsBadge()
    {
        QFETCH(const QString, badge);
        const std::string runtime = QTest::currentDataTag();
        LabController controller;
        QToolButton button;
        Worlds worlds(controller, &button);
        worlds.showRuntime(runtime);
        QCOMPARE(button.text(), badge);
        const auto entries = worlds.menu()->actions();
        QCOMPARE(entries.size(), 3);
        for (const auto* entry : entries)
            QCOMPARE(entry->isChecked(), entry->objectName().toStdString() == runtime);
    }

    /// The switch to the real binaries must be requested only after the student has confirmed it in a dialog.
    void confirmsSwitchToRealBinaries()
    {
        LabController controller;
        QWidget window;
        QToolButton button(&window);
        Worlds worlds(controller, &button);
        const QSignalSpy changeRequests(&worlds, &Worlds::switchRequested);
        window.show();
        worlds.menu()->actions().last()->trigger();
        auto* question = window.findChild<QMessageBox*>(QStringLiteral("question"));
        QVERIFY(question);
        QVERIFY(changeRequests.isEmpty());
        QCOMPARE(button.text(), QStringLiteral("LOOPBACK"));
        QTest::mouseClick(question->findChild<QPushButton*>(QStringLiteral("yes")), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(changeRequests.size(), 1, test::waitTimeoutMs);
        QCOMPARE(changeRequests.first().first().value<std::string>(), std::string("binaries"));
    }

    /// Runs an exercise with the real Prometheus binary of the course's release, which the window finds on the PATH.
    void runsLabWithRealBinaries()
    {
        const QString folder = halab::test::upstreamReleasesDir() + "/sid/usr/bin";
        if (QStandardPaths::findExecutable(QStringLiteral("prometheus"), {folder}).isEmpty())
            QSKIP("needs Prometheus 3.5 in HALAB_ORIGINALS");
        qputenv("PATH", folder.toLocal8Bit() + ':' + qgetenv("PATH"));
        if (const auto world = halab::makeProgramWorld({}); !world)
            QSKIP(world.error().message.c_str());
        LabWindow::useOwnSettings();
        LabWindow lab;
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("two-histories"), QStringLiteral("classroom"), 1);
        QVERIFY2(student.waitFor([&] { return student.snapshot() != nullptr; }), student.story());
        auto* badge = lab.window().findChild<QToolButton*>(QStringLiteral("badge"));
        badge->menu()->actions().last()->trigger();
        student.click(lab.window()
                          .findChild<QMessageBox*>(QStringLiteral("question"))
                          ->findChild<QPushButton*>(QStringLiteral("yes")));
        const auto isReady = [&] {
            const auto snapshot = student.snapshot();
            return snapshot && snapshot->runtime == "binaries" && snapshot->guide.ready;
        };
        QVERIFY2(student.waitFor(isReady), student.story());
        QCOMPARE(badge->text(), QStringLiteral("REAL PROGRAMS"));
        QVERIFY(!lab.window().findChild<QToolButton*>(QStringLiteral("pause"))->isEnabled());
        lab.window().controller().setPaused(true);
        QVERIFY(!lab.window().controller().isPaused());
        lab.pictures(QStringLiteral("real-programs"));
    }
};

HALAB_REAL_TIME_TEST(WorldsTest, "worlds")
#include "worlds_test.moc"
