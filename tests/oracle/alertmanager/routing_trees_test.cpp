// Tests that `halab check`, `halab test notifications` and amtool choose the same receivers in generated routing trees.
// HALAB_CASES sets the number of trees and HALAB_SEED the random seed.

#include "base/text.h"
#include "deploy/sources/source.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QRandomGenerator>

class RoutingTreesTest : public QObject {
    Q_OBJECT

    QRandomGenerator m_random;
    int m_receiverCount = 0;

    std::string pick(const std::vector<std::string>& choices) { return choices[m_random.bounded(int(choices.size()))]; }

    std::string generateChildRoutes(int depth)
    {
        std::vector<std::string> routes(depth == 0 ? 0 : m_random.bounded(5));
        for (auto& route : routes) {
            route = "{" +
                pick({"", "match: {a: x}, ", "match: {b: 1, a: y}, ", "match: {a: ''}, ", "match_re: {a: x|y}, ",
                    "match_re: {b: '1'}, "});
            route += pick({"", "", "matchers: [a=x], ", "matchers: ['a != \"y\"', 'b=~1.*'], ",
                "matchers: ['{a!~\"x|\", b=12}'], ", "matchers: [], "});
            route += pick({"", "", "continue: true, ", "continue: TRUE, ", "continue: on, ", "continue: Y, ",
                "continue: No, ", "continue: ~, ", "<<: {continue: yes}, "});
            const auto ownReceiver = "receiver: r" + std::to_string(++m_receiverCount) + ", ";
            route += pick({"", "receiver: '', ", ownReceiver, ownReceiver, ownReceiver});
            route += generateChildRoutes(depth - 1) + "}";
        }
        return "routes: [" + halab::joined(routes) + "]";
    }

private Q_SLOTS:
    void allChooseTheSameReceivers()
    {
        using namespace halab;
        if (test::findInstalledProgram("amtool").isEmpty())
            QSKIP("amtool is not installed");
        m_random.seed(qEnvironmentVariable("HALAB_SEED", "1").toUInt());
        const QTemporaryDir folder;
        const auto configFile = folder.filePath("alertmanager.yml"), testFile = folder.filePath("tests.yml");
        for (int remaining = qEnvironmentVariable("HALAB_CASES", "40").toInt(); remaining > 0; --remaining) {
            m_receiverCount = 0;
            auto config = "route: {receiver: r0, " + generateChildRoutes(3) + "}\nreceivers:\n";
            for (int i = 0; i <= m_receiverCount; ++i)
                config += "- name: r" + std::to_string(i) + "\n";
            test::writeFile(configFile, config.c_str());
            const auto a = pick({"x", "y", "xy"}), b = pick({"1", "12", "2"}), name = pick({"a", "a", "c"});

            const auto real = test::run(test::findInstalledProgram("amtool"),
                {"config", "routes", "test", "--config.file=" + configFile, (name + "=" + a).c_str(),
                    ("b=" + b).c_str()});
            QVERIFY2(real.code == 0, real.err.constData());
            const auto expected = real.out.trimmed().toStdString();
            const auto labels = "{" + name + ": '" + a + "', b: '" + b + "'}";

            const auto setup = deploy::readAlertmanagerSetup(deploy::makeDocument(config, {}));
            const auto found = joined(setup.matchingRoutes({{name, a}, {"b", b}}), ",",
                [](const auto* route) { return route->receiver.value; });
            QVERIFY2(found == expected, (labels + " goes to " + expected + ", not " + found + "\n" + config).c_str());

            test::writeFile(testFile,
                ("tests: [{alerts: [{labels: " + labels + ", expected_receivers: [" + expected + "]}]}]").c_str());
            const auto tested =
                test::run(test::ourProgram(), {"test", "notifications", "--config.file=" + configFile, testFile});
            QVERIFY2(tested.code == 0, (tested.err + config.c_str()).constData());
        }
    }
};

HALAB_TEST(RoutingTreesTest, "routing_trees")

#include "routing_trees_test.moc"
