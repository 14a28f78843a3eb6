// Tests the `config` predicate on a node's flags: the value, a minimum duration, and whether the node has loaded it.

#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Actor;
using halab::lab::Session;
namespace lt = halab::test::lab;

class SettingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void comparesDurationFlagWithMinimum_data()
    {
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("condition");
        QTest::addColumn<bool>("shouldPass");
        QTest::newRow("longer") << "1m30s"
                                << "at_least: 1m" << true;
        QTest::newRow("as long") << "60s"
                                 << "at_least: 1m" << true;
        QTest::newRow("Go's fractions") << "60.5s"
                                        << "at_least: 1m" << true;
        QTest::newRow("shorter") << "59s"
                                 << "at_least: 1m" << false;
        QTest::newRow("of this timing") << "3s"
                                        << "at_least: {slow: 1m, fast: 2s}" << true;
        QTest::newRow("any") << "1s"
                             << "has: 1s" << true;
    }

    void comparesDurationFlagWithMinimum()
    {
        QFETCH(QString, value);
        QFETCH(QString, condition);
        QFETCH(bool, shouldPass);
        const auto text = lt::with(lt::smallLab(), "node: {name: hook, state: stopped}",
            "config: {at: hook, flag: answer.delay, " + condition.toStdString() + "}");
        const lt::LabFolder lab(lt::with(text, "hook: {kind: receiver}",
            "hook: {kind: receiver, args: {answer.delay: " + value.toStdString() + "}}"));
        const auto session =
            Session::open({.labFolder = lab.path(), .runtime = "simulated", .timing = "fast", .headless = true});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        const auto& runner = (*session)->runner();
        (*session)->world().runUntil([&] { return runner.isReady(); }, 1min);
        QVERIFY((*session)->perform({.fault = "stop", .node = "hook", .otherNode = {}}, Actor::Student));
        (*session)->world().runUntil([] { return false; }, 1s);
        QCOMPARE(runner.judge("stopped")->verdict() == halab::lab::ExerciseVerdict::Pass, shouldPass);
    }

    void changedFlagIsInUseOnlyAfterRestart()
    {
        const lt::LabFolder lab(lt::with(lt::smallLab(), "node: {name: hook, state: stopped}",
            "config: {at: spare, flag: answer.delay, in_use: true}"));
        const auto opened =
            Session::open({.labFolder = lab.path(), .runtime = "simulated", .timing = "slow", .headless = true});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        auto& session = **opened;
        const auto passes = [&] {
            session.world().runUntil([] { return false; }, 1s);
            return session.runner().judge("stopped")->verdict() == halab::lab::ExerciseVerdict::Pass;
        };
        session.world().runUntil([&] { return session.runner().isReady(); }, 1min);
        halab::lab::LabCommand flag{.fault = "args.set", .node = "spare", .otherNode = {}};
        flag.flags["answer.delay"] = {"2s"};
        QVERIFY(session.perform({.fault = "stop", .node = "hook", .otherNode = {}}, Actor::Student));
        QVERIFY(session.perform(flag, Actor::Student));
        QVERIFY(!passes());
        QVERIFY(session.perform({.fault = "restart", .node = "spare", .otherNode = {}}, Actor::Student));
        QVERIFY(passes());
    }
};

HALAB_TEST(SettingsTest, "settings")
#include "settings_test.moc"
