// Tests a classroom over the simulated network, with up to thirty students who make random progress and lose their
// connections.

#include "classroom/attendance.h"
#include "classroom/classroom.h"
#include "host/world.h"
#include "support/host_line.h"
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
    struct Pupil {
        std::string host;
        std::unique_ptr<Attendance> attendance;
        Progress progress{.lab = "x", .step = 0, .steps = 4};
        Welcome welcome;
        std::vector<Order> orders;
        int joined = 0, lost = 0, back = 0;
        bool isFrozen = false, isWatched = false;
        int pictures = 0; ///< how often a view of the student's lab was requested
        bool isOld = false; ///< an older client that cannot send a view of its lab
        std::string ended;
    };

    struct Lesson {
        std::unique_ptr<World> world;
        std::unique_ptr<Classroom> room;
        std::vector<std::unique_ptr<Pupil>> pupils;

        explicit Lesson(int count, std::uint64_t seed = 1, bool hasPage = false)
            : world(makeSimulatedWorld({.seed = seed}))
        {
            auto& teacher = world->addHost({.name = "teacher"});
            for (const char* file : {"/web/index.html", "/web/halab.wasm", "/secret"})
                (void)teacher.disk().replace(file, file);
            auto opened = Classroom::open(
                teacher, {{}, usualPort}, {"lose-one-prometheus", "classroom", 0}, hasPage ? "/web" : "");
            if (opened)
                room = std::move(*opened);
            for (int i = 0; i < count; ++i)
                add(i);
        }
        ~Lesson()
        {
            pupils.clear();
            room.reset();
        }

        void add(int i)
        {
            auto& pupil = *pupils.emplace_back(std::make_unique<Pupil>());
            pupil.host = "s" + std::to_string(i);
            sit(pupil, world->addHost({.name = pupil.host}), {});
        }

        void sit(Pupil& pupil, Host& host, const std::string& ticket)
        {
            auto* raw = &pupil;
            pupil.attendance = std::make_unique<Attendance>(test::lineOf(host, Endpoint{"teacher", usualPort}),
                Joining{.name = "Pupil", .ticket = ticket},
                Attendance::Events{.joined = [raw](const Welcome& welcome) { raw->welcome = welcome, ++raw->joined; },
                    .ordered = [raw](const Order& order) { raw->orders.push_back(order); },
                    .frozen = [raw](bool on) { raw->isFrozen = on; },
                    .lost = [raw](const std::string&) { ++raw->lost; },
                    .back = [raw] { ++raw->back; },
                    .ended = [raw](const std::string& why) { raw->ended = why; },
                    .watched = [raw](bool on) { raw->isWatched = on; },
                    .picture = raw->isOld
                        ? std::function<Picture()>()
                        : [raw] { return Picture{.seconds = ++raw->pictures, .nodes = {{.name = raw->host}}}; }});
            pupil.attendance->tell(pupil.progress);
        }

        /// Sends an HTTP request to the teacher and returns the raw response. Each line of `headers` ends in CRLF.
        QByteArray ask(const std::string& method, const std::string& path, const std::string& fields,
            const std::string& body) const
        {
            auto& browser = world->addHost({.name = "browser"});
            const auto text = method + " " + path + " HTTP/1.1\r\n" + fields +
                "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
            QByteArray answer;
            std::unique_ptr<Stream> stream;
            const auto take = [&](std::string_view bytes) { answer.append(bytes.data(), qsizetype(bytes.size())); };
            const auto call = browser.network().dial({world->host("teacher")->network().ownAddress(), usualPort}, 1s,
                [&](Result<std::unique_ptr<Stream>> made) {
                    if (!made)
                        return;
                    stream = std::move(*made);
                    stream->listen({.data = take, .closed = {}});
                    stream->write(text);
                });
            pass(2s);
            return answer;
        }

        void pass(Duration time) const
        {
            (void)world->runUntil([] { return false; }, time);
        }
        void cut(const Pupil& pupil, bool on) const
        {
            world->links().set("teacher", pupil.host, {.cut = on});
            world->links().set(pupil.host, "teacher", {.cut = on});
            world->linksChanged();
        }
        bool isShown(const Pupil& pupil) const
        {
            const auto seat = room->roster().seats().find(pupil.welcome.seat);
            return seat != room->roster().seats().end() && seat->second.isHere &&
                seat->second.progress == pupil.progress;
        }
    };

private Q_SLOTS:
    void nobodyIsLost_data()
    {
        QTest::addColumn<int>("seed");
        for (const int seed : {1, 2, 3})
            QTest::addRow("seed %d", seed) << seed;
    }

    void nobodyIsLost()
    {
        QFETCH(int, seed);
        constexpr int count = 30;
        Lesson lesson(count, std::uint64_t(seed));
        QVERIFY(lesson.room);
        lesson.pass(2s);
        for (const auto& pupil : lesson.pupils)
            QVERIFY(lesson.isShown(*pupil));
        Random chance{std::uint64_t(seed)};
        std::vector<bool> isCut(count, false);
        for (int second = 0; second < 120; ++second) {
            const auto which = chance.below(count);
            auto& pupil = *lesson.pupils[which];
            if (chance.below(3) == 0) {
                isCut[which] = !isCut[which];
                lesson.cut(pupil, isCut[which]);
            } else {
                pupil.progress.step = int(chance.below(5));
                ++pupil.progress.passed;
                pupil.attendance->tell(pupil.progress);
            }
            lesson.pass(1s);
        }
        for (std::size_t i = 0; i < count; ++i)
            lesson.cut(*lesson.pupils[i], false);
        lesson.pass(15s);
        QCOMPARE(lesson.room->roster().seats().size(), std::size_t(count));
        for (const auto& pupil : lesson.pupils)
            QVERIFY2(lesson.isShown(*pupil), pupil->host.c_str());
    }

    void whatIsNewIsShownAtOnce()
    {
        Lesson lesson(1);
        lesson.pass(2s);
        auto& pupil = *lesson.pupils.front();
        for (int i = 0; i < 20; ++i) {
            pupil.progress.points = i;
            pupil.attendance->tell(pupil.progress);
            lesson.pass(10ms);
        }
        lesson.pass(Attendance::reportSoon);
        QVERIFY(lesson.isShown(pupil));
        QCOMPARE(pupil.lost, 0); // the teacher's rate limit was never exceeded
    }

    void theTeacherReachesEverySeat()
    {
        Lesson lesson(3);
        lesson.pass(2s);
        auto& roster = lesson.room->roster();
        roster.freezeAll(true);
        roster.send({1, 2}, {.kind = Order::Kind::Hint, .text = "Look.", .task = {}});
        lesson.pass(3s);
        for (const auto& pupil : lesson.pupils) {
            QVERIFY(pupil->isFrozen);
            QCOMPARE(pupil->orders.size(), std::size_t(pupil->welcome.seat <= 2));
        }
        lesson.add(3); // a student who joins later is frozen too
        lesson.pass(2s);
        QVERIFY(lesson.pupils.back()->isFrozen);
        lesson.cut(*lesson.pupils.front(), true);
        lesson.pass(20s);
        QVERIFY2(!lesson.pupils.front()->isFrozen, "nobody waits for a teacher who is gone");
        lesson.cut(*lesson.pupils.front(), false);
        lesson.pass(10s);
        QVERIFY(lesson.pupils.front()->isFrozen);
        roster.remove(lesson.pupils[1]->welcome.seat);
        lesson.pass(2s);
        QVERIFY(!lesson.pupils[1]->ended.empty());
    }

    void theTeacherLooksAtOneLab()
    {
        Lesson lesson(3);
        lesson.pass(2s);
        auto& roster = lesson.room->roster();
        const auto& [first, second, third] = std::tie(*lesson.pupils[0], *lesson.pupils[1], *lesson.pupils[2]);
        roster.watch(second.welcome.seat);
        QVERIFY(!roster.picture());
        lesson.pass(2s);
        QVERIFY(roster.picture() && second.isWatched);
        QCOMPARE(roster.picture()->nodes.front().name, second.host);
        const int seconds = roster.picture()->seconds;
        lesson.pass(3s);
        QVERIFY(roster.picture()->seconds > seconds);
        QCOMPARE(first.pictures + third.pictures, 0); // only the watched student sends a view

        roster.watch(third.welcome.seat);
        QVERIFY2(!roster.picture(), "one lab is not taken for another");
        lesson.pass(2s);
        QCOMPARE(roster.picture()->nodes.front().name, third.host);
        QVERIFY(!second.isWatched);
        lesson.cut(third, true);
        lesson.pass(20s);
        QVERIFY2(!third.isWatched, "who is not heard of looks at nothing");
        roster.remove(third.welcome.seat);
        QCOMPARE(roster.watched(), 0);
        const int sent = second.pictures;
        lesson.pass(5s);
        QCOMPARE(second.pictures, sent);
    }

    void anOlderProgramCannotBeWatched()
    {
        Lesson lesson(1);
        lesson.pass(2s);
        auto& pupil = *lesson.pupils.front();
        pupil.isOld = true;
        lesson.sit(pupil, *lesson.world->host(pupil.host), pupil.welcome.ticket);
        lesson.pass(Roster::freeAfter + 2s);
        auto& roster = lesson.room->roster();
        roster.watch(pupil.welcome.seat);
        QVERIFY(!roster.cannotBeWatched());
        lesson.pass(6s);
        QVERIFY(roster.cannotBeWatched() && !roster.picture());
        QVERIFY(lesson.isShown(pupil));
    }

    /// The client was closed and reopened with its stored ticket.
    void aNewProgramSitsWhereTheOldOneSat()
    {
        Lesson lesson(2);
        lesson.pass(2s);
        auto& pupil = *lesson.pupils.front();
        const auto before = pupil.welcome;
        pupil.attendance.reset();
        lesson.pass(10s);
        QVERIFY(!lesson.room->roster().seats().at(before.seat).isHere);
        lesson.sit(pupil, *lesson.world->host(pupil.host), before.ticket);
        lesson.pass(2s);
        QCOMPARE(pupil.welcome.seat, before.seat);
        QVERIFY(lesson.isShown(pupil));
        bool isDone = false;
        pupil.attendance->leave([&] { isDone = true; });
        lesson.pass(1s);
        QVERIFY(isDone && lesson.room->roster().seats().at(before.seat).hasLeft);
    }

    /// After a crash of the teacher's program, the students join the new class automatically.
    void aClassThatBeginsAnew()
    {
        Lesson lesson(30);
        lesson.pass(2s);
        lesson.room.reset();
        lesson.pass(10s);
        auto opened = Classroom::open(*lesson.world->host("teacher"), {{}, usualPort}, {"x", "classroom", 0});
        QVERIFY(opened);
        lesson.room = std::move(*opened);
        lesson.pass(2s);
        QCOMPARE(lesson.room->roster().seats().size(), std::size_t{30});
        for (const auto& pupil : lesson.pupils)
            QVERIFY(lesson.isShown(*pupil));
    }

    /// Native clients send neither Origin nor Sec-Fetch-Site. Browsers send one or both.
    void onlyTheClassesOwnPageTakesPart_data()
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

    void onlyTheClassesOwnPageTakesPart()
    {
        QFETCH(QString, host);
        QFETCH(QString, origin);
        QFETCH(QString, site);
        QFETCH(int, status);
        std::string fields = "Host: " + host.toStdString() + "\r\n";
        if (!origin.isEmpty())
            fields += "Origin: " + origin.toStdString() + "\r\n";
        if (!site.isEmpty())
            fields += "Sec-Fetch-Site: " + site.toStdString() + "\r\n";
        Lesson lesson(0);
        QCOMPARE(statusOf(lesson.ask("POST", joinPath, fields, R"({"name":"<b>x</b>"})")), status);
        QCOMPARE(lesson.room->roster().seats().size(), std::size_t(status == 200));
    }

    void whatElseIsAsked_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<int>("bare"); ///< the status if the class does not serve the web app
        QTest::addColumn<int>("full");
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

    void whatElseIsAsked()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, body);
        QFETCH(int, bare);
        QFETCH(int, full);
        for (const bool hasPage : {false, true}) {
            Lesson lesson(0, 1, hasPage);
            const auto answer =
                lesson.ask(method.toStdString(), path.toStdString(), "Host: teacher\r\n", body.toStdString());
            QCOMPARE(statusOf(answer), hasPage ? full : bare);
            QVERIFY(!answer.contains("secret"));
        }
    }

private:
    static int statusOf(const QByteArray& answer) { return answer.mid(9, 3).toInt(); }
};

HALAB_TEST(LessonTest, "lesson")
#include "lesson_test.moc"
