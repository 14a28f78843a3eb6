// Tests that a lab's Alertmanager loses data as the real Alertmanager does. A kill loses unsaved state, and gossip
// occasionally misses a member. Labs, clusters and recordings in format version 1 keep their old, lossless defaults.

#include "base/rfc3339.h"
#include "convert/cluster.h"
#include "deploy/sources/source.h"
#include "host/vocabulary.h"
#include "lab/recording/resume_recording.h"
#include "lab/runner/posted_alerts.h"
#include "lab/support.h"
#include "support/registry.h"
#include "tracking/delivery_tracker.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

using namespace std::chrono_literals;

namespace halab::test::like_originals {

using halab::lab::NodeKind;
using halab::lab::Session;
using Files = std::map<std::string, std::string>;

constexpr auto alertmanagerConfig = "route: {receiver: team, group_wait: 1s}\n"
                                    "receivers: [{name: team, webhook_configs: [{url: 'http://webhook:8080/'}]}]\n";

/// Returns the files of a cluster in the given format version. `flags` are additional `args` for all Alertmanagers.
Files clusterFiles(int version, const std::string& flags = {}, int members = 2)
{
    std::string peers;
    std::string nodes;
    for (int i = 1; i <= members; ++i) {
        peers += "am-" + std::to_string(i) + ":9094, ";
        nodes += "    am-" + std::to_string(i) + ": {kind: alertmanager}\n";
    }
    const auto text = "halab: " + std::to_string(version) +
        "\nid: mine\ntitle: Mine\ntopology:\n  defaults:\n    alertmanager:\n      files: {/am.yml: am.yml}\n"
        "      args: {config.file: /am.yml, cluster.peer: [" +
        peers + "], " + flags + "}\n  nodes:\n    webhook: {kind: receiver}\n" + nodes;
    return {{"lab.yaml", text}, {"am.yml", alertmanagerConfig}};
}

/// A simulated lab whose Alertmanagers have formed a cluster.
class SettledAlertmanagerCluster {
public:
    explicit SettledAlertmanagerCluster(const Files& files)
    {
        const auto machine = makeMachineHost();
        const auto folder = m_folder.path().toStdString();
        if (!convert::writeCluster(machine->host().disk(), folder, {.files = files, .notes = {}}))
            qFatal("the lab cannot be written");
        auto session = Session::open(
            {.labFolder = folder, .runtime = "simulated", .headless = true, .listener = [this](const Event& event) {
                 onEvent(event);
             }});
        if (!session)
            qFatal("%s", session.error().toString().c_str());
        m_session = std::move(*session);
        for (const auto& node : m_session->exercise().nodes) {
            if (node.kind == NodeKind::Alertmanager)
                m_members.push_back(node.name);
        }
        runFor(20s);
    }

    Session& session() { return *m_session; }
    const std::vector<std::string>& members() const { return m_members; }
    int eventCount(const std::string& kind) { return m_eventCounts[kind]; }
    /// Returns the number of notification log entries that the window shows for the first Alertmanager.
    std::size_t entriesShown() const { return m_deliveries.member(m_members.front())->notificationLog.size(); }

    void runFor(Duration duration)
    {
        (void)m_session->world().runUntil([] { return false; }, duration);
    }

    void createSilence()
    {
        const auto now = m_session->world().now();
        callSilencesApi("POST",
            R"({"matchers":[{"name":"team","value":"db","isRegex":false}],"createdBy":"me","comment":"work",)"
            R"("startsAt":")" +
                formatRfc3339Nano(now) + R"(","endsAt":")" + formatRfc3339Nano(now + 2h) + R"("})");
    }
    bool hasSilence() { return callSilencesApi("GET", {}).contains("createdBy"); }

    void performOnAllMembers(const std::string& fault)
    {
        for (const auto& member : m_members) {
            if (const auto status = lab::act(*m_session, fault, member); !status)
                qFatal("%s", status.error().toString().c_str());
        }
        runFor(15s);
    }

private:
    void onEvent(const Event& event)
    {
        ++m_eventCounts[event.kind];
        m_deliveries.onEvent(event);
    }

    std::string callSilencesApi(const std::string& method, const std::string& body)
    {
        http::Request request;
        request.method = method;
        request.path = "/api/v2/silences";
        request.headers.set("Content-Type", "application/json");
        request.body = body;
        std::string responseBody;
        m_session->request(m_members.front(), request, 1s, [&](const Result<http::Response>& response) {
            if (response && response->status == 200)
                responseBody = response->body;
        });
        if (!m_session->world().runUntil([&] { return !responseBody.empty(); }, 2s))
            qFatal("%s of silences has failed", method.c_str());
        return responseBody;
    }

    QTemporaryDir m_folder;
    std::map<std::string, int> m_eventCounts;
    tracking::DeliveryTracker m_deliveries;
    std::vector<std::string> m_members;
    std::unique_ptr<Session> m_session;
};

} // namespace halab::test::like_originals

class LikeOriginalsTest : public QObject {
    Q_OBJECT

    using Cluster = halab::test::like_originals::SettledAlertmanagerCluster;
    using Files = halab::test::like_originals::Files;

private Q_SLOTS:
    static void stateSurvivesClusterOutageOnlyIfSaved_data()
    {
        using halab::test::like_originals::clusterFiles;
        QTest::addColumn<Files>("files");
        QTest::addColumn<int>("minutes"); // from the silence and the notification to the fault
        QTest::addColumn<QString>("fault");
        QTest::addColumn<bool>("isKept");
        QTest::newRow("killed") << clusterFiles(2) << 1 << "kill" << false;
        QTest::newRow("stopped") << clusterFiles(2) << 1 << "stop" << true;
        QTest::newRow("killed before the snapshot") << clusterFiles(2) << 14 << "kill" << false;
        QTest::newRow("killed after the snapshot") << clusterFiles(2) << 15 << "kill" << true;
        QTest::newRow("a flag saves at once") << clusterFiles(2, "data.snapshots-only: false") << 1 << "kill" << true;
        QTest::newRow("version 1") << clusterFiles(1) << 1 << "kill" << true;
        QTest::newRow("version 1 with a flag") << clusterFiles(1, "data.snapshots-only: true") << 1 << "kill" << false;
        QTest::newRow("version 1, saved again")
            << Cluster(clusterFiles(1)).session().asLabFiles() << 1 << "kill" << true;
        QTest::newRow("built") << halab::convert::buildCluster({.prometheus = 1}).files << 1 << "kill" << false;
        const auto input =
            halab::deploy::readDeployment(Files{{"alertmanager.yml", halab::test::like_originals::alertmanagerConfig}});
        const auto opened = halab::convert::makeClusterFiles(input.deployment, "Opened");
        QVERIFY(opened.has_value());
        QTest::newRow("opened") << opened->files << 1 << "kill" << false;
    }

    static void stateSurvivesClusterOutageOnlyIfSaved()
    {
        QFETCH(const Files, files);
        QFETCH(const int, minutes);
        QFETCH(const QString, fault);
        QFETCH(const bool, isKept);
        Cluster cluster(files);
        cluster.createSilence();
        const halab::lab::PostedAlert alert{
            .nodes = cluster.members(), .labels = {{"alertname", "Fire"}}, .resendInterval = 10s};
        QVERIFY(cluster.session().fire(alert, [](const halab::Status& /*status*/) {}).has_value());
        cluster.runFor(std::chrono::minutes{minutes});
        QCOMPARE(cluster.eventCount(halab::kind::notificationReceived), 1);
        QVERIFY(cluster.hasSilence());
        QCOMPARE(cluster.entriesShown(), std::size_t{1});

        cluster.performOnAllMembers(fault.toStdString());
        QCOMPARE(cluster.entriesShown(), std::size_t{isKept ? 1U : 0U});
        cluster.performOnAllMembers("start");
        cluster.runFor(45s);
        QCOMPARE(cluster.hasSilence(), isKept);
        QCOMPARE(cluster.eventCount(halab::kind::notificationReceived), isKept ? 1 : 2);
    }

    static void gossipCanMissMembersOfLargeCluster_data()
    {
        QTest::addColumn<int>("version");
        QTest::addColumn<int>("members");
        QTest::addColumn<bool>("reachesAll");
        QTest::newRow("a pair") << 2 << 2 << true;
        QTest::newRow("three") << 2 << 3 << true;
        QTest::newRow("seven") << 2 << 7 << false;
        QTest::newRow("seven, version 1") << 1 << 7 << true;
    }

    /// With seven members, gossip fails to deliver about one silence in eleven to some member. A push-pull sync would
    /// repair the loss, so the push-pull interval is set to 24 h.
    static void gossipCanMissMembersOfLargeCluster()
    {
        QFETCH(const int, version);
        QFETCH(const int, members);
        QFETCH(const bool, reachesAll);
        constexpr int silences = 150;
        Cluster cluster(halab::test::like_originals::clusterFiles(version, "cluster.pushpull-interval: 24h", members));
        for (int i = 0; i < silences; ++i) {
            cluster.createSilence();
            cluster.runFor(500ms);
        }
        cluster.runFor(5s);
        QCOMPARE(cluster.eventCount(halab::kind::silenceMerged) == silences * (members - 1), reachesAll);
    }

    static void removingFlagRestoresVersionOneDefault()
    {
        namespace lt = halab::test::lab;
        auto text = lt::with(lt::smallLab(), "spare: {kind: receiver}",
            "spare: {kind: alertmanager, args: {data.snapshots-only: true}}");
        text = lt::with(
            text, "solve: [{stop", "solve: [{args.set: {node: spare, args: {data.snapshots-only: null}}}, {stop");
        const auto exercise = lt::load(text);
        QVERIFY2(exercise.has_value(), exercise ? "" : exercise.error().toString().c_str());
        const halab::lab::FlagValues oldDefault{{"data.snapshots-only", {"false"}}};
        QVERIFY(exercise->steps.front().solve.front().command.flags == oldDefault);
    }

    static void noExerciseUsesLosslessFlags()
    {
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        for (const auto& lab : halab::lab::listExercises(disk, halab::test::lab::sourceFolder() + "/labs")) {
            QVERIFY2(lab.error.empty(), lab.error.c_str());
            for (const auto* flag : {"--no-data.snapshots-only", "--cluster.thorough-gossip"})
                QVERIFY2(!lab.configuration.contains(flag), lab.folder.c_str());
        }
    }

    /// A recording with a version 1 lab must replay to its original score. The recorded exercise kills all
    /// Alertmanagers twice.
    static void resumesVersionOneRecording()
    {
        const auto machine = halab::makeMachineHost();
        auto& disk = machine->host().disk();
        const auto recording = halab::lab::readRecordingFile(
            disk, halab::test::lab::sourceFolder() + "/tests/labs/lab/recordings/killed-in-version-1.halab");
        QVERIFY2(recording.has_value(), recording ? "" : recording.error().toString().c_str());
        const QTemporaryDir folder;
        const auto lab = halab::lab::extractRecordedLab(disk, folder.path().toStdString(), recording->lab);
        QVERIFY(lab.has_value());
        const auto run = halab::lab::resumeRecordingAt(*recording, recording->result.at, {.labFolder = *lab});
        QVERIFY2(run.has_value(), run ? "" : run.error().toString().c_str());
        QCOMPARE((*run)->snapshot().guide.score, recording->result.score);
        QCOMPARE(recording->result.score, 100);
    }
};

HALAB_TEST(LikeOriginalsTest, "like_originals")
#include "like_originals_test.moc"
