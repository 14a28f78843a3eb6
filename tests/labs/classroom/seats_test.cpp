// Tests classroom seats over the simulated network: a seat belongs to one client, finished results are retained, and
// only seated students can download a lab.

#include "classroom/class_client.h"
#include "classroom/classroom.h"
#include "classroom/saved_class.h"
#include "host/world.h"
#include "support/host_class_transport.h"
#include "support/registry.h"

#include <deque>
#include <memory>
#include <optional>

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class SeatsTest : public QObject {
    Q_OBJECT

    struct StudentClient {
        std::string host;
        std::unique_ptr<ClassClient> attendance;
        JoinResponse welcome = {};
        /// `isDisplaced` is true if another client has taken over this student's session in the class. `wasLost` is
        /// true if the connection was lost at least once.
        bool isDisplaced = false, wasLost = false;
        std::optional<Result<std::string>> downloadedLab = {};

        void downloadLab(const ClassTask& task)
        {
            downloadedLab.reset();
            attendance->downloadLab(task, [this](const Result<std::string>& bytes) { downloadedLab = bytes; });
        }
    };

    struct ClassroomFixture {
        std::unique_ptr<World> world = makeSimulatedWorld({.seed = 1});
        std::unique_ptr<Classroom> server =
            std::move(*Classroom::open(world->addHost({.name = "teacher"}), {{}, defaultClassPort}, {.lab = "a"}));
        std::deque<StudentClient> clients;

        StudentClient& joinStudent(const std::string& name, const std::string& ticket = {})
        {
            auto& client = clients.emplace_back();
            client.host = "s" + std::to_string(clients.size());
            client.attendance = std::make_unique<ClassClient>(
                test::makeHostTransport(world->addHost({.name = client.host}), {"teacher", defaultClassPort}),
                JoinRequest{.name = name, .ticket = ticket},
                ClassClient::Callbacks{.onJoined = [&client](const JoinResponse& welcome) { client.welcome = welcome; },
                    .onCommand = {},
                    .onFrozenChanged = {},
                    .onConnectionLost = [&client](const std::string&) { client.wasLost = true; },
                    .onReconnected = {},
                    .onEnded = {},
                    .onDisplaced = [&client] { client.isDisplaced = true; }});
            runFor(3s);
            return client;
        }
        void runFor(Duration time) const
        {
            (void)world->runUntil([] { return false; }, time);
        }
        void setPartitioned(const StudentClient& client, bool on) const
        {
            world->links().set("teacher", client.host, {.cut = on});
            world->links().set(client.host, "teacher", {.cut = on});
            world->linksChanged();
        }
        ClassTask assignLab(const std::string& bytes) const
        {
            server->roster().setTask(server->offerLab({.lab = "own.x", .isTeachersOwnLab = true}, bytes));
            return server->roster().task();
        }
        const Seat& firstSeat() const { return server->roster().seats().at(1); }
    };

    static std::string randomBytes(std::size_t size)
    {
        Random generator{size};
        std::string bytes(size, '\0');
        for (auto& byte : bytes)
            byte = static_cast<char>(generator.below(256));
        return bytes;
    }

    static StudentProgress progressAt(const char* lab, int step, int points, const char* vote = "yes")
    {
        return {.lab = lab, .step = step, .stepCount = 3, .points = points, .answers = {{"q", {.value = vote}}}};
    }

private Q_SLOTS:
    void duplicatedTabDoesNotTakeOverSeat()
    {
        ClassroomFixture fixture;
        auto& anna = fixture.joinStudent("Anna");
        anna.attendance->setProgress(progressAt("a", 1, 45));
        const auto& copy = fixture.joinStudent("Ben", anna.welcome.ticket);
        QVERIFY(copy.isDisplaced && !copy.wasLost && !anna.isDisplaced);
        QCOMPARE(fixture.firstSeat().name, std::string("Anna"));
        QCOMPARE(fixture.firstSeat().progress.points, 45);
        anna.attendance->rename("Anne");
        fixture.runFor(1s);
        QCOMPARE(fixture.firstSeat().name, std::string("Anne"));
        QCOMPARE(fixture.server->roster().seats().size(), std::size_t{1});
    }

    void unreachableClientLosesSeatAndIsNotified()
    {
        ClassroomFixture fixture;
        auto& first = fixture.joinStudent("Anna");
        fixture.setPartitioned(first, true);
        const auto& second = fixture.joinStudent("Anna", first.welcome.ticket);
        fixture.runFor(Roster::takeoverTimeout);
        QCOMPARE(second.welcome.seat, 1);
        QVERIFY2(!second.wasLost, "waiting for the seat is no lost connection");
        fixture.setPartitioned(first, false);
        first.attendance->setProgress(progressAt("a", 2, 99));
        fixture.runFor(10s);
        QVERIFY(first.isDisplaced && !second.isDisplaced);
        QCOMPARE(fixture.firstSeat().progress.points, 0);
        first.attendance->leave([] {});
        fixture.runFor(100ms);
        QVERIFY(!fixture.firstSeat().hasLeft);
    }

    void retainsBestFinishedResult_data()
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
    void retainsBestFinishedResult()
    {
        QFETCH(bool, isOffline);
        QFETCH(QString, next);
        QFETCH(int, step);
        QFETCH(int, points);
        ClassroomFixture fixture;
        auto& anna = fixture.joinStudent("Anna");
        fixture.setPartitioned(anna, isOffline);
        const auto lab = next.toStdString();
        for (const auto& progress : {progressAt("a", 3, 80), progressAt(lab.c_str(), 0, 0, "no"),
                 progressAt(lab.c_str(), step, points, "no")}) {
            anna.attendance->setProgress(progress);
            fixture.runFor(4s);
        }
        fixture.setPartitioned(anna, false);
        fixture.runFor(10s);
        QCOMPARE(fixture.firstSeat().progress.lab, lab);
        const auto saved = parseSavedClass(serializeClass(fixture.server->roster(), fixture.server->now()));
        for (const auto* seat : {&fixture.firstSeat(), &saved->seats.front().first}) {
            const auto* standing = seat->effectiveProgressIn("a");
            QVERIFY(standing && standing->isDone());
            QTEST(standing->points, "counts");
            QCOMPARE(seat->answerTo("a", "q")->value, std::string("yes"));
            QVERIFY2(!seat->answerTo("c", "q"), "a question of the same name in another exercise");
        }
    }

    void downloadsLabIntact_data()
    {
        QTest::addColumn<int>("size");
        for (const auto size : {std::size_t{1}, bodyBytesMax, bodyBytesMax + 1, labBytesMax})
            QTest::addRow("%zu bytes", size) << int(size);
    }
    void downloadsLabIntact()
    {
        QFETCH(int, size);
        ClassroomFixture fixture;
        const auto bytes = randomBytes(std::size_t(size));
        fixture.assignLab(bytes);
        auto& late = fixture.joinStudent("Anna");
        fixture.setPartitioned(late, true);
        late.downloadLab(late.welcome.task);
        fixture.runFor(8s);
        fixture.setPartitioned(late, false);
        fixture.runFor(15s);
        QVERIFY(late.downloadedLab && *late.downloadedLab);
        QVERIFY(**late.downloadedLab == bytes);
    }

    void rejectsInvalidLabDownloads()
    {
        ClassroomFixture fixture;
        auto& anna = fixture.joinStudent("Anna");
        const auto downloadError = [&](const ClassTask& task) {
            anna.downloadLab(task);
            fixture.runFor(5s);
            return anna.downloadedLab && !*anna.downloadedLab
                ? QString::fromStdString(anna.downloadedLab->error().message)
                : QString();
        };
        const auto before = fixture.assignLab("the exercise of before");
        auto task = fixture.assignLab(randomBytes(3 * bodyBytesMax));
        QVERIFY(downloadError(before).contains(u"does not work on"));
        task.labSizeBytes = bodyBytesMax; // truncates the download, so the digest no longer matches
        QVERIFY(downloadError(task).contains(u"damaged"));
        task.labSizeBytes = labBytesMax + 1;
        QVERIFY(downloadError(task).contains(u"too large"));
        QVERIFY(fixture.assignLab(randomBytes(labBytesMax + 1)).labDigest.empty());
        task = fixture.assignLab("lab");
        fixture.server->roster().remove(1);
        QVERIFY(downloadError(task).contains(u"with a seat"));
    }

    void opensSavedClassOfEarlierRelease()
    {
        const auto saved =
            parseSavedClass("{\"at\":1e12,\"task\":{\"lab\":\"a\",\"digest\":\"../x\"},\"seats\":[{\"seat\":1,"
                            "\"ticket\":\"t\",\"name\":\"Old\",\"joined\":1e12}]}");
        QVERIFY(saved->task == ClassTask{.lab = "a"});
        QCOMPARE(saved->seats.size(), std::size_t{1});
    }
};

HALAB_TEST(SeatsTest, "seats")
#include "seats_test.moc"
