// Tests manually fired alerts. Like Prometheus, the lab resends such an alert until it is resolved or its duration
// ends.

#include "base/json.h"
#include "exercise/snapshot.h"
#include "lab/runner/posted_alerts.h"
#include "lab/support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::Duration;
using halab::Status;
using halab::lab::PostedAlert;
using halab::lab::Session;
namespace lt = halab::test::lab;

namespace {

std::string twoAlertmanagerLabYaml()
{
    return R"(halab: 1
id: firing
title: Firing
runtimes: [simulated]
timings: {only: {}}
topology:
  defaults: {alertmanager: {files: {/etc/am.yml: am.yml}, args: {config.file: /etc/am.yml, cluster.listen-address: ""}}}
  nodes:
    am-1: {kind: alertmanager}
    am-2: {kind: alertmanager}
ready: [{id: up, title: both run, node: {name: [am-1, am-2], state: running}, eventually: {within: 5s}}]
)";
}

} // namespace

class FiringTest : public QObject {
    Q_OBJECT

    std::unique_ptr<lt::LabFolder> m_folder;
    std::unique_ptr<Session> m_session;

    void runFor(Duration duration) const
    {
        m_session->world().runUntil([] { return false; }, duration);
    }

    /// Returns the number of active alerts according to the node's API, or -1 if it does not respond.
    int activeAlertCount(const std::string& node) const
    {
        int count = -1;
        halab::http::Request request;
        request.path = "/api/v2/alerts";
        bool isAnswered = false;
        m_session->request(node, std::move(request), 5s, [&](const halab::Result<halab::http::Response>& response) {
            isAnswered = true;
            if (const auto alerts =
                    response ? halab::json::parse(response->body) : halab::fail(halab::ErrorKind::Network, ""))
                count = int(alerts->size());
        });
        m_session->world().runUntil([&] { return isAnswered; }, 10s);
        return count;
    }

    // Fires `alert` and returns its ID, or 0 if it is rejected. `status` later receives the result of sending it.
    std::uint64_t fire(const PostedAlert& alert, Status* status = nullptr) const
    {
        const auto id = m_session->fire(alert, [status](const Status& result) {
            if (status)
                *status = result;
        });
        return id ? *id : 0;
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<lt::LabFolder>(twoAlertmanagerLabYaml());
        QFile file(m_folder->folder.filePath("am.yml"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        file.close();
        auto session = Session::open({.labFolder = m_folder->path(), .runtime = "simulated", .headless = true});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        m_session = std::move(*session);
        runFor(2s);
    }
    void cleanup() { m_session.reset(); }

    /// A manually fired alert must stay active until it is resolved. The lab has to resend it, or it would expire after
    /// four minutes.
    void alertFiresUntilResolved()
    {
        const auto id = fire({.nodes = {"am-1", "am-2"}, .labels = {{"alertname", "TryIt"}}});
        QVERIFY(id != 0);
        runFor(1s);
        QCOMPARE(m_session->snapshot().manualAlerts.size(), 1U);
        QCOMPARE(m_session->snapshot().manualAlerts.front().labels.at("alertname"), std::string("TryIt"));
        runFor(10min);
        QCOMPARE(activeAlertCount("am-1"), 1);
        QCOMPARE(activeAlertCount("am-2"), 1);
        QVERIFY(m_session->resolve(id));
        runFor(1s);
        QCOMPARE(activeAlertCount("am-1"), 0);
        QCOMPARE(activeAlertCount("am-2"), 0);
        QVERIFY(m_session->snapshot().manualAlerts.empty());
        QVERIFY2(!m_session->resolve(id), "it has ended already");
    }

    void alertExpiresAfterItsDuration()
    {
        fire({.nodes = {"am-1"}, .labels = {{"alertname", "Short"}}, .duration = 30s});
        runFor(1s);
        QCOMPARE(activeAlertCount("am-1"), 1);
        QCOMPARE(activeAlertCount("am-2"), 0); // not among the alert's nodes
        const auto fired = m_session->snapshot().manualAlerts;
        QCOMPARE(fired.front().until, fired.front().since + Duration(30s));
        runFor(31s);
        QCOMPARE(activeAlertCount("am-1"), 0);
        QVERIFY(m_session->snapshot().manualAlerts.empty());
    }

    /// The restarted Alertmanager receives the alert when the lab next resends it, as it would from a Prometheus.
    void restartedAlertmanagerReceivesAlert()
    {
        QVERIFY(lt::act(*m_session, "stop", "am-2"));
        runFor(2s);
        Status result;
        fire({.nodes = {"am-1", "am-2"}, .labels = {{"alertname", "TryIt"}}}, &result);
        runFor(5s);
        QVERIFY2(!result, "one of them did not take it");
        QVERIFY2(result.error().message.starts_with("am-2"), result.error().message.c_str());
        QVERIFY(lt::act(*m_session, "start", "am-2"));
        runFor(90s);
        QCOMPARE(activeAlertCount("am-2"), 1);
    }

    void rejectsAlertWithoutNodesOrOverLimit()
    {
        QVERIFY(!m_session->fire({.nodes = {}, .labels = {{"alertname", "A"}}}, {}));
        for (int i = 0; i < 100; ++i)
            QVERIFY(fire({.nodes = {"am-1"}, .labels = {{"alertname", "A" + std::to_string(i)}}}) != 0);
        QCOMPARE(fire({.nodes = {"am-1"}, .labels = {{"alertname", "One more"}}}), std::uint64_t{0});
    }
};

HALAB_TEST(FiringTest, "firing")

#include "firing_test.moc"
