// Tests the effect of machine stalls, suspension and clock changes. At speed 1, a lab follows the wall clock and
// reports late timers. At other speeds, a lab slows down so that no timer is late. A standalone server follows the
// system date.

#include "host/worlds.h"
#include "support/real_time.h"

#include <QObject>

#include <memory>
#include <vector>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

/// Provides machine clocks that a test can shift forward or back.
struct AdjustableClocks {
    struct Offsets {
        Duration steady{}, wall{};
    };
    std::shared_ptr<Offsets> offsets = std::make_shared<Offsets>();

    /// Returns the real clocks plus the offsets.
    MachineClocks clocks() const
    {
        const MachineClocks real;
        return {.steady = [real, offsets = offsets] { return real.steady() + offsets->steady; },
            .wall = [real, offsets = offsets] { return real.wall() + offsets->wall; }};
    }
    /// Returns clocks that move only through stallFor() and suspendFor().
    MachineClocks frozenClocks() const
    {
        return {.steady = [offsets = offsets] { return offsets->steady; },
            .wall = [date = machineDate(), offsets = offsets] { return date + offsets->wall; }};
    }
    /// Simulates that the process does not run, as under heavy load, a debugger or SIGSTOP. Both clocks advance.
    void stallFor(Duration duration) const
    {
        offsets->steady += duration;
        offsets->wall += duration;
    }
    /// Simulates a system suspend, which advances only the wall clock.
    void suspendFor(Duration duration) const { offsets->wall += duration; }
};

class KeepingUpTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void deliversInFlightPacketsBeforeAdvancingTime_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("x2") << 2.0;
        QTest::newRow("x50") << 50.0;
    }

    /// The sender sends one datagram per second, and the machine stalls after each send. Every datagram must still
    /// reach the receiver within 800 ms of lab time.
    void deliversInFlightPacketsBeforeAdvancingTime()
    {
        QFETCH(double, speed);
        const AdjustableClocks machine;
        const auto lab = makeLoopbackWorld({.speed = speed, .folder = {}, .clocks = machine.clocks()});
        auto& sender = lab->addHost({.name = "sender"});
        auto& receiver = lab->addHost({.name = "hearer"});
        int received = 0, missed = 0;
        Timer deadline, next;
        std::function<void()> startDeadline = [&] { deadline = receiver.clock().after(800ms, [&] { ++missed; }); };
        const auto receiverSocket = receiver.network().bindDatagrams(port(7007), [&](SocketAddress, std::string_view) {
            ++received;
            deadline.stop();
        });
        const auto senderSocket = sender.network().bindDatagrams(port(7007), [](SocketAddress, std::string_view) {});
        QVERIFY(receiverSocket && senderSocket);
        std::function<void()> send = [&] {
            startDeadline();
            (*senderSocket)->send({receiver.network().ownAddress(), 7007}, "I am here");
            machine.stallFor(300ms); // 15 s of lab time at x50
            next = sender.clock().after(1s, send);
        };
        send();
        QVERIFY(lab->runUntil([&] { return received + missed >= 20; }, 10min));
        QVERIFY2(missed == 0, qPrintable(QStringLiteral("%1 of 20 came too late").arg(missed)));
        const auto pace = lab->pace();
        // The lab catches up while it is idle, but at x50 it has too little idle time.
        QVERIFY2(speed < 50 || pace.reached < speed,
            qPrintable(QStringLiteral("reached x%1 of x%2").arg(pace.reached).arg(speed)));
    }

    void overdueTimerSeesItsDueTime()
    {
        const AdjustableClocks machine;
        const auto lab = makeLoopbackWorld({.speed = 50, .folder = {}, .clocks = machine.clocks()});
        auto& clock = lab->addHost({.name = "a"}).clock();
        Duration first{}, second{};
        const auto begin = clock.elapsed();
        const auto firstTimer = clock.after(10s, [&] { first = clock.elapsed() - begin; });
        const auto secondTimer = clock.after(12s, [&] { second = clock.elapsed() - begin; });
        machine.stallFor(1s); // makes both timers overdue
        QVERIFY(lab->runUntil([&] { return second > 0s; }, 10min));
        QVERIFY2(first >= 10s && first < 12s, qPrintable(QString::number(seconds(first))));
        QVERIFY2(second >= 12s && second < 14s, qPrintable(QString::number(seconds(second))));
    }

    void stallMakesNoTimerLate_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("x0.5") << 0.5;
        QTest::newRow("x5") << 5.0;
    }

    /// Stalls the machine inside a callback while two other timers become due. Both timers must still fire at their
    /// scheduled lab time.
    void stallMakesNoTimerLate()
    {
        QFETCH(double, speed);
        const AdjustableClocks machine;
        const auto lab = makeLoopbackWorld({.speed = speed, .folder = {}, .clocks = machine.frozenClocks()});
        auto& clock = lab->addHost({.name = "a"}).clock();
        std::vector<Duration> observedTimes;
        const auto recordTime = [&] { observedTimes.push_back(clock.elapsed()); };
        const auto first = clock.after(1ms, recordTime), second = clock.after(2ms, recordTime);
        const auto stall = clock.after(0s, [&] {
            machine.stallFor(10s);
            recordTime();
        });
        QVERIFY(QTest::qWaitFor([&] { return observedTimes.size() == 3; }, 60'000));
        QCOMPARE(observedTimes, (std::vector<Duration>{1ms, 1ms, 2ms}));
        QVERIFY(lab->pace().late == 0s);
    }

    /// At speed factor 1, the lab's clock must not fall behind the wall clock, because external programs share its
    /// time. After a stall, the lab must report how late its timers fired.
    void atRealSpeedFollowsWallClockAndReportsLateness()
    {
        const AdjustableClocks machine;
        const auto lab = makeLoopbackWorld({.speed = 1, .folder = {}, .clocks = machine.frozenClocks()});
        auto& clock = lab->addHost({.name = "a"}).clock();
        Duration fired{};
        const auto begin = clock.elapsed();
        const auto timer = clock.after(1s, [&] { fired = clock.elapsed() - begin; });
        machine.stallFor(5s);
        QVERIFY(QTest::qWaitFor([&] { return fired > 0s; }, 60'000));
        QVERIFY2(fired == 5s, qPrintable(QString::number(seconds(fired))));
        const auto pace = lab->pace();
        QVERIFY2(pace.late == 4s, qPrintable(QString::number(seconds(pace.late))));
        QVERIFY2(pace.behind == 0s, qPrintable(QString::number(seconds(pace.behind))));
    }

    void reportsLagBehindWallClock()
    {
        const AdjustableClocks machine;
        const auto lab = makeLoopbackWorld({.speed = 1, .folder = {}, .clocks = machine.frozenClocks()});
        lab->setSpeed(0);
        machine.stallFor(10min);
        lab->setSpeed(1);
        const auto behind = lab->pace().behind;
        QVERIFY2(behind == 10min, qPrintable(QString::number(seconds(behind))));
    }

    void standaloneHostFollowsSystemDate_data()
    {
        QTest::addColumn<int>("minutes");
        QTest::newRow("slept for an hour") << 60;
        QTest::newRow("the clock was set back") << -10;
    }

    void standaloneHostFollowsSystemDate()
    {
        QFETCH(int, minutes);
        const AdjustableClocks machine;
        const auto program = makeMachineHost(machine.frozenClocks());
        auto& clock = program->host().clock();
        const auto date = clock.now();
        const auto steady = clock.elapsed();
        machine.suspendFor(std::chrono::minutes{minutes});
        const auto passed = clock.now() - date - std::chrono::minutes{minutes};
        QVERIFY2(passed == 0s, qPrintable(QString::number(seconds(passed))));
        QVERIFY(clock.elapsed() == steady); // timers are not affected
    }
};

HALAB_REAL_TIME_TEST(KeepingUpTest, "keeping_up")
#include "keeping_up_test.moc"
