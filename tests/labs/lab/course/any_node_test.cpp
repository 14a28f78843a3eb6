// Tests the node name "any" and the node state "settling" in predicates. A predicate with "any" is true if at least one
// applicable node matches.

#include "host/vocabulary.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QTest>

#include <map>

using halab::lab::NodeKind;
using halab::lab::NodeState;
using halab::lab::Truth;

/// A fake Evidence, the source of the data that exercise checks read. It has four running nodes: a Prometheus, two
/// Alertmanagers and a receiver. Tests set the nodes' states, API responses and events.
class FourNodeEvidence final : public halab::lab::Evidence {
public:
    FourNodeEvidence()
    {
        const std::pair<const char*, NodeKind> nodes[] = {{"prometheus", NodeKind::Prometheus},
            {"am-1", NodeKind::Alertmanager}, {"am-2", NodeKind::Alertmanager}, {"webhook", NodeKind::Receiver}};
        for (const auto& [name, kind] : nodes) {
            auto& node = m_exercise.nodes.emplace_back();
            node.name = name;
            node.kind = kind;
            m_states[name] = NodeState::Running;
        }
    }

    halab::Time now() const override { return halab::Time{std::chrono::seconds{1000}}; }
    const halab::lab::Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return 1; }
    const halab::lab::EventLog& events() const override { return m_events; }
    NodeState state(const std::string& node) const override { return m_states.at(node); }
    const halab::lab::ApiResponse* sample(const std::string& node, const std::string& path) override
    {
        const auto found = m_responses.find(node + path);
        return found == m_responses.end() ? nullptr : &found->second;
    }
    halab::Duration delay() const override { return {}; }
    std::optional<std::string> role(const std::string&) const override { return std::nullopt; }

    void setResponse(const std::string& node, const std::string& path, const std::string& body)
    {
        m_responses[node + path] = {.requestedAt = now(),
            .status = 200,
            .json = halab::json::parse(body).value_or(halab::json::Value{}),
            .text = body};
    }
    void addEvent(const char* node, const char* kind, const halab::Fields& fields)
    {
        m_events.add({.id = ++m_lastEventId,
            .at = now(),
            .node = node,
            .kind = kind,
            .fields = fields,
            .reason = {},
            .text = {}});
    }

    halab::lab::Exercise m_exercise;
    std::map<std::string, NodeState> m_states;
    /// The fake API responses. The key is the node name followed by the URL path.
    std::map<std::string, halab::lab::ApiResponse> m_responses;
    halab::lab::EventLog m_events;
    halab::EventId m_lastEventId = 0;
};

class AnyNodeTest : public QObject {
    Q_OBJECT

    /// Evaluates the predicate and returns its truth value as an int, for use in data rows.
    static int evaluate(const std::string& predicateYaml, FourNodeEvidence& nodes)
    {
        return static_cast<int>(halab::test::lab::ask(predicateYaml)->evaluate({}, nodes).truth);
    }
    static constexpr int yes = static_cast<int>(Truth::True), no = static_cast<int>(Truth::False);

private Q_SLOTS:
    void anyMatchesStoppedNodeOfEveryKind_data()
    {
        QTest::addColumn<QString>("node");
        for (const char* node : {"prometheus", "am-1", "am-2", "webhook"})
            QTest::newRow(node) << node;
    }

    void anyMatchesStoppedNodeOfEveryKind()
    {
        QFETCH(QString, node);
        FourNodeEvidence nodes;
        const std::string predicate = "node: {name: any, state: stopped}";
        QCOMPARE(evaluate(predicate, nodes), no);
        nodes.m_states[node.toStdString()] = NodeState::Stopped;
        QCOMPARE(evaluate(predicate, nodes), yes);
    }

    void detectsSettlingAlertmanager_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("status"); // the cluster status that am-2 reports
        QTest::addColumn<int>("expected");
        QTest::newRow("it does") << "am-2"
                                 << "settling" << yes;
        QTest::newRow("any does") << "any"
                                  << "settling" << yes;
        QTest::newRow("it has") << "am-2"
                                << "ready" << no;
        QTest::newRow("another one") << "am-1"
                                     << "settling" << no;
        QTest::newRow("others have nothing to settle") << "prometheus"
                                                       << "settling" << no;
    }

    void detectsSettlingAlertmanager()
    {
        QFETCH(QString, name);
        QFETCH(QString, status);
        QFETCH(int, expected);
        FourNodeEvidence nodes;
        nodes.setResponse("am-1", "/api/v2/status", R"({"cluster": {"status": "ready", "peers": []}})");
        nodes.setResponse(
            "am-2", "/api/v2/status", R"({"cluster": {"status": ")" + status.toStdString() + R"(", "peers": []}})");
        QCOMPARE(AnyNodeTest::evaluate("node: {name: " + name.toStdString() + ", state: settling}", nodes), expected);
    }

    void anyMatchesMetricsOfEveryNode()
    {
        FourNodeEvidence nodes;
        for (const char* node : {"prometheus", "am-1", "am-2", "webhook"})
            nodes.setResponse(
                node, "/metrics", std::string("things ") + (std::string(node) == "prometheus" ? "3\n" : "1\n"));
        QCOMPARE(evaluate("metric: {at: any, name: things, value: 3}", nodes), yes);
        QCOMPARE(evaluate("metric: {at: any, name: things, value: 4}", nodes), no);
    }

    void anyMatchesEventNodeAndSender_data()
    {
        QTest::addColumn<QString>("receiver");
        QTest::addColumn<QString>("from");
        QTest::addColumn<int>("expected");
        QTest::newRow("any, from any") << "any"
                                       << "any" << yes;
        QTest::newRow("any, from the one") << "any"
                                           << "am-1" << yes;
        QTest::newRow("the one, from any") << "webhook"
                                           << "any" << yes;
        QTest::newRow("another one") << "am-2"
                                     << "any" << no;
        QTest::newRow("from another one") << "any"
                                          << "am-2" << no;
    }

    void anyMatchesEventNodeAndSender()
    {
        QFETCH(QString, receiver);
        QFETCH(QString, from);
        QFETCH(int, expected);
        FourNodeEvidence nodes;
        nodes.addEvent("webhook", halab::kind::notificationReceived, {{"from", std::string("am-1")}});
        const auto rest = receiver.toStdString() + ", from: " + from.toStdString() + "}";
        QCOMPARE(AnyNodeTest::evaluate("event: {kind: notification.received, at: " + rest, nodes), expected);
        QCOMPARE(AnyNodeTest::evaluate("notification: {receiver: " + rest, nodes), expected);
    }
};

HALAB_TEST(AnyNodeTest, "any_node")

#include "any_node_test.moc"
