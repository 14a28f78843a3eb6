// Tests a class in the real window: opening, joining, sending hints, pausing, saving, and behaviour under load.
//
// The load test runs each student as a separate process. HALAB_STUDENTS sets their number (default 5; 30 is a full
// class). Timings are printed but not asserted; only the displayed state is.

#include "app/lab_window.h"
#include "app/sample_snapshot.h"
#include "app/teach/sample_class.h"
#include "classroom/join_code.h"
#include "classroom/results.h"
#include "classroom/saved_class.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/lab_preview.h"
#include "gui/teach/classroom/open_class_dialog.h"
#include "gui/teach/classroom/reach_check.h"
#include "gui/teach/classroom/seats/seat_card.h"
#include "gui/teach/classroom/seats/seat_grid.h"
#include "gui/teach/classroom/seats/seat_panel.h"
#include "gui/teach/classroom/seats/seat_table.h"
#include "gui/teach/classroom/seats/seat_watch.h"
#include "gui/teach/classroom/student/class_strip.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/views/topology/topology_view.h"
#include "lab/live/class_progress.h"
#include "support/real_time.h"

#include <QComboBox>
#include <QDialog>
#include <QElapsedTimer>
#include <QFile>
#include <QFileInfo>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QMouseEvent>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTimer>
#include <QToolButton>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

using namespace halab;
using namespace halab::app;

class ClassTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }

    void derivesProgressFromGuide()
    {
        auto guide = test::sampleGuide();
        lab::CheckView check;
        check.verdict = lab::ExerciseVerdict::Pass;
        check.questions.push_back({.id = "count", .prompt = "?", .choices = {}, .answer = "2", .actualAnswer = "1"});
        guide.steps[0].checks.push_back(check);
        guide.steps[1].checks.back().remaining = std::chrono::seconds{20};
        const auto progress = progressOf(guide);
        QCOMPARE(progress.lab, std::string("sample"));
        QCOMPARE(progress.step, 1);
        QCOMPARE(progress.stepCount, 4);
        QCOMPARE(progress.points, 35);
        QCOMPARE(progress.checksPassed, 4);
        QVERIFY(progress.isWaiting);
        QCOMPARE(progress.answers.at("count").value, std::string("2"));
        QVERIFY(!progress.answers.at("count").isRight);
        guide.finished = true;
        QVERIFY(progressOf(guide).isDone());
    }

    void opensClassOnLoopbackByDefault()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.window().teaching().openClass();
        auto* dialog = teacher.find<QDialog>(QStringLiteral("openClass"));
        QVERIFY(dialog);
        auto* address = dialog->findChild<QComboBox*>(QStringLiteral("classAddress"));
        auto* open = dialog->findChild<QPushButton*>(QStringLiteral("openClassNow"));
        QVERIFY2(address->currentText().startsWith(u"127.0.0.1"), "others come in only where somebody wants it");
        QCOMPARE(open->text(), QStringLiteral("Open on this machine"));
        test::saveScreenshot(*dialog, QStringLiteral("class-open"));
        const auto port = freePort();
        dialog->findChild<QSpinBox*>(QStringLiteral("classPort"))->setValue(port);
        teacher.click(open);
        QVERIFY(lab.window().teaching().classHost() && lab.window().teaching().classHost()->isOpen());
        QVERIFY(lab.window().teaching().classHost()->address().ip.isLoopback());
        QVERIFY(lab.window().teaching().page()->isVisible());
        lab.picture(QStringLiteral("class-empty"));

        // A second class on the same address fails to open.
        ClassHost other;
        QVERIFY(!other.open({IpAddress::v4(127, 0, 0, 1), port}, {}, {}));
    }

    /// The reachability check shows firewall advice if no request arrives in time. A request from the teacher's own
    /// machine gets a separate message, because it does not prove that students can connect.
    void checksReachabilityAndGivesAdvice()
    {
        OpenClassDialog dialog(QStringLiteral("Exercise"),
            {{IpAddress::v4(127, 0, 0, 2), 8, true}, {IpAddress::v4(172, 17, 0, 1), 16, false}});
        auto* address = dialog.findChild<QComboBox*>(QStringLiteral("classAddress"));
        QVERIFY2(address->itemText(2).contains(u"containers"), "students hardly come from there");
        const auto port = freePort();
        dialog.findChild<QSpinBox*>(QStringLiteral("classPort"))->setValue(port);
        auto* check = dialog.findChild<ReachCheck*>();
        dialog.show();
        QVERIFY(!check->isVisible());
        address->setCurrentIndex(2);
        QVERIFY(check->isVisible());
        test::saveScreenshot(dialog, QStringLiteral("class-open-network"));

        ReachCheck standaloneCheck;
        standaloneCheck.setAddress({IpAddress::v4(127, 0, 0, 1), port});
        standaloneCheck.setAdviceDelay(200);
        auto* resultLabel = standaloneCheck.findChild<WrapLabel*>(QStringLiteral("reachSaid"));
        auto* button = standaloneCheck.findChild<QPushButton*>(QStringLiteral("testReach"));
        standaloneCheck.resize(420, 300);
        standaloneCheck.show();
        QTest::mouseClick(button, Qt::LeftButton);
        QVERIFY(resultLabel->text().contains(QStringLiteral("http://127.0.0.1:%1").arg(port)));
        QVERIFY(test::waitFor([&] { return resultLabel->text().contains(u"sudo ufw allow"); }));
        test::saveScreenshot(standaloneCheck, QStringLiteral("class-reach-advice"));
        QNetworkAccessManager browser;
        auto* reply = browser.get(QNetworkRequest(QUrl(QStringLiteral("http://127.0.0.1:%1/").arg(port))));
        QVERIFY(test::waitFor([&] { return reply->isFinished(); }));
        QVERIFY(reply->readAll().contains("<h1>It works</h1>"));
        QVERIFY2(resultLabel->text().startsWith(u"This machine reached itself"), qPrintable(resultLabel->text()));
        standaloneCheck.stop();
        ClassHost desk;
        QVERIFY2(desk.open({IpAddress::v4(127, 0, 0, 1), port}, {}, {}), "the class needs the same port");
    }

    /// A student joins with the class code. The teacher sends a hint, watches and pauses the student's lab, and moves
    /// the student to another step. Uses two real windows.
    void teacherCanHintWatchAndPauseStudent()
    {
        ClassHost desk;
        ClassPage page(desk);
        page.resize(1440, 900);
        page.show();
        const classroom::ClassTask task{.lab = "silence-sync", .timing = "classroom", .step = 0};
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, task, labFolder("silence-sync")));

        test::LabWindow lab;
        test::Student student(lab.window());
        lab.window().teaching().joinClass(QString::fromStdString(classroom::joinCodeOf(desk.address())).toLower());
        auto* dialog = student.find<QDialog>(QStringLiteral("joinClass"));
        QVERIFY(dialog);
        auto* join = dialog->findChild<QPushButton*>(QStringLiteral("joinNow"));
        student.click(join);
        QVERIFY2(dialog->isVisible(), "a name is missing");
        dialog->findChild<QLineEdit*>(QStringLiteral("classNameOfMine"))->setText(QStringLiteral("<b>Anna</b>"));
        student.click(join);
        const auto seat = [&]() -> const classroom::Seat* {
            const auto& seats = desk.roster().seats();
            return seats.empty() ? nullptr : &seats.begin()->second;
        };
        QVERIFY2(student.waitFor([&] { return seat() && seat()->progress.step == 0; }), student.story());
        QCOMPARE(QString::fromStdString(seat()->progress.lab), QStringLiteral("silence-sync"));

        QVERIFY(student.waitFor([&] { return page.grid()->card(1) != nullptr; }));
        QTest::mouseClick(page.grid()->card(1), Qt::LeftButton);
        QCOMPARE(page.grid()->selectedSeats(), QList<int>{1});
        QTest::keyClicks(
            page.panel()->findChild<QLineEdit*>(QStringLiteral("ownHint")), QStringLiteral("Look at <i>Silences</i>."));
        QTest::mouseClick(page.panel()->findChild<QPushButton*>(QStringLiteral("sendHint")), Qt::LeftButton);
        auto* strip = lab.window().findChild<ClassStrip*>();
        QVERIFY(student.waitFor([&] { return strip->message().contains(u"Look at <i>Silences</i>."); }));
        lab.picture(QStringLiteral("class-student"));

        // The teacher watches the student's lab, and the student is notified.
        const auto* watch = page.watch();
        QTest::mouseClick(page.panel()->findChild<QPushButton*>(QStringLiteral("watchSeat")), Qt::LeftButton);
        const auto teacherSeesState = [&](lab::NodeState state) {
            const auto& snapshot = watch->topology()->snapshot();
            return snapshot && std::ranges::any_of(snapshot->nodes, [&](const lab::NodeView& node) {
                return node.name == "alertmanager-2" && node.state == state;
            });
        };
        QVERIFY(student.waitFor([&] { return teacherSeesState(lab::NodeState::Running); }));
        QVERIFY(lab.window().teaching().studentSession()->notice().contains(u"looking at your lab"));
        lab.window().controller().perform({.fault = "stop", .node = "alertmanager-2", .otherNode = {}});
        QVERIFY(student.waitFor([&] { return teacherSeesState(lab::NodeState::Stopped); }));
        test::saveScreenshot(page, QStringLiteral("class-watch"));
        page.resize(1024, 640);
        Theme::instance().apply(Theme::Mode::Dark);
        test::saveScreenshot(page, QStringLiteral("class-watch-small-dark"));
        Theme::instance().apply(Theme::Mode::Light);
        page.resize(1440, 900);
        page.toggleTable();
        test::saveScreenshot(page, QStringLiteral("class-watch-table"));
        page.toggleTable();
        QTest::keyClick(watch->topology(), Qt::Key_Escape);
        QVERIFY(!watch->isVisible() && page.grid()->isVisible());
        QVERIFY(student.waitFor([&] { return !lab.window().teaching().studentSession()->isWatched(); }));
        lab.window().controller().perform({.fault = "start", .node = "alertmanager-2", .otherNode = {}});

        QTest::mouseClick(page.findChild<QPushButton*>(QStringLiteral("freezeAll")), Qt::LeftButton);
        QVERIFY(student.waitFor([&] { return lab.window().controller().isPaused(); }));
        lab.window().controller().setPaused(false);
        QVERIFY2(student.waitFor([&] { return lab.window().controller().isPaused(); }), "the teacher decides");
        QTest::mouseClick(page.findChild<QPushButton*>(QStringLiteral("freezeAll")), Qt::LeftButton);
        QVERIFY(student.waitFor([&] { return !lab.window().controller().isPaused(); }));

        Q_EMIT page.panel()->stepRequested({1}, 1);
        QVERIFY2(student.waitFor([&] { return seat()->progress.step == 1; }), student.story());

        student.click(student.find(QStringLiteral("leaveClass")));
        QVERIFY(student.waitFor([&] { return seat()->hasLeft; }));
        QVERIFY(!lab.window().teaching().studentSession()->isInClass());
    }

    /// The teacher starts a second exercise, which opens in the student's window. The student's results then contain
    /// both exercises.
    void continuesWithSecondExercise()
    {
        test::LabWindow teacherWindow, studentWindow;
        test::Student teacher(teacherWindow.window()), student(studentWindow.window());
        teacherWindow.window().teaching().openClass();
        auto* dialog = teacher.find<QDialog>(QStringLiteral("openClass"));
        dialog->findChild<QSpinBox*>(QStringLiteral("classPort"))->setValue(freePort());
        teacher.click(dialog->findChild<QPushButton*>(QStringLiteral("openClassNow")));
        const auto& desk = *teacherWindow.window().teaching().classHost();
        studentWindow.window().teaching().studentSession()->join(
            *classroom::parseClassAddress(desk.address().toString()), QStringLiteral("Anna"));
        const auto worksOn = [&](const std::string& lab) {
            const auto& seats = desk.roster().seats();
            return !seats.empty() && seats.begin()->second.progress.lab == lab &&
                seats.begin()->second.progress.step == 0;
        };
        const auto first = desk.roster().task().lab;
        QVERIFY2(student.waitFor([&] { return worksOn(first); }), student.story());

        teacher.click(teacher.find(QStringLiteral("nextExercise")));
        auto* menu = teacherWindow.window().findChild<QMenu*>(QStringLiteral("classExercises"));
        QVERIFY(menu && menu->actions().size() > 20);
        auto* other = menu->actions()[menu->actions().front()->isChecked() ? 1 : 0];
        const auto title = other->text().section("  ", 1); // after the number
        other->trigger();
        menu->close();
        teacher.click(teacher.find(QStringLiteral("yes")));
        const auto second = desk.roster().task().lab;
        QVERIFY(second != first);
        QCOMPARE(desk.lesson().title, title);
        QVERIFY2(student.waitFor([&] { return worksOn(second); }), student.story());
        QCOMPARE(desk.roster().seats().begin()->second.results.size(), std::size_t{2});
        teacherWindow.picture(QStringLiteral("class-second-exercise"));
        studentWindow.window().teaching().studentSession()->leave();
    }

    /// Converts a lab snapshot to the preview that a watching teacher receives, and back. The preview comes from
    /// another machine, so newlines and bidi characters in node names must not survive.
    void watchedLabRoundTripsWithSanitizedNames()
    {
        const auto sample = test::sampleSnapshot();
        const auto sent = previewFromSnapshot(*sample, sample->guide.currentStep, true);
        QCOMPARE(sent.elapsedSeconds, 113);
        QCOMPARE(sent.checks.size(), std::size_t{4});
        auto received = snapshotFromPreview(sent);
        const auto& nodes = sample->nodes;
        QCOMPARE(received->nodes.size(), nodes.size());
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            QCOMPARE(received->nodes[i].name, nodes[i].name);
            QVERIFY(received->nodes[i].kind == nodes[i].kind && received->nodes[i].state == nodes[i].state);
            QCOMPARE(received->nodes[i].members, nodes[i].members); // without them, no gossip link is drawn
        }
        QCOMPARE(received->links.size(), sample->links.size());
        received =
            snapshotFromPreview({.nodes = {{.name = "a\xE2\x80\xAE\nb", .kind = "prometheus", .state = "running"}}});
        const auto name = QString::fromStdString(received->nodes.front().name);
        QVERIFY2(!name.contains(QChar(0x202E)) && !name.contains(u'\n'), qPrintable(name));
        QVERIFY(snapshotFromPreview({.nodes = {{.name = "a", .kind = "?", .state = "running"}}})->nodes.empty());
        QVERIFY(snapshotFromPreview({.nodes = {{.name = "a", .kind = "prometheus", .state = "?"}}})->nodes.empty());
    }

    void reordersSeatsByDragAndKeyboard()
    {
        ClassHost desk;
        ClassPage page(desk);
        test::openFilledClass(desk, page);
        const auto& grid = *page.grid();
        const auto positionOf = [&](int seat) { return grid.card(seat)->pos(); };
        const auto second = positionOf(2), third = positionOf(3), ninth = positionOf(9);

        const auto drag = [&](bool isDropped) {
            auto* card = grid.card(9);
            const auto grip = card->rect().center();
            const auto offset = grid.card(2)->pos() - card->pos();
            QTest::mousePress(card, Qt::LeftButton, {}, grip);
            constexpr int steps = 5;
            for (int i = 1; i <= steps; ++i) { // the card follows the pointer, so each move is relative
                const QPointF at = QPointF(grip) + QPointF(offset) / steps;
                QMouseEvent move(QEvent::MouseMove, at, card->mapToGlobal(at), Qt::NoButton, Qt::LeftButton, {});
                QApplication::sendEvent(card, &move);
            }
            test::saveScreenshot(page, QStringLiteral("class-drag"));
            if (!isDropped)
                QTest::keyClick(card, Qt::Key_Escape);
            QTest::mouseRelease(card, Qt::LeftButton, {}, grip);
        };
        drag(false);
        QCOMPARE(positionOf(9), ninth);
        drag(true);
        QCOMPARE(positionOf(9), second);
        QCOMPARE(positionOf(2), third);
        QVERIFY2(page.grid()->selectedSeats() != QList<int>{9}, "a drag is no click");
        page.setFilter(ClassPage::Filter::Stuck);
        page.setFilter(ClassPage::Filter::All);
        QCOMPARE(positionOf(9), second);
        QTest::keyClick(grid.card(9), Qt::Key_Right, Qt::ControlModifier);
        QCOMPARE(positionOf(9), third);
        QCOMPARE(positionOf(2), second);
        QTest::keyClick(grid.card(9), Qt::Key_Left);
        QCOMPARE(grid.selectedSeats(), QList<int>{2});
    }

    void tableListsFailedCheckBeforeStudentsWhoNeedNoHelp()
    {
        using enum SeatView::State;
        SeatTable table;
        table.show({{.number = 1, .state = Done}, {.number = 2, .state = Working}, {.number = 3, .state = CheckFailed},
            {.number = 4, .state = Stuck}});
        table.sortByColumn(SeatModel::State, Qt::AscendingOrder);
        QCOMPARE(table.seats(), (QList<int>{4, 3, 2, 1}));
    }

    void tableViewMirrorsSeatGrid()
    {
        ClassHost desk;
        ClassPage page(desk);
        test::openFilledClass(desk, page);
        page.grid()->selectSeats({9});
        QTest::mouseClick(page.findChild<QToolButton*>(QStringLiteral("seatsAsTable")), Qt::LeftButton);
        auto& table = *page.table();
        QVERIFY(table.isVisible() && !page.grid()->isVisible());
        QCOMPARE(table.seats().size(), 24);
        QCOMPARE(table.selectionModel()->selectedRows().size(), 1);
        test::saveScreenshot(page, QStringLiteral("class-table"));
        page.resize(1024, 640);
        Theme::instance().apply(Theme::Mode::Dark);
        test::saveScreenshot(page, QStringLiteral("class-table-small-dark"));
        Theme::instance().apply(Theme::Mode::Light);
        page.resize(1440, 900);
        table.sortByColumn(SeatModel::State, Qt::AscendingOrder);
        QVERIFY2(desk.roster().seats().at(table.seats().front()).stuckFor(desk.now()) > Duration::zero(),
            "who needs help comes first");
        table.setFocus();
        table.setCurrentIndex(table.model()->index(0, 0));
        QTest::keyClick(&table, Qt::Key_Down);
        QCOMPARE(page.grid()->selectedSeats(), QList<int>{table.seats()[1]});
        QTest::keyClick(&table, Qt::Key_Down, Qt::ShiftModifier);
        QCOMPARE(page.grid()->selectedSeats().size(), 2);
        QTest::keyClick(&table, Qt::Key_2);
        QVERIFY2(table.seats().size() < 24, "the page's keys work here, too");
        page.toggleTable();
        QVERIFY(page.grid()->isVisible());
    }

    void handlesManyStudentsAndServerRestart()
    {
        const int requestedCount = qEnvironmentVariableIntValue("HALAB_STUDENTS");
        const int count = requestedCount > 0 ? requestedCount : 5;
        const auto program = qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/class_student");
        if (!QFileInfo::exists(program))
            QSKIP("class_student is not built");
        ClassHost desk;
        ClassPage page(desk);
        page.resize(1440, 900);
        page.show();
        const classroom::ClassTask task{.lab = "lose-one-prometheus", .timing = "classroom", .step = 0};
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, task, labFolder("lose-one-prometheus")));
        std::vector<std::unique_ptr<QProcess>> studentProcesses;
        for (int i = 0; i < count; ++i) {
            auto& student = *studentProcesses.emplace_back(std::make_unique<QProcess>());
            student.start(program,
                {QString::fromStdString(desk.address().toString()), QStringLiteral("Student %1").arg(i + 1),
                    QString::number(i + 1)});
        }
        const auto allSeatsSatisfy = [&](auto predicate) {
            const auto& seats = desk.roster().seats();
            return int(seats.size()) == count && std::ranges::all_of(seats, [&](const auto& entry) {
                return entry.second.isConnected && predicate(entry.second);
            });
        };
        QVERIFY(test::waitFor([&] { return allSeatsSatisfy([](const auto&) { return true; }); }));

        // Measure the longest stall of the GUI thread while all students work and some lose their connection.
        int longestStallMs = 0;
        QElapsedTimer sinceLastTick;
        QTimer ticker;
        connect(&ticker, &QTimer::timeout, this,
            [&] { longestStallMs = std::max(longestStallMs, int(sinceLastTick.restart())); });
        sinceLastTick.start();
        ticker.start(5);
        const int rounds = requestedCount > 0 ? 50 : 10; // each round of a student passes one more check
        QVERIFY(test::waitFor(
            [&] { return allSeatsSatisfy([&](const auto& seat) { return seat.progress.checksPassed >= rounds; }); }));
        ticker.stop();

        for (auto& student : studentProcesses)
            student->write("points 77\nlose\n");
        QElapsedTimer displayTimer;
        displayTimer.start();
        const auto areShown = [&] {
            for (const int number : desk.roster().seatNumbers())
                if (!page.grid()->card(number) || page.grid()->card(number)->seat().points != 77)
                    return false;
            return allSeatsSatisfy([](const auto& seat) { return seat.progress.points == 77; });
        };
        QVERIFY(test::waitFor(areShown));
        const auto elapsedMs = displayTimer.elapsed();
        qInfo("%d students: all are shown after %lld ms; the window was busy for %d ms at most", count, elapsedMs,
            longestStallMs);

        // After the teacher's program restarts, every student gets the same seat again.
        const auto seatsByName = [&] {
            std::map<std::string, int> seats;
            for (const auto& [number, seat] : desk.roster().seats())
                seats[seat.name] = number;
            return seats;
        };
        const auto address = desk.address();
        const auto before = seatsByName();
        const auto savedClass = classroom::parseSavedClass(classroom::serializeClass(desk.roster(), desk.now()));
        desk.close();
        QTcpServer rejectingServer; // aborts every connection, as if the teacher's program were not running
        QVERIFY(rejectingServer.listen(QHostAddress::LocalHost, address.port));
        int rejectedCount = 0;
        QVERIFY(test::waitFor([&] {
            for (; rejectingServer.hasPendingConnections(); ++rejectedCount)
                rejectingServer.nextPendingConnection()->abort();
            return rejectedCount >= count;
        }));
        rejectingServer.close();
        QVERIFY(savedClass && desk.open(address, task, labFolder("lose-one-prometheus")));
        desk.restore(
            {.saved = *savedClass, .context = {}, .draft = std::make_shared<DraftFile>(DraftFile::Kind::Class)});
        displayTimer.restart();
        QVERIFY(test::waitFor(areShown));
        const auto elapsedAfterRestartMs = displayTimer.elapsed();
        QCOMPARE(seatsByName(), before);
        qInfo("After a restart all are shown again after %lld ms", elapsedAfterRestartMs);
        for (auto& student : studentProcesses)
            student->closeWriteChannel();
        for (auto& student : studentProcesses)
            QVERIFY(student->waitForFinished(test::waitTimeoutMs));
    }

    void previewsExplanationBeforeSending()
    {
        ClassHost desk;
        ClassPage page(desk);
        test::openFilledClass(desk, page);
        const auto buttons = page.findChildren<QPushButton*>("explainToAll");
        auto* button = *std::ranges::find_if(buttons, &QWidget::isVisible);
        const QSignalSpy sent(qobject_cast<AnswerCard*>(button->parent()), &AnswerCard::explanationRequested);
        button->click();
        const auto* preview = page.findChild<QMessageBox*>();
        QVERIFY(preview && sent.isEmpty());
        const auto text = preview->informativeText();
        QVERIFY2(text.endsWith("not answered yet: 6"), qPrintable(text));
        preview->findChild<QPushButton*>("yes")->click();
        QVERIFY(sent.size() == 1 && text.startsWith(sent.first().first().toString()));
    }

    void resultsCountTheStepThatIsStillBeingRead()
    {
        ClassHost desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {.lab = "silence-sync", .timing = "classroom"},
            labFolder("silence-sync")));
        QSettings().setValue("details", false); // otherwise the test window clicks "Next step"
        test::LabWindow lab;
        test::Student student(lab.window());
        lab.window().teaching().studentSession()->join(
            classroom::parseClassAddress(desk.address().toString()).value(), "Anna");
        QVERIFY(student.reaches("create") && student.getsStepSolved());
        QVERIFY(test::waitFor([&] { return classroom::formatResultsCsv(desk.roster()).contains("silence-sync,1,"); }));
        QCOMPARE(desk.roster().seats().at(1).progress.step, 0);
        QSettings().clear();
    }

    /// Checks the class page's status line, its filter for stuck students, and the line count of the CSV export. Uses a
    /// scripted half-hour lesson in which some students are stuck, some are done and one is disconnected.
    void displaysAndExportsSampleClass()
    {
        ClassHost desk;
        ClassPage page(desk);
        test::openFilledClass(desk, page);
        page.grid()->selectSeats({9});
        const std::array themes{std::pair(Theme::Mode::Light, "light"), std::pair(Theme::Mode::Dark, "dark"),
            std::pair(Theme::Mode::Projector, "projector")};
        for (const auto& [mode, themeName] : themes) {
            Theme::instance().apply(mode);
            test::saveScreenshot(page, QStringLiteral("class-") + QLatin1String(themeName));
        }
        Theme::instance().apply(Theme::Mode::Light);
        page.resize(1024, 640);
        test::saveScreenshot(page, QStringLiteral("class-small"));
        QVERIFY(page.status().startsWith(u"23 of 24 students connected"));
        page.setFilter(ClassPage::Filter::Stuck);
        QVERIFY(page.grid()->card(9) && !page.grid()->card(1));

        const QTemporaryDir folder;
        QVERIFY(desk.hasUnsavedResults());
        QVERIFY(desk.save(folder.filePath(QStringLiteral("class.csv"))));
        QVERIFY(!desk.hasUnsavedResults());
        QFile file(folder.filePath(QStringLiteral("class.csv")));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count('\n'), 25);
    }

private:
    static std::string labFolder(const char* lab) { return test::LabWindow::labs().toStdString() + '/' + lab; }

    /// Returns a port that was free a moment ago.
    static std::uint16_t freePort()
    {
        ClassHost desk;
        [&] { QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {})); }();
        return desk.address().port;
    }
};

HALAB_REAL_TIME_TEST(ClassTest, "class")
#include "class_test.moc"
