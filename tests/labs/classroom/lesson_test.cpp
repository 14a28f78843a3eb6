// Tests a classroom over the simulated network, with up to thirty students who make random progress and lose their
// connections.

#include "classroom/class_client.h"
#include "classroom/classroom.h"
#include "host/world.h"
#include "support/host_class_transport.h"
#include "support/registry.h"

#include <functional>
#include <memory>
#include <tuple>
#include <vector>

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class LessonTest : public QObject {
    Q_OBJECT

    /// A student's classroom client, with a record of the callbacks that it received.
    struct FakeStudent {
        std::string host;
        std::unique_ptr<ClassClient> attendance;
        StudentProgress progress{.lab = "x", .step = 0, .stepCount = 4};
        JoinResponse welcome;
        std::vector<TeacherCommand> commands;
        int joinCount = 0, disconnectCount = 0, reconnectCount = 0;
        bool isFrozen = false, isWatched = false;
        int viewRequestCount = 0; ///< how often a view of the student's lab was requested
        std::string endReason;
    };

    struct ClassroomFixture {
        std::unique_ptr<World> world;
        std::unique_ptr<Classroom> server;
        std::vector<std::unique_ptr<FakeStudent>> students;

        explicit ClassroomFixture(int count, std::uint64_t seed = 1, bool servesWebApp = false)
            : world(makeSimulatedWorld({.seed = seed}))
        {
            auto& teacher = world->addHost({.name = "teacher"});
            for (const char* file : {"/web/index.html", "/web/halab.wasm", "/secret"})
                (void)teacher.disk().replace(file, file);
            auto opened = Classroom::open(
                teacher, {{}, defaultClassPort}, {"lose-one-prometheus", "classroom", 0}, servesWebApp ? "/web" : "");
            if (opened)
                server = std::move(*opened);
            for (int i = 0; i < count; ++i)
                addStudent(i);
        }
        ~ClassroomFixture()
        {
            students.clear();
            server.reset();
        }

        void addStudent(int i)
        {
            auto& student = *students.emplace_back(std::make_unique<FakeStudent>());
            student.host = "s" + std::to_string(i);
            joinClass(student, world->addHost({.name = student.host}), {});
        }

        void joinClass(FakeStudent& student, Host& host, const std::string& ticket)
        {
            auto* raw = &student;
            student.attendance =
                std::make_unique<ClassClient>(test::makeHostTransport(host, Endpoint{"teacher", defaultClassPort}),
                    JoinRequest{.name = "Pupil", .ticket = ticket},
                    ClassClient::Callbacks{
                        .onJoined = [raw](const JoinResponse& welcome) { raw->welcome = welcome, ++raw->joinCount; },
                        .onCommand = [raw](const TeacherCommand& command) { raw->commands.push_back(command); },
                        .onFrozenChanged = [raw](bool on) { raw->isFrozen = on; },
                        .onConnectionLost = [raw](const std::string&) { ++raw->disconnectCount; },
                        .onReconnected = [raw] { ++raw->reconnectCount; },
                        .onEnded = [raw](const std::string& message) { raw->endReason = message; },
                        .onWatchedChanged = [raw](bool on) { raw->isWatched = on; },
                        .captureLabPreview =
                            [raw] {
                                return LabPreview{
                                    .elapsedSeconds = ++raw->viewRequestCount, .nodes = {{.name = raw->host}}};
                            }});
            student.attendance->setProgress(student.progress);
        }

        /// Sends an HTTP request to the teacher and returns the raw response. The caller must end each line of
        /// `headers` with CRLF.
        QByteArray sendRawRequest(const std::string& method, const std::string& path, const std::string& headers,
            const std::string& body) const
        {
            auto& browser = world->addHost({.name = "browser"});
            const auto text = method + " " + path + " HTTP/1.1\r\n" + headers +
                "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
            QByteArray response;
            std::unique_ptr<Stream> stream;
            const auto onData = [&](std::string_view bytes) { response.append(bytes.data(), qsizetype(bytes.size())); };
            const auto call = browser.network().dial({world->host("teacher")->network().ownAddress(), defaultClassPort},
                1s, [&](Result<std::unique_ptr<Stream>> connected) {
                    if (!connected)
                        return;
                    stream = std::move(*connected);
                    stream->listen({.data = onData, .closed = {}});
                    stream->write(text);
                });
            runFor(2s);
            return response;
        }

        void runFor(Duration time) const
        {
            (void)world->runUntil([] { return false; }, time);
        }
        void setPartitioned(const FakeStudent& student, bool on) const
        {
            world->links().set("teacher", student.host, {.cut = on});
            world->links().set(student.host, "teacher", {.cut = on});
            world->linksChanged();
        }
        bool isUpToDateInRoster(const FakeStudent& student) const
        {
            const auto seat = server->roster().seats().find(student.welcome.seat);
            return seat != server->roster().seats().end() && seat->second.isConnected &&
                seat->second.progress == student.progress;
        }
    };

private Q_SLOTS:
    void rosterConvergesAfterRandomPartitions_data()
    {
        QTest::addColumn<int>("seed");
        for (const int seed : {1, 2, 3})
            QTest::addRow("seed %d", seed) << seed;
    }

    void rosterConvergesAfterRandomPartitions()
    {
        QFETCH(int, seed);
        constexpr int count = 30;
        ClassroomFixture lesson(count, std::uint64_t(seed));
        QVERIFY(lesson.server);
        lesson.runFor(2s);
        for (const auto& student : lesson.students)
            QVERIFY(lesson.isUpToDateInRoster(*student));
        Random generator{std::uint64_t(seed)};
        std::vector<bool> isCut(count, false);
        for (int second = 0; second < 120; ++second) {
            const auto index = generator.below(count);
            auto& student = *lesson.students[index];
            if (generator.below(3) == 0) {
                isCut[index] = !isCut[index];
                lesson.setPartitioned(student, isCut[index]);
            } else {
                student.progress.step = int(generator.below(5));
                ++student.progress.checksPassed;
                student.attendance->setProgress(student.progress);
            }
            lesson.runFor(1s);
        }
        for (std::size_t i = 0; i < count; ++i)
            lesson.setPartitioned(*lesson.students[i], false);
        lesson.runFor(15s);
        QCOMPARE(lesson.server->roster().seats().size(), std::size_t(count));
        for (const auto& student : lesson.students)
            QVERIFY2(lesson.isUpToDateInRoster(*student), student->host.c_str());
    }

    void reportsProgressPromptly()
    {
        ClassroomFixture lesson(1);
        lesson.runFor(2s);
        auto& student = *lesson.students.front();
        for (int i = 0; i < 20; ++i) {
            student.progress.points = i;
            student.attendance->setProgress(student.progress);
            lesson.runFor(10ms);
        }
        lesson.runFor(ClassClient::reportIntervalMin);
        QVERIFY(lesson.isUpToDateInRoster(student));
        QCOMPARE(student.disconnectCount, 0); // the teacher's rate limit was never exceeded
    }

    void deliversTeacherCommands()
    {
        ClassroomFixture lesson(3);
        lesson.runFor(2s);
        auto& roster = lesson.server->roster();
        roster.freezeAll(true);
        roster.send({1, 2}, {.kind = TeacherCommand::Kind::Hint, .text = "Look.", .task = {}});
        lesson.runFor(3s);
        for (const auto& student : lesson.students) {
            QVERIFY(student->isFrozen);
            QCOMPARE(student->commands.size(), std::size_t(student->welcome.seat <= 2));
        }
        lesson.addStudent(3); // a student who joins later is frozen too
        lesson.runFor(2s);
        QVERIFY(lesson.students.back()->isFrozen);
        lesson.setPartitioned(*lesson.students.front(), true);
        lesson.runFor(20s);
        QVERIFY2(!lesson.students.front()->isFrozen, "nobody waits for a teacher who is gone");
        lesson.setPartitioned(*lesson.students.front(), false);
        lesson.runFor(10s);
        QVERIFY(lesson.students.front()->isFrozen);
        roster.remove(lesson.students[1]->welcome.seat);
        lesson.runFor(2s);
        QVERIFY(!lesson.students[1]->endReason.empty());
    }

    void teacherWatchesOneStudentAtATime()
    {
        ClassroomFixture lesson(3);
        lesson.runFor(2s);
        auto& roster = lesson.server->roster();
        const auto& [first, second, third] = std::tie(*lesson.students[0], *lesson.students[1], *lesson.students[2]);
        roster.watch(second.welcome.seat);
        QVERIFY(!roster.labPreview());
        lesson.runFor(2s);
        QVERIFY(roster.labPreview() && second.isWatched);
        QCOMPARE(roster.labPreview()->nodes.front().name, second.host);
        const int seconds = roster.labPreview()->elapsedSeconds;
        lesson.runFor(3s);
        QVERIFY(roster.labPreview()->elapsedSeconds > seconds);
        QCOMPARE(first.viewRequestCount + third.viewRequestCount, 0); // only the watched student sends a view

        roster.watch(third.welcome.seat);
        QVERIFY2(!roster.labPreview(), "one lab is not taken for another");
        lesson.runFor(2s);
        QCOMPARE(roster.labPreview()->nodes.front().name, third.host);
        QVERIFY(!second.isWatched);
        lesson.setPartitioned(third, true);
        lesson.runFor(20s);
        QVERIFY2(!third.isWatched, "who is not heard of looks at nothing");
        roster.remove(third.welcome.seat);
        QCOMPARE(roster.watchedSeat(), 0);
        const int sent = second.viewRequestCount;
        lesson.runFor(5s);
        QCOMPARE(second.viewRequestCount, sent);
    }

    /// The client is closed and reopened. It presents the ticket that it received when it first joined, and gets its
    /// previous roster entry back.
    void restartedClientRegainsSeat()
    {
        ClassroomFixture lesson(2);
        lesson.runFor(2s);
        auto& student = *lesson.students.front();
        const auto before = student.welcome;
        student.attendance.reset();
        lesson.runFor(10s);
        QVERIFY(!lesson.server->roster().seats().at(before.seat).isConnected);
        lesson.joinClass(student, *lesson.world->host(student.host), before.ticket);
        lesson.runFor(2s);
        QCOMPARE(student.welcome.seat, before.seat);
        QVERIFY(lesson.isUpToDateInRoster(student));
        bool isDone = false;
        student.attendance->leave([&] { isDone = true; });
        lesson.runFor(1s);
        QVERIFY(isDone && lesson.server->roster().seats().at(before.seat).hasLeft);
    }

    /// After a crash of the teacher's program, the students join the new class automatically.
    void studentsRejoinRestartedClass()
    {
        ClassroomFixture lesson(30);
        lesson.runFor(2s);
        lesson.server.reset();
        lesson.runFor(10s);
        auto opened = Classroom::open(*lesson.world->host("teacher"), {{}, defaultClassPort}, {"x", "classroom", 0});
        QVERIFY(opened);
        lesson.server = std::move(*opened);
        lesson.runFor(2s);
        QCOMPARE(lesson.server->roster().seats().size(), std::size_t{30});
        for (const auto& student : lesson.students)
            QVERIFY(lesson.isUpToDateInRoster(*student));
    }

    /// Lists the headers of requests to join a class, with the expected HTTP status. Cross-origin requests must be
    /// rejected. Native clients send neither Origin nor Sec-Fetch-Site; browsers send one or both.
    void rejectsCrossOriginJoin_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<QString>("origin");
        QTest::addColumn<QString>("site");
        QTest::addColumn<int>("status");
        const auto row = [](const char* host, const char* origin, const char* site, int status) {
            QTest::addRow("%s from %s %s", host, origin, site) << host << origin << site << status;
        };
        row("teacher:7410", "", "", 200);
        row("anything.example", "", "", 200);
        row("192.168.178.23:7410", "http://192.168.178.23:7410", "", 200);
        row("192.168.178.23:7410", "http://192.168.178.23:7410", "same-origin", 200);
        row("192.168.178.23:7410", "", "same-origin", 200);
        row("[fd00::1]:7410", "http://[fd00::1]:7410", "", 200);
        row("localhost:7410", "http://localhost:7410", "", 200);
        row("Teacher:7410", "http://teacher:7410", "", 200);
        row("teacher.local:7410", "http://teacher.local:7410", "", 200);
        row("192.168.178.23:7410", "http://192.168.178.23", "", 403);
        row("192.168.178.23:7410", "https://192.168.178.23:7410", "", 403);
        row("192.168.178.23:7410", "http://elsewhere.example", "", 403);
        row("192.168.178.23:7410", "http://elsewhere.example", "cross-site", 403);
        row("192.168.178.23:7410", "null", "", 403);
        row("192.168.178.23:7410", "", "cross-site", 403);
        row("192.168.178.23:7410", "", "same-site", 403);
        row("192.168.178.23:7410", "", "none", 403);
        row("192.168.178.23:7410", "http://192.168.178.23:7410", "cross-site", 403);
        row("rebound.example:7410", "http://rebound.example:7410", "same-origin", 403);
        row("", "http://", "", 403);
    }

    void rejectsCrossOriginJoin()
    {
        QFETCH(QString, host);
        QFETCH(QString, origin);
        QFETCH(QString, site);
        QFETCH(int, status);
        std::string headers = "Host: " + host.toStdString() + "\r\n";
        if (!origin.isEmpty())
            headers += "Origin: " + origin.toStdString() + "\r\n";
        if (!site.isEmpty())
            headers += "Sec-Fetch-Site: " + site.toStdString() + "\r\n";
        ClassroomFixture lesson(0);
        QCOMPARE(statusOf(lesson.sendRawRequest("POST", joinPath, headers, R"({"name":"<b>x</b>"})")), status);
        QCOMPARE(lesson.server->roster().seats().size(), std::size_t(status == 200));
    }

    void returnsExpectedStatusForOtherRequests_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("body");
        /// The expected HTTP status if the classroom server does not serve the web app.
        QTest::addColumn<int>("statusWithoutWebApp");
        QTest::addColumn<int>("statusWithWebApp");
        const auto row = [](const char* method, const char* path, const QByteArray& body, int bare, int full) {
            QTest::addRow("%s %s %s", method, path, body.left(20).constData())
                << QByteArray(method) << QByteArray(path) << body << bare << full;
        };
        row("GET", "/", {}, 200, 200);
        row("GET", "/halab.wasm", {}, 404, 200);
        row("GET", "/secret", {}, 404, 404);
        row("GET", "/../secret", {}, 404, 404);
        row("GET", "/%2e%2e/secret", {}, 404, 404);
        row("POST", "/", "x", 404, 405);
        row("GET", classPath, {}, 200, 200);
        row("POST", classPath, "{}", 404, 404);
        row("GET", "/class/../halab.wasm", {}, 404, 404);
        row("GET", "/class/2/join", {}, 404, 404);
        row("GET", joinPath, {}, 405, 405);
        row("GET", reportPath, {}, 405, 405);
        row("POST", joinPath, "name=x", 400, 400);
        row("POST", joinPath, R"({"name":["x"]})", 400, 400);
        row("POST", joinPath, QByteArray(int(bodyBytesMax) + 1, ' '), 413, 413);
        row("POST", reportPath, R"({"ticket":"a guess"})", 404, 404);
        row("POST", reportPath, R"({"ticket":7,"progress":[],"picture":"x","seen":-1})", 404, 404);
    }

    void returnsExpectedStatusForOtherRequests()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, body);
        QFETCH(int, statusWithoutWebApp);
        QFETCH(int, statusWithWebApp);
        for (const bool servesWebApp : {false, true}) {
            ClassroomFixture lesson(0, 1, servesWebApp);
            const auto response = lesson.sendRawRequest(
                method.toStdString(), path.toStdString(), "Host: teacher\r\n", body.toStdString());
            QCOMPARE(statusOf(response), servesWebApp ? statusWithWebApp : statusWithoutWebApp);
            QVERIFY(!response.contains("secret"));
        }
    }

private:
    static int statusOf(const QByteArray& response) { return response.mid(9, 3).toInt(); }
};

HALAB_TEST(LessonTest, "lesson")
#include "lesson_test.moc"
