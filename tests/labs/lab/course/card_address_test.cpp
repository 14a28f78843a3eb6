// Tests on real sockets that an address which works in the lab also works in the picture, the checks and the trial.

#include "cluster/nodes/live_addresses.h"
#include "exercise/snapshot.h"
#include "lab/checks/judge.h"
#include "lab/student_script.h"
#include "support/real_time.h"

#include <algorithm>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class CardAddressTest : public QObject {
    Q_OBJECT

    static halab::lab::NodeView nodeView(halab::lab::Session& run, const std::string& name)
    {
        const auto nodes = run.snapshot().nodes;
        return *std::ranges::find(nodes, name, &halab::lab::NodeView::name);
    }

    /// Returns `address` in a file of `node` as the copy of a trial gets it.
    static std::string addressInCopy(halab::lab::Session& run, const std::string& node, const std::string& address)
    {
        auto exercise = run.exercise();
        std::ranges::find(exercise.nodes, node, &halab::lab::NodeSpec::name)->files["/address"] = address;
        return halab::lab::withNamesForLiveAddresses(exercise, run.world()).node(node)->files.at("/address");
    }

private Q_SLOTS:
    static void addressOnCardWorksEverywhere()
    {
        const auto session = halab::lab::Session::open(lt::courseLabOptions("moving-house", "loopback")).value();
        auto& run = *session;
        QVERIFY2(lt::advanceToStep(run, "servers"), lt::describe(run).constData());
        const auto node = nodeView(run, "alertmanager-3");
        const auto localhost = "localhost" + node.address.substr(node.address.find(':'));
        for (const auto& address : {node.address, localhost, node.ownAddress + ":9093"})
            QCOMPARE(addressInCopy(run, "prometheus-1", "[http://" + address + "/]"), "[http://alertmanager-3:9093/]");
        for (const std::string unchanged : {"localhost:9090", "127.0.0.1:1", "not-localhost:9095", "[5m:10s]", ":9095"})
            QCOMPARE(addressInCopy(run, "prometheus-2", unchanged), unchanged);

        const auto sendTo = [](const std::string& server, const std::string& address) {
            return "{config.set: {node: " + server +
                ", file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, "
                "value: '[alertmanager-1:9093, alertmanager-2:9093, " +
                address + "]'}}, {reload: " + server + "}";
        };
        QVERIFY(
            lt::performAsStudent(run, sendTo("prometheus-1", node.address) + ", " + sendTo("prometheus-2", localhost)));
        const auto isToNewNode = [](const halab::lab::LinkView& link) {
            return link.layer == halab::lab::LinkLayer::Alert && link.to == "alertmanager-3";
        };
        QCOMPARE(std::ranges::count_if(run.snapshot().links, isToNewNode), 2);
        const auto verdictOfTrial = [&] { return run.runner().judge("reaches")->verdict(); };
        run.world().runUntil([&] { return verdictOfTrial() != halab::lab::ExerciseVerdict::Unknown; }, 15min);
        QVERIFY2(verdictOfTrial() == halab::lab::ExerciseVerdict::Pass, lt::describe(run).constData());
    }
};

HALAB_REAL_TIME_TEST(CardAddressTest, "card_address")
#include "card_address_test.moc"
