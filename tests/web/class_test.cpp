// Tests a class whose students use only a browser: they open the teacher's URL, enter a name and join.
//
// HALAB_STUDENTS=N opens N browsers and simulates the rest of thirty students with processes. The default is one
// browser and four simulated students.

#include "classroom/classroom.h"
#include "classroom/kept_class.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"
#include "support/real_time.h"
#include "support/teachers_lab.h"
#include "web/built_page.h"
#include "web/open_page.h"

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
        if (const auto* lack = whatThePageLacks())
            QSKIP(lack);
    }

    void studentsOpenTheAddress()
    {
        const auto machine = makeMachineHost();
        auto opened = openRoom(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0});
        QVERIFY(opened);
        const auto& room = *opened;
        const auto url = "http://" + QString::fromStdString(room.address().toString()) + "/";
        const int wanted = qEnvironmentVariableIntValue("HALAB_STUDENTS"), count = std::max(1, wanted);
        const auto picture = qEnvironmentVariable("HALAB_SCREENSHOTS") + "/web_class.png";
        std::vector<std::unique_ptr<Browser>> browsers;
        for (int i = 0; i < count; ++i) {
            auto& browser = *browsers.emplace_back(std::make_unique<Browser>(url));
            QVERIFY2(browser.isReady(), browser.log().constData());
            join(browser, QChar('A' + i));
            const bool isAtWork = eventually([&] { return studentsAtWork(room) == i + 1; }, patience);
            writeFile(picture, browser.screenshot());
            QVERIFY2(isAtWork, browser.log().constData());
        }

        // After a reload, the student gets the same seat without being asked.
        browsers.front()->evaluate("window.halab = undefined; location.reload()");
        QVERIFY(browsers.front()->becomes("window.halab && halab.places().includes('Seat 1, A')", patience));
        QVERIFY(eventually([&] { return studentsAtWork(room) == count; }, patience));
        QCOMPARE(room.roster().seats().size(), std::size_t(count));

        // The simulated students join, and then all report their points at once.
        const auto others = startOthers(room, wanted > 0 ? 30 - count : 4);
        const auto all = std::size_t(count) + others.size();
        QVERIFY(eventually([&] { return studentsHere(room, 0) == all; }, patience));
        for (const auto& other : others)
            other->write("points 77\n");
        QElapsedTimer since;
        since.start();
        QVERIFY(eventually([&] { return studentsHere(room, 77) == others.size(); }, patience));
        const auto took = since.elapsed();

        // Restart the teacher's server.
        const auto kept = classroom::keptClassFrom(classroom::keptClassOf(room.roster(), room.now()));
        const auto address = room.address();
        opened.reset();
        QTest::qWait(wanted > 0 ? 5000 : 500); // the input: how long the teacher is away
        opened = openRoom(machine->host(), address);
        QVERIFY(kept && opened);
        opened->roster().goOnWith(*kept);
        since.restart();
        QVERIFY(eventually([&] { return studentsHere(*opened, 0) == all; }, patience));
        const auto tookAgain = since.elapsed();
        QCOMPARE(opened->roster().seats().size(), all);
        qInfo("%zu students, %d of them in browsers: shown after %lld ms, and %lld ms after a restart", all, count,
            took, tookAgain);
        for (const auto& other : others)
            other->closeWriteChannel();
        for (const auto& other : others)
            QVERIFY(other->waitForFinished());
    }

    void aTeachersLabInTwoTabs()
    {
        const auto machine = makeMachineHost();
        const auto room = openRoom(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0});
        const QTemporaryDir folder;
        QVERIFY(room && writeTeachersLab(folder.path()));
        const auto bundle = lab::LabBundle::read(machine->host().disk(), folder.path().toStdString());
        QVERIFY(bundle);
        room->roster().setTask(room->withLab({.lab = "own.pager", .isOwn = true}, bundle->bytes()));
        const auto& seats = room->roster().seats();
        const auto reaches = [&](int seat, int step, int points) {
            return eventually(
                [&] {
                    const auto now = seats.contains(seat) ? seats.at(seat).progress : classroom::Progress();
                    return now.lab == "own.pager" && now.step == step && now.points == points;
                },
                patience);
        };
        const auto url = "http://" + QString::fromStdString(room->address().toString()) + "/";
        OpenPage first(url);
        QVERIFY(first.hasStarted());
        join(first, "A");
        QVERIFY2(reaches(1, 0, 0), first.log().constData());
        first.play({"Who is paged? Our team"});
        QVERIFY(reaches(1, 1, 40));
        {
            // The second tab opens the first tab's URL, including its exercise.
            OpenPage second(first, first.evaluate("location.href").toString());
            QVERIFY(second.hasStarted(390, 844));
            second.play({"Back to the class"});
            QVERIFY(second.sees("The seat of A is in use"));
            second.keepPicture("web_class_seat_in_use");
            second.play({"Join with another name"});
            join(second, "B");
            QVERIFY(reaches(2, 0, 0));
            room->roster().watch(2);
            QVERIFY(second.sees("Your teacher is looking"));
            second.keepPicture("web_class_watched");
            QVERIFY(second.reload() && second.sees("Seat 2, B"));
            QVERIFY(reaches(2, 0, 0));
            second.evaluate("location.href = 'about:blank'");
        }
        QVERIFY(first.reload() && first.sees("Seat 1, A"));
        first.play({"At which time? Always"});
        QVERIFY(reaches(1, 2, 100));
        first.keepPicture("web_class_own_lab");
        QCOMPARE(seats.size(), std::size_t{2});
        QCOMPARE(seats.at(1).name, std::string("A"));
        QCOMPARE(seats.at(2).results.at("own.pager").progress.points, 0);
    }

private:
    using Others = std::vector<std::unique_ptr<QProcess>>;

    static std::unique_ptr<classroom::Classroom> openRoom(Host& host, const SocketAddress& address)
    {
        auto opened =
            classroom::Classroom::open(host, address, {.lab = "silence-sync", .timing = "classroom", .step = 0},
                QFileInfo(builtForBrowsers("page/index.html")).path().toStdString());
        return opened ? std::move(*opened) : nullptr;
    }

    static Others startOthers(const classroom::Classroom& room, int count)
    {
        Others all;
        for (int i = 1; i <= count; ++i) {
            auto& other = *all.emplace_back(std::make_unique<QProcess>());
            other.start(qEnvironmentVariable("HALAB_BIN_DIR") + "/class_student",
                {QString::fromStdString(room.address().toString()), QStringLiteral("Student %1").arg(i),
                    QString::number(i)});
        }
        return all;
    }

    /// Counts the connected students who have `points`, or all of them if `points` is 0.
    static std::size_t studentsHere(const classroom::Classroom& room, int points)
    {
        return std::size_t(std::ranges::count_if(room.roster().seats(), [&](const auto& entry) {
            return entry.second.isHere && (points == 0 || entry.second.progress.points == points);
        }));
    }

    static constexpr int patience = 120'000; ///< Generous, because the machine may be busy.

    /// Enters the one-character `name` in the join dialog, which has no other field.
    static void join(Browser& browser, const QString& name)
    {
        QVERIFY(browser.becomes("window.halab && halab.places().includes('Join a class')", patience));
        browser.press(name, name.front().unicode()); // the field already has the focus
        browser.press("Enter", 13);
    }

    static int studentsAtWork(const classroom::Classroom& room)
    {
        return int(std::ranges::count_if(room.roster().seats(), [](const auto& entry) {
            return entry.second.isHere && entry.second.progress.lab == "silence-sync" &&
                entry.second.progress.step == 0;
        }));
    }
};

HALAB_REAL_TIME_TEST(WebClassTest, "class")
#include "class_test.moc"
