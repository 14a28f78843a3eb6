// Injects random faults into an HA pair and checks every count, cause, name and duration in the diagnosis against the
// trace. HALAB_SEEDS sets the number of seeds, and HALAB_SEED the first one.

#include "explain/played.h"
#include "explain/witness.h"
#include "host/random.h"
#include "support/registry.h"

#include <functional>
#include <map>
#include <set>

using namespace halab;
using namespace std::chrono_literals;
using test::Played;

class RandomFaultsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void explanationsAgreeWithTheTrace_data()
    {
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        const int seeds = qEnvironmentVariableIsSet("HALAB_SEEDS") ? qEnvironmentVariableIntValue("HALAB_SEEDS") : 30;
        for (int seed = first; seed < first + seeds; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }

    void explanationsAgreeWithTheTrace()
    {
        QFETCH(int, seed);
        Played lab(static_cast<std::uint64_t>(seed));
        Random random(static_cast<std::uint64_t>(seed));
        play(lab, random);
        const auto account = lab.account();
        for (const auto& [name, member] : account.members)
            QVERIFY2(name.starts_with("am-"), name.c_str());
        QCOMPARE(counted(account), received(lab));
        for (const auto& story : account.stories)
            for (std::size_t i = 0; i < story.explanations.size(); ++i) {
                if (story.explanations[i].about.size() < 2)
                    continue;
                ++m_causes[story.explanations[i].cause];
                const auto closeUp = account.closeUp(story, i);
                const auto objection = test::Witness(lab.events, closeUp).objection();
                QVERIFY2(objection.empty(), (objection + "\n" + test::pageOf(account, story, i)).c_str());
            }
    }

    /// Limits how often the cause is "unknown". The trace never contradicts that cause, so it would always pass.
    void cleanupTestCase()
    {
        int all = 0;
        for (const auto& [cause, count] : m_causes) {
            qInfo("%5d %s", count, cause.c_str());
            all += cause == "news" || cause == "reminder" ? 0 : count;
        }
        QVERIFY(m_causes["unknown"] <= 1 + all / 20);
    }

private:
    /// Stops and starts the app at random, and injects and repairs other faults in between.
    static void play(Played& lab, Random& random)
    {
        test::Routing routing{.repeat = random.below(4) == 0 ? "20s" : "1h"};
        lab.configure(routing).act("stop", "app");
        for (int i = 0; i < 24; ++i) {
            lab.pass(std::chrono::milliseconds{100 + random.below(7000)});
            if (random.below(4) == 0)
                toggle(lab, "stop", "start", "app");
            else
                disturb(lab, random, routing);
        }
        lab.pass(20s);
    }

    static void toggle(Played& lab, const char* fault, const char* cure, const std::string& node)
    {
        if (!lab.tryTo({.fault = cure, .node = node, .other = {}}))
            lab.tryTo({.fault = fault, .node = node, .other = {}});
    }

    static void disturb(Played& lab, Random& random, test::Routing& routing)
    {
        const auto oneOf = [&](std::initializer_list<const char*> all) {
            return std::string(*(all.begin() + random.below(all.size())));
        };
        const auto member = oneOf({"am-1", "am-2"});
        const std::string other = member == "am-1" ? "am-2" : "am-1";
        const auto server = oneOf({"prom-1", "prom-2"});
        const auto link = oneOf({"partition", "heal", "heal"});
        const std::vector<std::function<void()>> faults{
            [&] { lab.act(link, member, other); },
            [&] { lab.act(link, server, "app"); },
            [&] { lab.act(link, server, member); },
            [&] { lab.act({.fault = "link", .node = member, .other = other, .link = {.delay = 300ms, .loss = 0.5}}); },
            [&] {
                toggle(lab, "stop", "start", oneOf({"am-1", "am-2", "pager"}));
            },
            [&] {
                toggle(lab, "kill", "start", oneOf({"am-1", "am-2", "prom-1", "prom-2"}));
            },
            [&] {
                toggle(lab, "pause", "resume", oneOf({"am-1", "am-2", "prom-1", "pager"}));
            },
            [&] {
                lab.tryTo({.fault = oneOf({"reload", "restart", "wipe"}), .node = member, .other = {}});
            },
            [&] {
                lab.setPager("answer.delay", oneOf({"0s", "1s", "4s"}));
            },
            [&] {
                lab.setPager("answer.status", oneOf({"200", "200", "503"}));
            },
            [&] {
                routing.groupBy = oneOf({"alertname", "alertname", "job"});
                lab.configure(routing, {member});
            },
            [&] {
                for (const char* node : {"am-1", "am-2", "prom-1", "prom-2", "pager"})
                    for (const char* cure : {"resume", "start"})
                        lab.tryTo({.fault = cure, .node = node, .other = {}});
            },
        };
        faults[random.below(faults.size())]();
    }

    static std::string line(Time at, const std::string& sender, const std::string& group, bool isResolved)
    {
        return std::to_string(at.time_since_epoch().count()) + " " + sender + " " + group +
            (isResolved ? " resolved" : "");
    }

    static std::string counted(const explain::Account& account)
    {
        std::multiset<std::string> out;
        for (const auto& story : account.stories)
            for (const auto& message : story.messages)
                out.insert(line(message.at, message.member, message.group, message.isOver));
        return joined(out, "\n");
    }

    static std::string received(const Played& lab)
    {
        std::multiset<std::string> out;
        for (const auto& event : lab.events)
            if (event.kind == kind::notificationReceived)
                out.insert(line(event.at, event.fieldText("from"), event.fieldText("group"),
                    event.fieldText("status") == "resolved"));
        return joined(out, "\n");
    }

    std::map<std::string, int> m_causes;
};

HALAB_TEST(RandomFaultsTest, "random_faults")
#include "random_faults_test.moc"
