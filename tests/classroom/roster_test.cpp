// Tests Roster with a fake clock: seats, progress, detection of stuck students, commands and results.

#include "classroom/kept_class.h"
#include "classroom/results.h"
#include "classroom/roster.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class RosterTest : public QObject {
    Q_OBJECT

    /// A Roster with a manual clock. It issues the tickets "t1", "t2" and so on.
    struct Class {
        Time now = Time{std::chrono::seconds{1'767'225'600}};
        int tickets = 0;
        Roster roster{{"lose-one-prometheus", "classroom", 0}, [this] { return "t" + std::to_string(++tickets); }};

        // Returns the student's ticket, or an empty string if the roster rejects the request.
        std::string join(const std::string& name, const std::string& ticket = {})
        {
            const auto welcome = roster.join({.name = name, .ticket = ticket}, now);
            return welcome ? welcome->ticket : std::string();
        }
        Reply report(const std::string& ticket, const Progress& progress, std::uint64_t seen = 0)
        {
            return roster.report({.ticket = ticket, .seen = seen, .progress = progress}, now).value_or(Reply());
        }
        const Seat& seat(int number) { return roster.seats().at(number); }
    };

    static Progress at(int step, int passed = 0) { return {.lab = "x", .step = step, .steps = 4, .passed = passed}; }

private Q_SLOTS:
    void stuckIsWhoCanDoSomethingAndDoesNot()
    {
        Class room;
        const auto anna = room.join("Anna");
        room.report(anna, at(1));
        const auto stuckAfter = [&](Duration time, const Progress& progress) {
            for (const auto end = room.now + time; room.now < end; room.now += 1s)
                room.report(anna, progress);
            return room.seat(1).stuckFor(room.now);
        };
        QCOMPARE(stuckAfter(170s, at(1)), Duration::zero());
        QVERIFY(stuckAfter(30s, at(1)) >= 3min);
        QCOMPARE(stuckAfter(1s, at(1, 1)), Duration::zero()); // a check has passed
        auto waiting = at(1, 1);
        waiting.isWaiting = true;
        QCOMPARE(stuckAfter(10min, waiting), Duration::zero());
        QCOMPARE(stuckAfter(2min, at(1, 1)), Duration::zero());
        room.roster.freeze({1}, true);
        QCOMPARE(stuckAfter(10min, at(1, 1)), Duration::zero());
        room.join("Ben");
        QVERIFY2(!room.seat(2).isFrozen, "one seat was paused, though it was the only one");
        room.roster.freeze({1}, false);
        QCOMPARE(stuckAfter(2min, at(1, 1)), Duration::zero());
        QVERIFY(stuckAfter(2min, at(1, 1)) > 3min);
        QCOMPARE(stuckAfter(10min, at(4, 9)), Duration::zero()); // done
    }

    void whoComesBackHasTheSameSeat()
    {
        Class room;
        const auto anna = room.join("Anna"), ben = room.join("Ben");
        room.report(anna, at(2));
        room.now += 10s;
        room.report(ben, at(0));
        QVERIFY(room.roster.look(room.now));
        QVERIFY(!room.seat(1).isHere && room.seat(2).isHere);
        QVERIFY(!room.roster.look(room.now));
        QCOMPARE(room.join("Anna", anna), anna);
        QCOMPARE(room.roster.seats().size(), std::size_t{2});
        QVERIFY(room.seat(1).isHere);
        QCOMPARE(room.seat(1).name, std::string("Anna"));
        QCOMPARE(room.seat(1).progress.step, 2);
        QCOMPARE(room.join("Anna", "a guess"), std::string("t3")); // another Anna
        QCOMPARE(room.seat(3).name, std::string("Anna (2)"));
        QVERIFY(!room.roster.report({.ticket = "nobody", .progress = {}}, room.now));
    }

    /// The first response was late, so the client timed out and retried.
    void whoAsksTwiceHasOneSeat()
    {
        Class room;
        const auto ask = [&](const char* ticket, const char* attempt) {
            return room.roster.join({.name = "Anna", .ticket = ticket, .attempt = attempt}, room.now).value().seat;
        };
        QCOMPARE(ask("", "a"), 1);
        QCOMPARE(ask("", "a"), 1);
        QCOMPARE(ask("of another class", "a"), 1);
        QCOMPARE(ask("", "b"), 2); // another student with the same name
        QCOMPARE(ask("", ""), 3); // older clients send no attempt ID
        QCOMPARE(ask("", ""), 4);
        room.roster.remove(1);
        QCOMPARE(ask("", "a"), 5);
    }

    void aNameIsCorrected()
    {
        Class room;
        const auto first = room.join("Anna"), second = room.join("Anna");
        QCOMPARE(room.seat(2).name, std::string("Anna (2)"));
        room.join("Anna", second);
        QCOMPARE(room.seat(2).name, std::string("Anna (2)")); // rejoining with the same name changes nothing
        room.join("Anne", first);
        QCOMPARE(room.seat(1).name, std::string("Anne"));
        room.join("Anne", second);
        QCOMPARE(room.seat(2).name, std::string("Anne (2)"));
        QCOMPARE(room.roster.seats().size(), std::size_t{2});
    }

    void eachExerciseHasItsOwn()
    {
        Class room;
        const auto anna = room.join("Anna");
        const auto hint = [&] { room.roster.send({1}, {.kind = Order::Kind::Hint, .text = "x", .task = {}}); };
        hint(); // before the lab is open
        room.report(anna, {.lab = "lose-one-prometheus", .step = 1, .steps = 4});
        hint();
        room.now += 20min;
        room.report(anna, {.lab = "y", .step = 0, .steps = 3});
        hint();
        room.now += 5min;
        room.report(anna, {.lab = "y", .step = 1, .steps = 3});
        QCOMPARE(room.seat(1).hintsSent.at("lose-one-prometheus"), 2);
        QCOMPARE(room.seat(1).hintsSent.at("y"), 1);
        QCOMPARE(room.seat(1).timeTaken(room.now), Duration{5min});
        QStringList labs;
        for (const auto& note : room.seat(1).notes)
            if (note.kind == Note::Kind::Step)
                labs << QString::fromStdString(note.lab);
        QCOMPARE(labs.join(u' '), QStringLiteral("lose-one-prometheus y y"));
        QVERIFY(QString::fromStdString(resultsOf(room.roster)).contains(u",2\r\n1,Anna,y,")); // hints of the first lab
        QVERIFY(QString::fromStdString(resultsOf(room.roster)).contains(u"1,Anna,y,1,3,0,5,0,1\r\n"));
    }

    /// Seats, results and names are restored after the teacher's program was closed by accident.
    void aClassGoesOn()
    {
        Class before;
        const auto anna = before.join("=Anna"), ben = before.join("Ben");
        auto progress = at(2, 5);
        progress.points = 40;
        progress.answers["why"] = {.value = "log", .isRight = true, .wrong = 1};
        before.now += 5min;
        before.report(anna, progress);
        before.roster.setTask({"x", "workshop", 1, "A course"});
        before.roster.remove(2);
        const auto kept = keptClassFrom(keptClassOf(before.roster, before.now));
        QVERIFY(kept);
        QCOMPARE(kept->at, before.now);
        QCOMPARE(kept->task, before.roster.task());

        Class room;
        room.tickets = 10;
        room.now = before.now + 1min;
        room.roster.goOnWith(*kept);
        QCOMPARE(resultsOf(room.roster), resultsOf(before.roster));
        QVERIFY(!room.seat(1).isHere);
        QCOMPARE(room.join("=Anna", anna), anna);
        QVERIFY(room.seat(1).isHere);
        QCOMPARE(room.seat(1).results.at("x").progress, progress);
        QVERIFY2(room.join("Ben", ben) != ben, "this seat was taken away");
        room.roster.send({1}, {.kind = Order::Kind::Hint, .text = "x", .task = {}});
        QCOMPARE(room.report(anna, progress, before.roster.lastOrder()).orders.size(), std::size_t{1});
        QVERIFY(!keptClassFrom("[]") || keptClassFrom("[]")->seats.empty());
        QVERIFY(!keptClassFrom("{\"seats\":"));
    }

    void ordersComeUntilTheyAreSeen()
    {
        Class room;
        const auto anna = room.join("Anna"), ben = room.join("Ben");
        room.roster.send({1, 99}, {.kind = Order::Kind::Hint, .text = "Look at the groups.", .task = {}});
        room.roster.send({1, 2}, {.kind = Order::Kind::Explanation, .text = "Because.", .task = {}});
        auto orders = room.report(anna, at(0)).orders;
        QCOMPARE(orders.size(), std::size_t{2});
        QVERIFY2(room.report(anna, at(0)).orders == orders, "the first answer may have been lost");
        QCOMPARE(room.report(anna, at(0), orders[0].number).orders.size(), std::size_t{1});
        QCOMPARE(room.report(anna, at(0), orders[1].number).orders.size(), std::size_t{0});
        QCOMPARE(room.report(ben, at(0)).orders.size(), std::size_t{1});
        QCOMPARE(room.seat(1).hintsSent.at("lose-one-prometheus"), 1);
        for (int i = 0; i < 100; ++i)
            room.roster.send({1}, {.kind = Order::Kind::Hint, .text = "x", .task = {}});
        std::size_t told = 0; // commands arrive in batches, because the response size is limited
        for (auto next = room.report(anna, at(0)).orders; !next.empty();
             next = room.report(anna, at(0), next.back().number).orders)
            told += next.size();
        QCOMPARE(told, ordersMax);
        room.roster.setTask({"a", "classroom", 0});
        room.roster.setTask({"b", "classroom", 2});
        orders = room.report(ben, at(0), orders[1].number).orders;
        QCOMPARE(orders.size(), std::size_t{1}); // only the last task counts
        QCOMPARE(orders[0].task.lab, std::string("b"));
    }

    void theClassHasAnEnd()
    {
        Class room;
        for (std::size_t i = 0; i < Roster::seatsMax; ++i)
            QVERIFY(!room.join("Anna").empty());
        QVERIFY(room.join("One more").empty());
        QCOMPARE(room.seat(120).name, std::string("Anna (120)"));
        room.roster.remove(3);
        const auto gone = room.roster.report({.ticket = "t3", .progress = {}}, room.now);
        QVERIFY(!gone && gone.error().kind == ErrorKind::Canceled);
        QVERIFY(!room.join("One more").empty());
    }

    void resultsAreATable()
    {
        Class room;
        const auto anna = room.join("=Anna");
        auto progress = at(4, 9);
        progress.points = 95;
        progress.answers["why"] = {.value = "a, b", .isRight = true};
        room.now += 5min;
        room.report(anna, progress);
        room.now += 1h;
        QCOMPARE(QString::fromStdString(resultsOf(room.roster)),
            QStringLiteral("seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent,why\r\n"
                           "1,'=Anna,x,4,4,95,5,0,0,\"a, b\"\r\n"));
        QCOMPARE(room.seat(1).notes.back().kind, Note::Kind::Done);
    }

    /// A result survives both moving on to another exercise and restarting the same one.
    void aResultIsKept()
    {
        Class room;
        const auto anna = room.join("Anna");
        auto progress = at(4, 9);
        progress.points = 95;
        room.now += 5min;
        room.report(anna, progress);
        room.report(anna, {}); // no lab is open
        room.now += 10min;
        room.report(anna, at(0));
        room.report(anna, {.lab = "y", .step = 0, .steps = 3});
        room.now += 3min;
        room.report(anna, {.lab = "y", .step = 1, .steps = 3, .points = 20});
        QCOMPARE(QString::fromStdString(resultsOf(room.roster)),
            QStringLiteral("seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent\r\n"
                           "1,Anna,x,4,4,95,5,0,0\r\n"
                           "1,Anna,y,1,3,20,3,0,0\r\n"));
        for (int i = 0; i < 100; ++i)
            room.report(anna, {.lab = std::to_string(i), .step = 0, .steps = 3});
        QCOMPARE(room.seat(1).results.size(), Roster::resultsOfSeatMax);
    }
};

HALAB_TEST(RosterTest, "roster")
#include "roster_test.moc"
