// Tests a class whose students use only a browser: they open the teacher's URL, enter a name and join.
//
// By default the class has one browser and four students that are simulated by processes. HALAB_STUDENTS=N uses N
// browsers and 30 - N simulated students.

#include "classroom/classroom.h"
#include "classroom/saved_class.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"
#include "support/real_time.h"
#include "support/teachers_lab.h"
#include "web/built_page.h"
#include "web/web_app_tab.h"

#include <QElapsedTimer>
#include <QProcess>
#include <QTemporaryDir>

#include <algorithm>
#include <memory>
#include <vector>

using namespace halab;
using namespace halab::test;

class WebClassTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
    }

    void studentsJoinByUrlAndSurviveRestart()
    {
        const auto machine = makeMachineHost();
        auto opened = openClassroom(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0});
        QVERIFY(opened);
        const auto& room = *opened;
        const auto url = "http://" + QString::fromStdString(room.address().toString()) + "/";
        const int requestedBrowsers = qEnvironmentVariableIntValue("HALAB_STUDENTS"),
                  count = std::max(1, requestedBrowsers);
        const auto screenshotPath = qEnvironmentVariable("HALAB_SCREENSHOTS") + "/web_class.png";
        std::vector<std::unique_ptr<Browser>> browsers;
        for (int i = 0; i < count; ++i) {
            auto& browser = *browsers.emplace_back(std::make_unique<Browser>(url));
            QVERIFY2(browser.isReady(), browser.log().constData());
            joinClass(browser, QChar('A' + i));
            const bool isAtWork = eventually([&] { return countStudentsInFirstStep(room) == i + 1; }, timeoutMs);
            writeFile(screenshotPath, browser.screenshot());
            QVERIFY2(isAtWork, browser.log().constData());
        }

        // After a reload, the student gets the same seat without being asked.
        browsers.front()->evaluate("window.halab = undefined; location.reload()");
        QVERIFY(browsers.front()->becomes("window.halab && halab.places().includes('Seat 1, A')", timeoutMs));
        QVERIFY(eventually([&] { return countStudentsInFirstStep(room) == count; }, timeoutMs));
        QCOMPARE(room.roster().seats().size(), std::size_t(count));

        // The simulated students join, and then all report their points at once.
        const auto others = startSimulatedStudents(room, requestedBrowsers > 0 ? 30 - count : 4);
        const auto studentCount = std::size_t(count) + others.size();
        QVERIFY(eventually([&] { return countConnectedStudents(room, 0) == studentCount; }, timeoutMs));
        for (const auto& other : others)
            other->write("points 77\n");
        QElapsedTimer timer;
        timer.start();
        QVERIFY(eventually([&] { return countConnectedStudents(room, 77) == others.size(); }, timeoutMs));
        const auto updateMs = timer.elapsed();

        // Restart the teacher's server.
        const auto savedClass = classroom::parseSavedClass(classroom::serializeClass(room.roster(), room.now()));
        const auto address = room.address();
        opened.reset();
        QTest::qWait(requestedBrowsers > 0 ? 5000 : 500); // the input: how long the teacher is away
        opened = openClassroom(machine->host(), address);
        QVERIFY(savedClass && opened);
        opened->roster().restore(*savedClass);
        timer.restart();
        QVERIFY(eventually([&] { return countConnectedStudents(*opened, 0) == studentCount; }, timeoutMs));
        const auto reconnectMs = timer.elapsed();
        QCOMPARE(opened->roster().seats().size(), studentCount);
        qInfo("%zu students, %d of them in browsers: shown after %lld ms, and %lld ms after a restart", studentCount,
            count, updateMs, reconnectMs);
        for (const auto& other : others)
            other->closeWriteChannel();
        for (const auto& other : others)
            QVERIFY(other->waitForFinished());
    }

    void twoTabsGetSeparateSeatsInCustomLab()
    {
        const auto machine = makeMachineHost();
        const auto room = openClassroom(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0});
        const QTemporaryDir folder;
        QVERIFY(room && writeTeachersLab(folder.path()));
        const auto bundle = lab::LabBundle::read(machine->host().disk(), folder.path().toStdString());
        QVERIFY(bundle);
        room->roster().setTask(room->offerLab({.lab = "own.pager", .isTeachersOwnLab = true}, bundle->toBytes()));
        const auto& seats = room->roster().seats();
        const auto waitForProgress = [&](int seat, int step, int points) {
            return eventually(
                [&] {
                    const auto progress = seats.contains(seat) ? seats.at(seat).progress : classroom::StudentProgress();
                    return progress.lab == "own.pager" && progress.step == step && progress.points == points;
                },
                timeoutMs);
        };
        const auto url = "http://" + QString::fromStdString(room->address().toString()) + "/";
        WebAppTab first(url);
        QVERIFY(first.waitForStart());
        joinClass(first, "A");
        QVERIFY2(waitForProgress(1, 0, 0), first.log().constData());
        first.clickInOrder({"Who is paged? Our team"});
        QVERIFY(waitForProgress(1, 0, 40)); // the student still reads the finished step
        first.clickInOrder({"Next step"});
        QVERIFY(waitForProgress(1, 1, 40));
        {
            // The second tab opens the first tab's URL, including its exercise.
            WebAppTab second(first, first.evaluate("location.href").toString());
            QVERIFY(second.waitForStart(390, 844));
            second.clickInOrder({"Back to the class"});
            QVERIFY(second.waitForWidget("The seat of A is in use"));
            second.saveScreenshot("web_class_seat_in_use");
            second.clickInOrder({"Join with another name"});
            joinClass(second, "B");
            QVERIFY(waitForProgress(2, 0, 0));
            room->roster().watch(2);
            QVERIFY(second.waitForWidget("Your teacher is looking"));
            second.saveScreenshot("web_class_watched");
            QVERIFY(second.reload() && second.waitForWidget("Seat 2, B"));
            QVERIFY(waitForProgress(2, 0, 0));
            second.evaluate("location.href = 'about:blank'");
        }
        QVERIFY(first.reload() && first.waitForWidget("Seat 1, A"));
        first.clickInOrder({"At which time? Always"});
        QVERIFY(waitForProgress(1, 2, 100));
        first.saveScreenshot("web_class_own_lab");
        QCOMPARE(seats.size(), std::size_t{2});
        QCOMPARE(seats.at(1).name, std::string("A"));
        QCOMPARE(seats.at(2).results.at("own.pager").progress.points, 0);
    }

private:
    using StudentProcesses = std::vector<std::unique_ptr<QProcess>>;

    static std::unique_ptr<classroom::Classroom> openClassroom(Host& host, const SocketAddress& address)
    {
        auto opened =
            classroom::Classroom::open(host, address, {.lab = "silence-sync", .timing = "classroom", .step = 0},
                QFileInfo(webBuildPath("page/index.html")).path().toStdString());
        return opened ? std::move(*opened) : nullptr;
    }

    static StudentProcesses startSimulatedStudents(const classroom::Classroom& room, int count)
    {
        StudentProcesses processes;
        for (int i = 1; i <= count; ++i) {
            auto& other = *processes.emplace_back(std::make_unique<QProcess>());
            other.start(qEnvironmentVariable("HALAB_BIN_DIR") + "/class_student",
                {QString::fromStdString(room.address().toString()), QStringLiteral("Student %1").arg(i),
                    QString::number(i)});
        }
        return processes;
    }

    /// Counts the connected students who have exactly `points` points. If `points` is 0, counts all connected students.
    static std::size_t countConnectedStudents(const classroom::Classroom& room, int points)
    {
        return std::size_t(std::ranges::count_if(room.roster().seats(), [&](const auto& entry) {
            return entry.second.isConnected && (points == 0 || entry.second.progress.points == points);
        }));
    }

    /// The test's timeout for waiting. It is generous, because the machine may be busy.
    static constexpr int timeoutMs = 120'000;

    /// Enters the one-character `name` in the join dialog, which has no other field.
    static void joinClass(Browser& browser, const QString& name)
    {
        QVERIFY(browser.becomes("window.halab && halab.places().includes('Join a class')", timeoutMs));
        browser.press(name, name.front().unicode()); // the field already has the focus
        browser.press("Enter", 13);
    }

    static int countStudentsInFirstStep(const classroom::Classroom& room)
    {
        return int(std::ranges::count_if(room.roster().seats(), [](const auto& entry) {
            return entry.second.isConnected && entry.second.progress.lab == "silence-sync" &&
                entry.second.progress.step == 0;
        }));
    }
};

HALAB_REAL_TIME_TEST(WebClassTest, "class")
#include "class_test.moc"
