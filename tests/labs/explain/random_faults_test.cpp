// Injects random faults into an HA pair and compares the diagnosis with the trace. The report must list exactly the
// notifications that were received. ExplanationVerifier checks each explanation that involves at least two
// notifications. HALAB_SEEDS sets the number of seeds, and HALAB_SEED sets the first seed.

#include "explain/explanation_verifier.h"
#include "explain/traced_lab.h"
#include "host/random.h"
#include "support/registry.h"

#include <functional>
#include <map>
#include <set>

using namespace halab;
using namespace std::chrono_literals;
using test::TracedLab;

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
        TracedLab lab(static_cast<std::uint64_t>(seed));
        Random random(static_cast<std::uint64_t>(seed));
        runRandomScenario(lab, random);
        const auto report = lab.diagnose();
        for (const auto& [name, member] : report.members)
            QVERIFY2(name.starts_with("am-"), name.c_str());
        QCOMPARE(notificationsInReport(report), notificationsInTrace(lab));
        for (const auto& story : report.stories)
            for (std::size_t i = 0; i < story.explanations.size(); ++i) {
                if (story.explanations[i].notifications.size() < 2)
                    continue;
                ++m_countByCause[story.explanations[i].cause];
                const auto closeUp = report.focusOnExplanation(story, i);
                const auto contradiction = test::ExplanationVerifier(lab.events, closeUp).findContradiction();
                QVERIFY2(
                    contradiction.empty(), (contradiction + "\n" + test::formatExplanation(report, story, i)).c_str());
            }
    }

    /// Verifies that the diagnosed cause is rarely "unknown". The other checks only look for diagnoses that contradict
    /// the event trace, so they would pass even if every cause were "unknown".
    void cleanupTestCase()
    {
        int problemCount = 0;
        for (const auto& [cause, count] : m_countByCause) {
            qInfo("%5d %s", count, cause.c_str());
            problemCount += cause == "news" || cause == "reminder" ? 0 : count;
        }
        QVERIFY(m_countByCause["unknown"] <= 1 + problemCount / 20);
    }

private:
    /// Stops and starts the app at random, and injects and repairs other faults in between.
    static void runRandomScenario(TracedLab& lab, Random& random)
    {
        test::PairRouteSettings routing{.repeatInterval = random.below(4) == 0 ? "20s" : "1h"};
        lab.configure(routing).perform("stop", "app");
        for (int i = 0; i < 24; ++i) {
            lab.runFor(std::chrono::milliseconds{100 + random.below(7000)});
            if (random.below(4) == 0)
                toggleFault(lab, "stop", "start", "app");
            else
                injectRandomFault(lab, random, routing);
        }
        lab.runFor(20s);
    }

    static void toggleFault(TracedLab& lab, const char* fault, const char* repair, const std::string& node)
    {
        if (!lab.tryPerform({.fault = repair, .node = node, .otherNode = {}}))
            lab.tryPerform({.fault = fault, .node = node, .otherNode = {}});
    }

    static void injectRandomFault(TracedLab& lab, Random& random, test::PairRouteSettings& routing)
    {
        const auto oneOf = [&](std::initializer_list<const char*> choices) {
            return std::string(*(choices.begin() + random.below(choices.size())));
        };
        const auto member = oneOf({"am-1", "am-2"});
        const std::string other = member == "am-1" ? "am-2" : "am-1";
        const auto server = oneOf({"prom-1", "prom-2"});
        const auto link = oneOf({"partition", "heal", "heal"});
        const std::vector<std::function<void()>> faults{
            [&] { lab.perform(link, member, other); },
            [&] { lab.perform(link, server, "app"); },
            [&] { lab.perform(link, server, member); },
            [&] {
                lab.perform(
                    {.fault = "link", .node = member, .otherNode = other, .link = {.delay = 300ms, .loss = 0.5}});
            },
            [&] {
                toggleFault(lab, "stop", "start", oneOf({"am-1", "am-2", "pager"}));
            },
            [&] {
                toggleFault(lab, "kill", "start", oneOf({"am-1", "am-2", "prom-1", "prom-2"}));
            },
            [&] {
                toggleFault(lab, "pause", "resume", oneOf({"am-1", "am-2", "prom-1", "pager"}));
            },
            [&] {
                lab.tryPerform({.fault = oneOf({"reload", "restart", "wipe"}), .node = member, .otherNode = {}});
            },
            [&] {
                lab.setPagerFlag("answer.delay", oneOf({"0s", "1s", "4s"}));
            },
            [&] {
                lab.setPagerFlag("answer.status", oneOf({"200", "200", "503"}));
            },
            [&] {
                routing.groupBy = oneOf({"alertname", "alertname", "job"});
                lab.configure(routing, {member});
            },
            [&] {
                for (const char* node : {"am-1", "am-2", "prom-1", "prom-2", "pager"})
                    for (const char* repair : {"resume", "start"})
                        lab.tryPerform({.fault = repair, .node = node, .otherNode = {}});
            },
        };
        faults[random.below(faults.size())]();
    }

    static std::string formatNotification(Time at, const std::string& sender, const std::string& group, bool isResolved)
    {
        return std::to_string(at.time_since_epoch().count()) + " " + sender + " " + group +
            (isResolved ? " resolved" : "");
    }

    static std::string notificationsInReport(const explain::DiagnosisReport& report)
    {
        std::multiset<std::string> out;
        for (const auto& story : report.stories)
            for (const auto& message : story.notifications)
                out.insert(formatNotification(message.at, message.member, message.group, message.isAllResolved));
        return joined(out, "\n");
    }

    static std::string notificationsInTrace(const TracedLab& lab)
    {
        std::multiset<std::string> out;
        for (const auto& event : lab.events)
            if (event.kind == kind::notificationReceived)
                out.insert(formatNotification(event.at, event.fieldText("from"), event.fieldText("group"),
                    event.fieldText("status") == "resolved"));
        return joined(out, "\n");
    }

    std::map<std::string, int> m_countByCause;
};

HALAB_TEST(RandomFaultsTest, "random_faults")
#include "random_faults_test.moc"
