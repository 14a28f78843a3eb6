// Tests the effect of machine stalls, suspension and clock changes. A lab slows down so that none of its timers is
// late, while a standalone server follows the system date.

#include "host/worlds.h"
#include "support/real_time.h"

#include <QObject>

#include <memory>
#include <vector>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

/// Provides machine clocks that a test can shift forward or back.
struct TestMachine {
    struct Ahead {
        Duration steady{}, wall{};
    };
    std::shared_ptr<Ahead> ahead = std::make_shared<Ahead>();

    /// Returns the real clocks plus the offsets.
    MachineClocks clocks() const
    {
        const MachineClocks real;
        return {.steady = [real, ahead = ahead] { return real.steady() + ahead->steady; },
            .wall = [real, ahead = ahead] { return real.wall() + ahead->wall; }};
    }
    /// Returns clocks that move only through stallFor() and suspendFor().
    MachineClocks standingClocks() const
    {
        return {.steady = [ahead = ahead] { return ahead->steady; },
            .wall = [date = machineDate(), ahead = ahead] { return date + ahead->wall; }};
    }
    /// Simulates that the process does not run, as under heavy load, a debugger or SIGSTOP. Both clocks advance.
    void isElsewhere(Duration time) const
    {
        ahead->steady += time;
        ahead->wall += time;
    }
    /// Simulates a system suspend, which advances only the wall clock.
    void sleeps(Duration time) const { ahead->wall += time; }
};

class KeepingUpTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatIsOnItsWayArrivesBeforeTimeGoesOn_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("x2") << 2.0;
        QTest::newRow("x50") << 50.0;
    }

    /// One host sends a datagram each second, which another expects within 800 ms. The machine stalls after each send.
    void whatIsOnItsWayArrivesBeforeTimeGoesOn()
    {
        QFETCH(double, speed);
        const TestMachine machine;
        const auto lab = makeLoopbackWorld({.speed = speed, .folder = {}, .clocks = machine.clocks()});
        auto& sender = lab->addHost({.name = "sender"});
        auto& hearer = lab->addHost({.name = "hearer"});
        int heard = 0, missed = 0;
        Timer patienceOfHearer, next;
        std::function<void()> expect = [&] { patienceOfHearer = hearer.clock().after(800ms, [&] { ++missed; }); };
        const auto ear = hearer.network().bindDatagrams(port(7), [&](SocketAddress, std::string_view) {
            ++heard;
            patienceOfHearer.stop();
        });
        const auto mouth = sender.network().bindDatagrams(port(7), [](SocketAddress, std::string_view) {});
        QVERIFY(ear && mouth);
        std::function<void()> send = [&] {
            expect();
            (*mouth)->send({hearer.network().ownAddress(), 7}, "I am here");
            machine.isElsewhere(300ms); // 15 s of lab time at x50
            next = sender.clock().after(1s, send);
        };
        send();
        QVERIFY(lab->runUntil([&] { return heard + missed >= 20; }, 10min));
        QVERIFY2(missed == 0, qPrintable(QStringLiteral("%1 of 20 came too late").arg(missed)));
        const auto pace = lab->pace();
        // The lab catches up while it is idle, but at x50 it has too little idle time.
        QVERIFY2(speed < 50 || pace.reached < speed,
            qPrintable(QStringLiteral("reached x%1 of x%2").arg(pace.reached).arg(speed)));
    }

    void aTimerSeesTheTimeItIsDue()
    {
        const TestMachine machine;
        const auto lab = makeLoopbackWorld({.speed = 50, .folder = {}, .clocks = machine.clocks()});
        auto& clock = lab->addHost({.name = "a"}).clock();
        Duration first{}, second{};
        const auto begin = clock.elapsed();
        const auto one = clock.after(10s, [&] { first = clock.elapsed() - begin; });
        const auto two = clock.after(12s, [&] { second = clock.elapsed() - begin; });
        machine.isElsewhere(1s); // makes both timers overdue
        QVERIFY(lab->runUntil([&] { return second > 0s; }, 10min));
        QVERIFY2(first >= 10s && first < 12s, qPrintable(QString::number(seconds(first))));
        QVERIFY2(second >= 12s && second < 14s, qPrintable(QString::number(seconds(second))));
    }

    void aStallMakesNoTimerLate_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("x0.5") << 0.5;
        QTest::newRow("x5") << 5.0;
    }

    /// The machine stalls inside a callback, while two other timers become due.
    void aStallMakesNoTimerLate()
    {
        QFETCH(double, speed);
        const TestMachine machine;
        const auto lab = makeLoopbackWorld({.speed = speed, .folder = {}, .clocks = machine.standingClocks()});
        auto& clock = lab->addHost({.name = "a"}).clock();
        std::vector<Duration> seen;
        const auto note = [&] { seen.push_back(clock.elapsed()); };
        const auto first = clock.after(1ms, note), second = clock.after(2ms, note);
        const auto stall = clock.after(0s, [&] {
            machine.isElsewhere(10s);
            note();
        });
        QVERIFY(QTest::qWaitFor([&] { return seen.size() == 3; }, 60'000));
        QCOMPARE(seen, (std::vector<Duration>{1ms, 1ms, 2ms}));
        QVERIFY(lab->pace().late == 0s);
    }

    /// At speed 1, a lab shares its time with external programs, so it must not fall behind them.
    void atTheSpeedOfTheWallNothingIsLostAndWhatWasLateIsKnown()
    {
        const TestMachine machine;
        const auto lab = makeLoopbackWorld({.speed = 1, .folder = {}, .clocks = machine.standingClocks()});
        auto& clock = lab->addHost({.name = "a"}).clock();
        Duration fired{};
        const auto begin = clock.elapsed();
        const auto timer = clock.after(1s, [&] { fired = clock.elapsed() - begin; });
        machine.isElsewhere(5s);
        QVERIFY(QTest::qWaitFor([&] { return fired > 0s; }, 60'000));
        QVERIFY2(fired == 5s, qPrintable(QString::number(seconds(fired))));
        const auto pace = lab->pace();
        QVERIFY2(pace.late == 4s, qPrintable(QString::number(seconds(pace.late))));
        QVERIFY2(pace.behind == 0s, qPrintable(QString::number(seconds(pace.behind))));
    }

    void aLabKnowsHowFarItsDateIsOff()
    {
        const TestMachine machine;
        const auto lab = makeLoopbackWorld({.speed = 1, .folder = {}, .clocks = machine.standingClocks()});
        lab->setSpeed(0);
        machine.isElsewhere(10min);
        lab->setSpeed(1);
        const auto behind = lab->pace().behind;
        QVERIFY2(behind == 10min, qPrintable(QString::number(seconds(behind))));
    }

    void aProgramOfItsOwnHasTheSystemsDate_data()
    {
        QTest::addColumn<int>("minutes");
        QTest::newRow("slept for an hour") << 60;
        QTest::newRow("the clock was set back") << -10;
    }

    void aProgramOfItsOwnHasTheSystemsDate()
    {
        QFETCH(int, minutes);
        const TestMachine machine;
        const auto program = makeMachineHost(machine.standingClocks());
        auto& clock = program->host().clock();
        const auto date = clock.now();
        const auto steady = clock.elapsed();
        machine.sleeps(std::chrono::minutes{minutes});
        const auto passed = clock.now() - date - std::chrono::minutes{minutes};
        QVERIFY2(passed == 0s, qPrintable(QString::number(seconds(passed))));
        QVERIFY(clock.elapsed() == steady); // timers are not affected
    }
};

HALAB_REAL_TIME_TEST(KeepingUpTest, "keeping_up")
#include "keeping_up_test.moc"
