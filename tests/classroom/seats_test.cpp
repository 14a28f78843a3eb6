// Tests classroom seats over the simulated network: a seat belongs to one client, finished results are retained, and
// only seated students can download a lab.

#include "classroom/attendance.h"
#include "classroom/classroom.h"
#include "classroom/kept_class.h"
#include "host/world.h"
#include "support/host_line.h"
#include "support/registry.h"

#include <deque>
#include <memory>
#include <optional>

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class SeatsTest : public QObject {
    Q_OBJECT

    struct Window {
        std::string host;
        std::unique_ptr<Attendance> attendance;
        Welcome welcome = {};
        /// Whether another client holds the seat, and whether the connection was ever lost.
        bool isDisplaced = false, wasLost = false;
        std::optional<Result<std::string>> lab = {};

        void fetch(const Task& task)
        {
            lab.reset();
            attendance->fetch(task, [this](const Result<std::string>& bytes) { lab = bytes; });
        }
    };

    struct Room {
        std::unique_ptr<World> world = makeSimulatedWorld({.seed = 1});
        std::unique_ptr<Classroom> room =
            std::move(*Classroom::open(world->addHost({.name = "teacher"}), {{}, usualPort}, {.lab = "a"}));
        std::deque<Window> windows;

        Window& open(const std::string& name, const std::string& ticket = {})
        {
            auto& window = windows.emplace_back();
            window.host = "s" + std::to_string(windows.size());
            window.attendance = std::make_unique<Attendance>(
                test::lineOf(world->addHost({.name = window.host}), {"teacher", usualPort}),
                Joining{.name = name, .ticket = ticket},
                Attendance::Events{.joined = [&window](const Welcome& welcome) { window.welcome = welcome; },
                    .ordered = {},
                    .frozen = {},
                    .lost = [&window](const std::string&) { window.wasLost = true; },
                    .back = {},
                    .ended = {},
                    .displaced = [&window] { window.isDisplaced = true; }});
            pass(3s);
            return window;
        }
        void pass(Duration time) const
        {
            (void)world->runUntil([] { return false; }, time);
        }
        void cut(const Window& window, bool on) const
        {
            world->links().set("teacher", window.host, {.cut = on});
            world->links().set(window.host, "teacher", {.cut = on});
            world->linksChanged();
        }
        Task send(const std::string& bytes) const
        {
            room->roster().setTask(room->withLab({.lab = "own.x", .isOwn = true}, bytes));
            return room->roster().task();
        }
        const Seat& seat() const { return room->roster().seats().at(1); }
    };

    static std::string bytesOf(std::size_t size)
    {
        Random chance{size};
        std::string bytes(size, '\0');
        for (auto& byte : bytes)
            byte = static_cast<char>(chance.below(256));
        return bytes;
    }

    static Progress at(const char* lab, int step, int points, const char* vote = "yes")
    {
        return {.lab = lab, .step = step, .steps = 3, .points = points, .answers = {{"q", {.value = vote}}}};
    }

private Q_SLOTS:
    void aCopyOfATabTakesNoSeat()
    {
        Room room;
        auto& anna = room.open("Anna");
        anna.attendance->tell(at("a", 1, 45));
        const auto& copy = room.open("Ben", anna.welcome.ticket);
        QVERIFY(copy.isDisplaced && !copy.wasLost && !anna.isDisplaced);
        QCOMPARE(room.seat().name, std::string("Anna"));
        QCOMPARE(room.seat().progress.points, 45);
        anna.attendance->rename("Anne");
        room.pass(1s);
        QCOMPARE(room.seat().name, std::string("Anne"));
        QCOMPARE(room.room->roster().seats().size(), std::size_t{1});
    }

    void aSilentWindowLosesItsSeatAndIsTold()
    {
        Room room;
        auto& first = room.open("Anna");
        room.cut(first, true);
        const auto& second = room.open("Anna", first.welcome.ticket);
        room.pass(Roster::freeAfter);
        QCOMPARE(second.welcome.seat, 1);
        QVERIFY2(!second.wasLost, "waiting for the seat is no lost connection");
        room.cut(first, false);
        first.attendance->tell(at("a", 2, 99));
        room.pass(10s);
        QVERIFY(first.isDisplaced && !second.isDisplaced);
        QCOMPARE(room.seat().progress.points, 0);
        first.attendance->leave([] {});
        room.pass(100ms);
        QVERIFY(!room.seat().hasLeft);
    }

    void whoHasFinishedStaysFinished_data()
    {
        QTest::addColumn<bool>("isOffline");
        QTest::addColumn<QString>("next");
        QTest::addColumn<int>("step");
        QTest::addColumn<int>("points");
        QTest::addColumn<int>("counts");
        for (const bool isOffline : {false, true}) {
            const auto row = [&](const char* name, const char* next, int step, int points, int counts) {
                QTest::addRow("%s%s", name, isOffline ? ", offline" : "")
                    << isOffline << next << step << points << counts;
            };
            row("another exercise", "b", 1, 10, 80);
            row("no exercise", "", -1, 0, 80);
            row("begun again", "a", 1, 10, 80);
            row("finished worse", "a", 3, 50, 80);
            row("finished better", "a", 3, 90, 90);
        }
    }
    void whoHasFinishedStaysFinished()
    {
        QFETCH(bool, isOffline);
        QFETCH(QString, next);
        QFETCH(int, step);
        QFETCH(int, points);
        Room room;
        auto& anna = room.open("Anna");
        room.cut(anna, isOffline);
        const auto lab = next.toStdString();
        for (const auto& progress :
            {at("a", 3, 80), at(lab.c_str(), 0, 0, "no"), at(lab.c_str(), step, points, "no")}) {
            anna.attendance->tell(progress);
            room.pass(4s);
        }
        room.cut(anna, false);
        room.pass(10s);
        QCOMPARE(room.seat().progress.lab, lab);
        const auto kept = keptClassFrom(keptClassOf(room.room->roster(), room.room->now()));
        for (const auto* seat : {&room.seat(), &kept->seats.front().first}) {
            const auto* standing = seat->standingIn("a");
            QVERIFY(standing && standing->isDone());
            QTEST(standing->points, "counts");
            QCOMPARE(seat->answerTo("a", "q")->value, std::string("yes"));
            QVERIFY2(!seat->answerTo("c", "q"), "a question of the same name in another exercise");
        }
    }

    void aLabArrivesWhole_data()
    {
        QTest::addColumn<int>("size");
        for (const auto size : {std::size_t{1}, bodyBytesMax, bodyBytesMax + 1, labBytesMax})
            QTest::addRow("%zu bytes", size) << int(size);
    }
    void aLabArrivesWhole()
    {
        QFETCH(int, size);
        Room room;
        const auto bytes = bytesOf(std::size_t(size));
        room.send(bytes);
        auto& late = room.open("Anna");
        room.cut(late, true);
        late.fetch(late.welcome.task);
        room.pass(8s);
        room.cut(late, false);
        room.pass(15s);
        QVERIFY(late.lab && *late.lab);
        QVERIFY(**late.lab == bytes);
    }

    void nothingElseIsSentOrTaken()
    {
        Room room;
        auto& anna = room.open("Anna");
        const auto refusal = [&](const Task& task) {
            anna.fetch(task);
            room.pass(5s);
            return anna.lab && !*anna.lab ? QString::fromStdString(anna.lab->error().message) : QString();
        };
        const auto before = room.send("the exercise of before");
        auto task = room.send(bytesOf(3 * bodyBytesMax));
        QVERIFY(refusal(before).contains(u"does not work on"));
        task.bytes = bodyBytesMax; // size and digest are those of other bytes
        QVERIFY(refusal(task).contains(u"damaged"));
        task.bytes = labBytesMax + 1;
        QVERIFY(refusal(task).contains(u"too large"));
        QVERIFY(room.send(bytesOf(labBytesMax + 1)).digest.empty());
        task = room.send("lab");
        room.room->roster().remove(1);
        QVERIFY(refusal(task).contains(u"with a seat"));
    }

    /// Uses the JSON that earlier releases write.
    void olderProgramsTakePart()
    {
        Room room;
        auto& roster = room.room->roster();
        const auto welcome =
            roster.join(*joiningFrom("{\"name\":\"Old\",\"ticket\":\"\",\"attempt\":\"12\"}"), room.room->now());
        const auto report =
            reportFrom("{\"ticket\":\"" + welcome->ticket + "\",\"seen\":0,\"progress\":{\"lab\":\"a\",\"steps\":3}}");
        QVERIFY(roster.report(*report, room.room->now()));
        QVERIFY(!room.seat().takesLabs);
        const auto old =
            welcomeFrom("{\"ticket\":\"t\",\"seat\":1,\"task\":{\"lab\":\"a\",\"timing\":\"\",\"step\":0}}");
        QVERIFY(old->task == Task{.lab = "a"});
        const auto kept =
            keptClassFrom("{\"at\":1e12,\"task\":{\"lab\":\"a\",\"digest\":\"../x\"},\"seats\":[{\"seat\":1,"
                          "\"ticket\":\"t\",\"name\":\"Old\",\"joined\":1e12}]}");
        QVERIFY(kept->task == Task{.lab = "a"});
        QCOMPARE(kept->seats.size(), std::size_t{1});
    }
};

HALAB_TEST(SeatsTest, "seats")
#include "seats_test.moc"
