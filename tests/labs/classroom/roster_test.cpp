// Tests Roster with a fake clock: seats, progress, detection of stuck students, commands and results.

#include "classroom/results.h"
#include "classroom/roster.h"
#include "classroom/saved_class.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class RosterTest : public QObject {
    Q_OBJECT

    /// A class Roster with a manual clock. Joining students get the authentication tokens "t1", "t2" and so on.
    struct RosterFixture {
        Time now = Time{std::chrono::seconds{1'767'225'600}};
        int ticketCount = 0;
        Roster roster{{"lose-one-prometheus", "classroom", 0}, [this] { return "t" + std::to_string(++ticketCount); }};

        // Returns the student's ticket, or an empty string if the roster rejects the request.
        std::string join(const std::string& name, const std::string& ticket = {})
        {
            const auto welcome = roster.join({.name = name, .ticket = ticket}, now);
            return welcome ? welcome->ticket : std::string();
        }
        ReportResponse report(
            const std::string& ticket, const StudentProgress& progress, std::uint64_t acknowledged = 0)
        {
            return roster.report({.ticket = ticket, .lastCommandNumber = acknowledged, .progress = progress}, now)
                .value_or(ReportResponse());
        }
        const Seat& seat(int number) { return roster.seats().at(number); }
    };

    static StudentProgress progressAt(int step, int passed = 0)
    {
        return {.lab = "x", .step = step, .stepCount = 4, .checksPassed = passed};
    }

private Q_SLOTS:
    void marksIdleStudentAsStuck()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("Anna");
        fixture.report(anna, progressAt(1));
        const auto stuckAfter = [&](Duration time, const StudentProgress& progress) {
            for (const auto end = fixture.now + time; fixture.now < end; fixture.now += 1s)
                fixture.report(anna, progress);
            return fixture.seat(1).stuckFor(fixture.now);
        };
        QCOMPARE(stuckAfter(170s, progressAt(1)), Duration::zero());
        QVERIFY(stuckAfter(30s, progressAt(1)) >= 3min);
        QCOMPARE(stuckAfter(1s, progressAt(1, 1)), Duration::zero()); // a check has passed
        auto waiting = progressAt(1, 1);
        waiting.isWaiting = true;
        QCOMPARE(stuckAfter(10min, waiting), Duration::zero());
        QCOMPARE(stuckAfter(2min, progressAt(1, 1)), Duration::zero());
        fixture.roster.freeze({1}, true);
        QCOMPARE(stuckAfter(10min, progressAt(1, 1)), Duration::zero());
        fixture.join("Ben");
        QVERIFY2(!fixture.seat(2).isFrozen, "one seat was paused, though it was the only one");
        fixture.roster.freeze({1}, false);
        QCOMPARE(stuckAfter(2min, progressAt(1, 1)), Duration::zero());
        QVERIFY(stuckAfter(2min, progressAt(1, 1)) > 3min);
        QCOMPARE(stuckAfter(10min, progressAt(4, 9)), Duration::zero()); // done
    }

    void keepsFirstAnswerAndLogsFailedCheck()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("Anna");
        auto progress = progressAt(1);
        for (const char* value : {"disk", "prometheus", "gossip"}) {
            progress.answers["how"] = {.value = value};
            fixture.report(anna, progress);
            QCOMPARE(fixture.seat(1).answerTo("x", "how")->firstValue(), std::string("disk"));
        }
        progress.failedCheck = "You created the silence";
        fixture.report(anna, progress);
        QCOMPARE(fixture.seat(1).activityLog.back().value, progress.failedCheck);
        json::Writer out;
        writeJson(out, fixture.seat(1).progress);
        QVERIFY(parseProgress(json::parse(out.text()).value()) == fixture.seat(1).progress);
    }

    void returningStudentKeepsSeat()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("Anna"), ben = fixture.join("Ben");
        fixture.report(anna, progressAt(2));
        fixture.now += 10s;
        fixture.report(ben, progressAt(0));
        QVERIFY(fixture.roster.markAbsentSeats(fixture.now));
        QVERIFY(!fixture.seat(1).isConnected && fixture.seat(2).isConnected);
        QVERIFY(!fixture.roster.markAbsentSeats(fixture.now));
        QCOMPARE(fixture.join("Anna", anna), anna);
        QCOMPARE(fixture.roster.seats().size(), std::size_t{2});
        QVERIFY(fixture.seat(1).isConnected);
        QCOMPARE(fixture.seat(1).name, std::string("Anna"));
        QCOMPARE(fixture.seat(1).progress.step, 2);
        QCOMPARE(fixture.join("Anna", "a guess"), std::string("t3")); // another Anna
        QCOMPARE(fixture.seat(3).name, std::string("Anna (2)"));
        QVERIFY(!fixture.roster.report({.ticket = "nobody", .progress = {}}, fixture.now));
    }

    /// A client retries its join request if the response is late. A request with the same clientId must get the same
    /// seat.
    void retriedJoinIsIdempotent()
    {
        RosterFixture fixture;
        const auto requestSeat = [&](const char* ticket, const char* attempt) {
            return fixture.roster.join({.name = "Anna", .ticket = ticket, .clientId = attempt}, fixture.now)
                .value()
                .seat;
        };
        QCOMPARE(requestSeat("", "a"), 1);
        QCOMPARE(requestSeat("", "a"), 1);
        QCOMPARE(requestSeat("of another class", "a"), 1);
        QCOMPARE(requestSeat("", "b"), 2); // another student with the same name
        QCOMPARE(requestSeat("", ""), 3); // an empty ID identifies nobody
        QCOMPARE(requestSeat("", ""), 4);
        fixture.roster.remove(1);
        QCOMPARE(requestSeat("", "a"), 5);
    }

    void rejoiningUpdatesName()
    {
        RosterFixture fixture;
        const auto first = fixture.join("Anna"), second = fixture.join("Anna");
        QCOMPARE(fixture.seat(2).name, std::string("Anna (2)"));
        fixture.join("Anna", second);
        QCOMPARE(fixture.seat(2).name, std::string("Anna (2)")); // rejoining with the same name changes nothing
        fixture.join("Anne", first);
        QCOMPARE(fixture.seat(1).name, std::string("Anne"));
        fixture.join("Anne", second);
        QCOMPARE(fixture.seat(2).name, std::string("Anne (2)"));
        QCOMPARE(fixture.roster.seats().size(), std::size_t{2});
    }

    void tracksHintsAndTimePerExercise()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("Anna");
        const auto hint = [&] {
            fixture.roster.send({1}, {.kind = TeacherCommand::Kind::Hint, .text = "x", .task = {}});
        };
        hint(); // before the lab is open
        fixture.report(anna, {.lab = "lose-one-prometheus", .step = 1, .stepCount = 4});
        hint();
        fixture.now += 20min;
        fixture.report(anna, {.lab = "y", .step = 0, .stepCount = 3});
        hint();
        fixture.now += 5min;
        fixture.report(anna, {.lab = "y", .step = 1, .stepCount = 3});
        QCOMPARE(fixture.seat(1).hintsSent.at("lose-one-prometheus"), 2);
        QCOMPARE(fixture.seat(1).hintsSent.at("y"), 1);
        QCOMPARE(fixture.seat(1).timeTaken(fixture.now), Duration{5min});
        QStringList labs;
        for (const auto& note : fixture.seat(1).activityLog)
            if (note.kind == SeatActivity::Kind::StepReached)
                labs << QString::fromStdString(note.lab);
        QCOMPARE(labs.join(u' '), QStringLiteral("lose-one-prometheus y y"));
        QVERIFY(QString::fromStdString(formatResultsCsv(fixture.roster))
                    .contains(u",2\r\n1,Anna,y,")); // hints of the first lab
        QVERIFY(QString::fromStdString(formatResultsCsv(fixture.roster)).contains(u"1,Anna,y,1,3,0,5,0,1\r\n"));
    }

    /// The students' roster entries, results and names are restored after the teacher's program was closed by accident.
    void resumesSavedClass()
    {
        RosterFixture before;
        const auto anna = before.join("=Anna"), ben = before.join("Ben");
        auto progress = progressAt(2, 5);
        progress.points = 40;
        progress.answers["why"] = {.value = "log", .isRight = true, .wrongAttempts = 1};
        before.now += 5min;
        before.report(anna, progress);
        before.roster.setTask({"x", "workshop", 1, "A course"});
        before.roster.remove(2);
        const auto saved = parseSavedClass(serializeClass(before.roster, before.now));
        QVERIFY(saved);
        QCOMPARE(saved->savedAt, before.now);
        QCOMPARE(saved->task, before.roster.task());

        RosterFixture fixture;
        fixture.ticketCount = 10;
        fixture.now = before.now + 1min;
        fixture.roster.restore(*saved);
        QCOMPARE(formatResultsCsv(fixture.roster), formatResultsCsv(before.roster));
        QVERIFY(!fixture.seat(1).isConnected);
        QCOMPARE(fixture.join("=Anna", anna), anna);
        QVERIFY(fixture.seat(1).isConnected);
        QCOMPARE(fixture.seat(1).results.at("x").progress, progress);
        QVERIFY2(fixture.join("Ben", ben) != ben, "this seat was taken away");
        fixture.roster.send({1}, {.kind = TeacherCommand::Kind::Hint, .text = "x", .task = {}});
        QCOMPARE(fixture.report(anna, progress, before.roster.lastCommandNumber()).commands.size(), std::size_t{1});
        QVERIFY(!parseSavedClass("[]") || parseSavedClass("[]")->seats.empty());
        QVERIFY(!parseSavedClass("{\"seats\":"));
    }

    void resendsCommandsUntilAcknowledged()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("Anna"), ben = fixture.join("Ben");
        fixture.roster.send({1, 99}, {.kind = TeacherCommand::Kind::Hint, .text = "Look at the groups.", .task = {}});
        fixture.roster.send({1, 2}, {.kind = TeacherCommand::Kind::Explanation, .text = "Because.", .task = {}});
        auto commands = fixture.report(anna, progressAt(0)).commands;
        QCOMPARE(commands.size(), std::size_t{2});
        QVERIFY2(fixture.report(anna, progressAt(0)).commands == commands, "the first answer may have been lost");
        QCOMPARE(fixture.report(anna, progressAt(0), commands[0].number).commands.size(), std::size_t{1});
        QCOMPARE(fixture.report(anna, progressAt(0), commands[1].number).commands.size(), std::size_t{0});
        QCOMPARE(fixture.report(ben, progressAt(0)).commands.size(), std::size_t{1});
        QCOMPARE(fixture.seat(1).hintsSent.at("lose-one-prometheus"), 1);
        for (int i = 0; i < 100; ++i)
            fixture.roster.send({1}, {.kind = TeacherCommand::Kind::Hint, .text = "x", .task = {}});
        std::size_t delivered = 0; // commands arrive in batches, because the response size is limited
        for (auto next = fixture.report(anna, progressAt(0)).commands; !next.empty();
             next = fixture.report(anna, progressAt(0), next.back().number).commands)
            delivered += next.size();
        QCOMPARE(delivered, commandsMax);
        fixture.roster.setTask({"a", "classroom", 0});
        fixture.roster.setTask({"b", "classroom", 2});
        commands = fixture.report(ben, progressAt(0), commands[1].number).commands;
        QCOMPARE(commands.size(), std::size_t{1}); // only the last task counts
        QCOMPARE(commands[0].task.lab, std::string("b"));
    }

    void limitsNumberOfSeats()
    {
        RosterFixture fixture;
        for (std::size_t i = 0; i < Roster::seatsMax; ++i)
            QVERIFY(!fixture.join("Anna").empty());
        QVERIFY(fixture.join("One more").empty());
        QCOMPARE(fixture.seat(120).name, std::string("Anna (120)"));
        fixture.roster.remove(3);
        const auto gone = fixture.roster.report({.ticket = "t3", .progress = {}}, fixture.now);
        QVERIFY(!gone && gone.error().kind == ErrorKind::Canceled);
        QVERIFY(!fixture.join("One more").empty());
    }

    void exportsResultsAsCsv()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("=Anna");
        auto progress = progressAt(4, 9);
        progress.points = 95;
        progress.answers["why"] = {.value = "a, b", .isRight = true};
        fixture.now += 5min;
        fixture.report(anna, progress);
        fixture.now += 1h;
        QCOMPARE(QString::fromStdString(formatResultsCsv(fixture.roster)),
            QStringLiteral("seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent,why\r\n"
                           "1,'=Anna,x,4,4,95,5,0,0,\"a, b\"\r\n"));
        QVERIFY(formatResultsCsv(fixture.roster).starts_with("\xef\xbb\xbfseat,")); // QString drops the byte order mark
        QCOMPARE(fixture.seat(1).activityLog.back().kind, SeatActivity::Kind::ExerciseDone);
    }

    /// A result survives both moving on to another exercise and restarting the same one.
    void retainsFinishedResults()
    {
        RosterFixture fixture;
        const auto anna = fixture.join("Anna");
        auto progress = progressAt(4, 9);
        progress.points = 95;
        fixture.now += 5min;
        fixture.report(anna, progress);
        fixture.report(anna, {}); // no lab is open
        fixture.now += 10min;
        fixture.report(anna, progressAt(0));
        fixture.report(anna, {.lab = "y", .step = 0, .stepCount = 3});
        fixture.now += 3min;
        fixture.report(anna, {.lab = "y", .step = 1, .stepCount = 3, .points = 20});
        QCOMPARE(QString::fromStdString(formatResultsCsv(fixture.roster)),
            QStringLiteral("seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent\r\n"
                           "1,Anna,x,4,4,95,5,0,0\r\n"
                           "1,Anna,y,1,3,20,3,0,0\r\n"));
        for (int i = 0; i < 100; ++i)
            fixture.report(anna, {.lab = std::to_string(i), .step = 0, .stepCount = 3});
        QCOMPARE(fixture.seat(1).results.size(), Roster::resultsPerSeatMax);
    }
};

HALAB_TEST(RosterTest, "roster")
#include "roster_test.moc"
