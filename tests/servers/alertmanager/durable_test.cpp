// Tests that changes which an Alertmanager has acknowledged survive a power loss, and that disk write errors are
// reported.

#include "alertmanager/server.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "host/http/client.h"
#include "host/http/server.h"
#include "host/world.h"
#include "support/registry.h"
#include "tsdb/faulty_disk.h"

#include <QTest>

#include <algorithm>

using namespace halab;
using namespace halab::alertmanager;
using namespace std::chrono_literals;

namespace halab::test::durable {

constexpr char configuration[] = R"(
route: {receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 10s, repeat_interval: 4h}
receivers:
- name: hook
  webhook_configs: [{url: 'http://webhook:8080/'}]
)";

std::string silenceJson(const std::string& id, const std::string& label, Time now)
{
    auto text = "{'id':'" + id + "','matchers':[{'name':'" + label +
        "','value':'b','isRegex':false}],'createdBy':'me','comment':'c','startsAt':'" + formatRfc3339Nano(now) +
        "','endsAt':'" + formatRfc3339Nano(now + 1h) + "'}";
    std::ranges::replace(text, '\'', '"');
    return text;
}

/// A fixture with one unclustered Alertmanager on a disk with fault injection, an API client and a webhook receiver.
struct SingleNodeFixture {
    std::unique_ptr<World> world = makeSimulatedWorld();
    Host& student = world->addHost({.name = "student"});
    Host& webhook = world->addHost({.name = "webhook"});
    FaultyHost host{world->addHost({.name = "alertmanager", .mountedFiles = {{"alertmanager.yml", configuration}}})};
    http::Client client{student};
    std::unique_ptr<http::Server> webhookServer;
    int notifications = 0;
    std::vector<std::string> logMessages;
    /// If true, state is only saved in periodic snapshots, as upstream does.
    bool snapshotsOnly = false;
    std::unique_ptr<Node> node;

    SingleNodeFixture()
    {
        world->trace().subscribe([this](const Event& event) {
            if (const auto text = event.fieldText("msg"); !text.empty())
                logMessages.push_back(text);
        });
        webhookServer = *http::Server::listen(
            webhook, {.ip = {}, .port = 8080}, [this](const http::Request&, const http::Responder& responder) {
                ++notifications;
                responder.send({});
            });
    }

    void start()
    {
        Options options{defaultRelease()};
        options.storagePath = "/data";
        options.webListenAddresses = {":9093"};
        options.cluster.listenAddress = "";
        options.snapshotsOnly = snapshotsOnly;
        node = makeServer(host, options);
        const auto started = node->start();
        QVERIFY2(started, started ? "" : started.error().message.c_str());
    }
    void powerCycle()
    {
        node.reset();
        world->powerOff("alertmanager", true);
        start();
    }
    void wait(Duration duration)
    {
        world->runUntil([] { return false; }, duration);
    }

    http::Response request(const std::string& method, const std::string& path, const std::string& body = {})
    {
        http::Response response{.status = 0, .headers = {}, .body = {}};
        bool isDone = false;
        const auto call = client.send({.method = method,
                                          .url = *parseUrl("http://alertmanager:9093" + path),
                                          .headers = {{"Content-Type", "application/json"}},
                                          .body = body},
            [&](auto result) {
                if (result)
                    response = *result;
                isDone = true;
            });
        world->runUntil([&] { return isDone; }, 20s);
        return response;
    }
    http::Response postSilence(const std::string& version = "v2")
    {
        return request("POST", "/api/" + version + "/silences", silenceJson("", "a", world->now()));
    }
    /// Changes the silence's matcher, which expires the silence and creates a new one.
    http::Response editSilence(const std::string& id)
    {
        return request("POST", "/api/v2/silences", silenceJson(id, "x", world->now()));
    }
    std::string createSilence() { return json::parse(postSilence().body).value_or(json::Value())["silenceID"].text(); }
    /// Returns the states of all silences in API order, such as "active expired".
    std::string silenceStates()
    {
        std::string text;
        const auto silences = json::parse(request("GET", "/api/v2/silences").body).value_or(json::Value());
        for (std::size_t i = 0; i < silences.size(); ++i)
            text += (i > 0 ? " " : "") + silences.at(i)["status"]["state"].text();
        return text;
    }
    void postAlert() { request("POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Down"}}])"); }
};

} // namespace halab::test::durable
using namespace halab::test::durable;

class DurableTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void acknowledgedChangesSurvivePowerLoss_data()
    {
        QTest::addColumn<QString>("operation");
        QTest::addColumn<bool>("snapshotsOnly");
        QTest::addColumn<QString>("states");
        QTest::newRow("created") << "create" << false << "active";
        QTest::newRow("expired") << "expire" << false << "expired";
        QTest::newRow("edited to others' matchers") << "edit" << false << "active expired";
        QTest::newRow("created, as the original") << "create" << true << "";
    }
    void acknowledgedChangesSurvivePowerLoss()
    {
        QFETCH(QString, operation);
        QFETCH(bool, snapshotsOnly);
        QFETCH(QString, states);
        SingleNodeFixture fixture;
        fixture.snapshotsOnly = snapshotsOnly;
        fixture.start();
        const auto id = fixture.createSilence();
        QVERIFY(!id.empty());
        if (operation == "expire")
            QCOMPARE(fixture.request("DELETE", "/api/v2/silence/" + id).status, 200);
        if (operation == "edit")
            QCOMPARE(fixture.editSilence(id).status, 200);
        fixture.powerCycle(); // At the same instant as the response.
        QCOMPARE(QString::fromStdString(fixture.silenceStates()), states);
    }

    void reportsFullDiskAndRollsBack_data()
    {
        QTest::addColumn<QString>("version");
        QTest::newRow("v1") << "v1";
        QTest::newRow("v2") << "v2";
    }
    void reportsFullDiskAndRollsBack()
    {
        QFETCH(QString, version);
        SingleNodeFixture fixture;
        fixture.start();
        const auto id = fixture.createSilence();
        fixture.host.faults.failsAt = fixture.host.faults.operations + 1;
        fixture.host.faults.isDeadThen = true;

        const auto createResponse = fixture.postSilence(version.toStdString());
        QCOMPARE(createResponse.status, version == "v2" ? 400 : 500);
        QVERIFY2(createResponse.body.contains("no space left on device"), createResponse.body.c_str());
        const auto deleteResponse = fixture.request("DELETE", "/api/" + version.toStdString() + "/silence/" + id);
        QCOMPARE(deleteResponse.status, 500);
        QCOMPARE(fixture.silenceStates(), std::string("active")); // The existing silence is unchanged.
        QVERIFY(std::ranges::contains(fixture.logMessages, "Changes could not be stored and were taken back"));

        fixture.host.faults.failsAt = halab::test::FaultyDisk::never; // there is space again
        QCOMPARE(fixture.postSilence(version.toStdString()).status, 200);
        QCOMPARE(fixture.request("DELETE", "/api/" + version.toStdString() + "/silence/" + id).status, 200);
        fixture.powerCycle();
        QCOMPARE(fixture.silenceStates(), std::string("active expired"));
    }

    void batchesConcurrentSilenceWrites()
    {
        SingleNodeFixture fixture;
        fixture.start();
        const auto before = fixture.host.faults.operations;
        int acknowledged = 0;
        std::vector<Call> calls;
        for (int i = 0; i < 50; ++i)
            calls.push_back(fixture.client.send({.method = "POST",
                                                    .url = *parseUrl("http://alertmanager:9093/api/v2/silences"),
                                                    .headers = {{"Content-Type", "application/json"}},
                                                    .body = silenceJson("", "a", fixture.world->now())},
                [&](const auto& result) { acknowledged += result && result->status == 200 ? 1 : 0; }));
        QVERIFY(fixture.world->runUntil([&] { return acknowledged == 50; }, 20s));
        const auto writes = fixture.host.faults.operations - before;
        QVERIFY2(writes < 5, std::to_string(writes).c_str());
    }
};

HALAB_TEST(DurableTest, "durable")
#include "durable_test.moc"
