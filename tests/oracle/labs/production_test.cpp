// Tests the shell commands that labs show under "In production". A command with a verifier runs against the real
// programs, and the verifier checks its effect. A command in stubOnlyCommands runs against stubs, which check only its
// arguments. The commands are read from the labs, so a new command fails until it is added to one of these two tables.

#include "host/world.h"
#include "lab/loading/loader.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace halab::test;

namespace {

constexpr char validAlertmanagerConfig[] = "route: {receiver: hook, group_by: [alertname]}\n"
                                           "receivers:\n"
                                           "- name: hook\n"
                                           "  webhook_configs: [{url: 'http://127.0.0.1:1/'}]\n";
constexpr char validRulesYaml[] = "groups: [{name: apps, rules: [{alert: AppDown, expr: up == 0}]}]\n";
constexpr char brokenRules[] = "groups: [\n";

/// Programs that a test cannot really run, each with a regular expression for its valid arguments. They are replaced by
/// stubs that only record each call.
const QMap<QString, QRegularExpression> stubbedPrograms{
    {"systemctl",
        QRegularExpression("^(start|stop|restart|reload|edit|disable --now|kill -s (KILL|STOP|CONT)) "
                           "(app|prometheus|prometheus-alertmanager)$")},
    {"docker", QRegularExpression("^(start|stop) \\S+$")},
    {"scp", QRegularExpression("^rules.yml prometheus-2:/\\S+/$")},
    {"ssh", QRegularExpression("^prometheus-2 systemctl reload prometheus$")},
    {"kubectl", QRegularExpression("^(apply -f|describe|get|drain|uncordon|rollout status) ")},
    {"thanos", QRegularExpression("^query( --query.replica-label=\\w+)+$")},
    {"sleep", QRegularExpression("^\\d+$")},
};

/// Shell commands that the test runs only against stub programs. Maps each command to the reason why it cannot be run
/// for real.
const QMap<QString, QString> stubOnlyCommands{
    {"systemctl stop app", "the student's own service"},
    {"systemctl start prometheus", "a service of systemd"},
    {"systemctl stop prometheus", "a service of systemd"},
    {"systemctl restart prometheus", "a service of systemd"},
    {"systemctl reload prometheus", "a service of systemd"},
    {"systemctl edit prometheus && systemctl restart prometheus", "opens an editor"},
    {"systemctl stop prometheus-alertmanager", "a service of systemd"},
    {"systemctl restart prometheus-alertmanager", "a service of systemd"},
    {"systemctl disable --now prometheus-alertmanager", "a service of systemd"},
    {"systemctl edit prometheus-alertmanager && systemctl restart prometheus-alertmanager", "opens an editor"},
    {"systemctl kill -s STOP prometheus-alertmanager", "a service of systemd"},
    {"systemctl kill -s CONT prometheus-alertmanager", "a service of systemd"},
    {"systemctl kill -s KILL prometheus-alertmanager && systemctl stop prometheus-alertmanager",
        "Debian's unit starts again what was killed, until it is stopped"},
    {"systemctl stop prometheus-alertmanager; sleep 600; systemctl start prometheus-alertmanager",
        "takes ten minutes of a service's time"},
    {"kubectl describe pod prometheus-1", "needs a cluster"},
    {"kubectl apply -f statefulset.yaml && kubectl rollout status statefulset/prometheus", "needs a cluster"},
    {"kubectl drain worker-a --ignore-daemonsets && kubectl uncordon worker-a", "needs a cluster"},
    {"kubectl get pods -l app=prometheus -o wide", "needs a cluster"},
    {"kubectl apply -f budget.yaml && kubectl get pdb", "needs a cluster"},
    {"kubectl apply -f policy.yaml && kubectl describe networkpolicy", "needs a cluster"},
    {"thanos query --query.replica-label=replica --query.replica-label=prometheus_replica", "Debian has no Thanos"},
    {"docker stop prometheus-2", "containers"},
    {"docker start {{stopped}}", "containers"},
    {"scp rules.yml prometheus-2:/etc/prometheus/ && ssh prometheus-2 systemctl reload prometheus", "another machine"},
};

} // namespace

class ProductionTest : public QObject {
    Q_OBJECT

    // Runs a step's production command and verifies its effect.
    using Verifier = void (ProductionTest::*)(const QString& command);

    /// The function that runs and verifies each step's production command, keyed by "lab-id/step-id".
    const QMap<QString, Verifier> m_verifiers{
        {"silence-sync/create", &ProductionTest::verifyAddsSilence},
        {"silence-sync/look", &ProductionTest::verifyListsSilences},
        {"silence-sync/expire", &ProductionTest::verifyExpiresOnlyMatchingSilence},
        {"silence-sync/verify", &ProductionTest::verifyComparesSilences},
        {"silence-in-a-split/silence", &ProductionTest::verifyListsClusterMembers},
        {"silence-in-a-split/cut", &ProductionTest::verifyAddsSilence},
        {"silence-in-a-split/expire", &ProductionTest::verifyExpiresOnlyMatchingSilence},
        {"lost-silences/silence", &ProductionTest::verifyAddsSilence},
        {"lost-silences/wipe", &ProductionTest::verifyRenamesStorageDirectory},
        {"lost-silences/save", &ProductionTest::verifyExportsSilences},
        {"lost-silences/restore", &ProductionTest::verifyImportsSilences},
        {"moving-house/silence", &ProductionTest::verifyAddsSilence},
        {"moving-house/in", &ProductionTest::verifyJoinsCluster},
        {"moving-house/servers", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"moving-house/address", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"name-each-other/repair", &ProductionTest::verifyJoinsCluster},
        {"four-mistakes/files", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"one-label-too-many/compare", &ProductionTest::verifyPrintsAlertLabels},
        {"one-label-too-many/repair", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"one-store-for-two/series", &ProductionTest::verifyQueriesOneServer},
        {"one-store-for-two/quarrel", &ProductionTest::verifyCountsRejectedSamples},
        {"one-store-for-two/label", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"tell-every-one/repair", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"watch-the-watchers/write", &ProductionTest::verifyValidatesConfigBeforeReload},
        {"watch-the-watchers/cut", &ProductionTest::verifyBlocksGossip},
        {"watch-the-watchers/differ", &ProductionTest::verifyReloadsAlertmanager},
        {"split-brain/cut", &ProductionTest::verifyBlocksGossip},
        {"split-brain/heal", &ProductionTest::verifyUnblocksGossip},
        {"half-a-reload/half", &ProductionTest::verifyReloadsAlertmanager},
        {"half-a-reload/repair", &ProductionTest::verifyReloadsAlertmanager},
        {"half-a-reload/broken", &ProductionTest::verifyRejectsInvalidConfig},
        {"lose-one-prometheus/one", &ProductionTest::verifyPrintsNotificationCounts},
        {"two-histories/ask", &ProductionTest::verifyQueriesOneServer},
        {"two-opinions/ask", &ProductionTest::verifyQueriesBothServers},
        {"rolling-upgrade/upgrade-2", &ProductionTest::verifyRestartsOnlyWithPeer},
        {"elected-replica/blind", &ProductionTest::verifyQueriesOneServer},
        {"store-away/signal", &ProductionTest::verifyPrintsRemoteWriteLag},
        {"tcp-is-not-enough/proof", &ProductionTest::verifyCountsUdpPings},
        {"ghost/play", &ProductionTest::verifyPostsShortLivedAlert},
        {"build-a-pair/build", &ProductionTest::verifyChecksConfigFolder},
    };

    QTemporaryDir m_folder;
    std::array<int, 3> m_alertmanagerPorts{}, m_gossipPorts{}, m_prometheusPorts{};
    std::vector<std::unique_ptr<Program>> m_programs;

    QString path(const QString& name) const { return m_folder.filePath(name); }
    void writeConfig(const QString& name, const QByteArray& text) const { writeFile(path("etc/" + name), text); }

    /// Replaces the addresses and directories in `command` with those of this test's processes.
    QString withTestPortsAndPaths(QString command) const
    {
        for (std::size_t i = 0; i < 3; ++i) {
            command.replace(QStringLiteral("alertmanager-%1:9093").arg(i + 1), local(m_alertmanagerPorts[i]));
            command.replace(i == 2 ? QStringLiteral("store:9090") : QStringLiteral("prometheus-%1:9090").arg(i + 1),
                local(m_prometheusPorts[i]));
        }
        command.replace("alertmanager-1:9094", local(m_gossipPorts[0]))
            .replace("alertmanager-3:9094", local(m_gossipPorts[1]));
        command.replace("/etc/prometheus", path("etc")).replace("/var/lib/prometheus", path("lib"));
        return command;
    }

    struct ShellResult : Ran {
        QStringList stubCalls; ///< The command lines with which stubbed programs were called.
    };
    ShellResult runInShell(const QString& command) const
    {
        QFile::remove(path("calls"));
        QProcess shell;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert("PATH", path("bin") + ":" + environment.value("PATH"));
        shell.setProcessEnvironment(environment);
        shell.setWorkingDirectory(path("etc"));
        shell.start("bash", {"-c", withTestPortsAndPaths(command)});
        if (!shell.waitForFinished(hangLimit)) {
            shell.kill();
            shell.waitForFinished(1000);
            return {};
        }
        ShellResult out;
        out.code = shell.exitCode();
        out.out = shell.readAllStandardOutput();
        out.err = shell.readAllStandardError();
        if (QFile calls(path("calls")); calls.open(QIODevice::ReadOnly))
            out.stubCalls = QString::fromUtf8(calls.readAll()).split('\n', Qt::SkipEmptyParts);
        return out;
    }

    QJsonArray fetchApiList(std::size_t alertmanager, const char* resource) const
    {
        return http(m_alertmanagerPorts[alertmanager], "GET", QByteArray("/api/v2/") + resource).json().array();
    }
    /// Returns the state of a silence, such as "active" or "expired", on the Alertmanager with the given index. Returns
    /// an empty string if that Alertmanager does not know the silence.
    QString silenceState(const QString& silenceId, std::size_t alertmanager) const
    {
        for (const auto& entry : fetchApiList(alertmanager, "silences")) {
            if (entry.toObject()["id"] == silenceId)
                return entry.toObject()["status"].toObject()["state"].toString();
        }
        return {};
    }
    /// Creates a silence on the first Alertmanager and returns its ID.
    QString createSilence(const QString& matchers) const
    {
        return runInShell(
            "amtool --alertmanager.url=http://alertmanager-1:9093 silence add " + matchers + " --comment=x")
            .out.trimmed();
    }
    bool waitForMemberCount(int port, int count) const
    {
        const auto line = "\nalertmanager_cluster_members " + QByteArray::number(count) + "\n";
        return eventually([&] { return http(port, "GET", "/metrics").body.contains(line); });
    }

    void verifyAddsSilence(const QString& command)
    {
        const auto added = runInShell(command);
        QVERIFY2(added.code == 0, added.err.constData());
        const auto id = QString(added.out.trimmed());
        QVERIFY(eventually([&] { return silenceState(id, 0) == "active" && silenceState(id, 1) == "active"; }));
    }

    void verifyListsSilences(const QString& command)
    {
        const auto id = createSilence("alertname=Listed");
        QVERIFY(runInShell(command).out.contains(id.toUtf8()));
    }

    void verifyExpiresOnlyMatchingSilence(const QString& command)
    {
        const auto name = QRegularExpression("alertname=(\\w+)").match(command).captured(1);
        const auto matching = createSilence("alertname=" + name), other = createSilence("alertname=Other");
        const auto expired = runInShell(command);
        QVERIFY2(expired.code == 0, expired.err.constData());
        QVERIFY(eventually([&] { return silenceState(matching, 1) == "expired"; }));
        QCOMPARE(silenceState(other, 0), QString("active"));
    }

    void verifyComparesSilences(const QString& command)
    {
        createSilence("alertname=Compared");
        QVERIFY(eventually([&] { return runInShell(command).code == 0; }));
        // the standalone Alertmanager lacks the silence
        QCOMPARE(runInShell(QString(command).replace("alertmanager-2", "alertmanager-3")).code, 1);
    }

    void verifyExportsSilences(const QString& command)
    {
        const auto id = createSilence("alertname=Saved");
        QCOMPARE(runInShell(command).code, 0);
        QFile saved(path("etc/silences.json"));
        QVERIFY(saved.open(QIODevice::ReadOnly));
        QVERIFY(saved.readAll().contains(id.toUtf8()));
    }

    /// Verifies that the shell command `command` imports saved silences. Runs it against the standalone Alertmanager,
    /// which has no silences yet.
    void verifyImportsSilences(const QString& command)
    {
        createSilence("alertname=Saved");
        QCOMPARE(
            runInShell("amtool --alertmanager.url=http://alertmanager-1:9093 silence query -o json > silences.json")
                .code,
            0);
        const auto imported = runInShell(QString(command).replace("alertmanager-1", "alertmanager-3"));
        QVERIFY2(imported.code == 0, imported.err.constData());
        QCOMPARE(fetchApiList(2, "silences").size(),
            QJsonDocument::fromJson(runInShell("cat silences.json").out).array().size());
    }

    void verifyRenamesStorageDirectory(const QString& command)
    {
        QDir().mkpath(path("lib/alertmanager"));
        writeFile(path("lib/alertmanager/silences"), "all");
        const auto moved = runInShell(command);
        QVERIFY2(moved.code == 0, moved.err.constData());
        QVERIFY(!QFileInfo::exists(path("lib/alertmanager")));
        QVERIFY(QFileInfo::exists(path("lib/alertmanager.lost/silences")));
    }

    void verifyListsClusterMembers(const QString& command)
    {
        const auto output = runInShell(command).out;
        QVERIFY2(output.contains(local(m_gossipPorts[0]).toUtf8()) && output.contains(local(m_gossipPorts[1]).toUtf8()),
            output.constData());
    }

    void verifyJoinsCluster(const QString& command)
    {
        const int port = freePort();
        const auto flags =
            QStringLiteral(" --config.file=%1 --storage.path=%2 --web.listen-address=%3 --cluster.listen-address=%4")
                .arg(path("etc/alertmanager.yml"), path(QString::number(port)), local(port), local(freePort()));
        Program third("bash", {"-c", "exec " + path("bin/") + withTestPortsAndPaths(command) + flags});
        QVERIFY2(third.isReady(port), third.why());
        QVERIFY2(waitForMemberCount(port, 3), third.why());
        QVERIFY(third.stop());
        QVERIFY(waitForMemberCount(m_alertmanagerPorts[1], 2));
    }

    void verifyValidatesConfigBeforeReload(const QString& command)
    {
        const auto checked = runInShell(command);
        QVERIFY2(checked.stubCalls.contains("systemctl reload prometheus"), checked.err.constData());
        writeConfig("rules.yml", brokenRules);
        const auto rejected = runInShell(command);
        writeConfig("rules.yml", validRulesYaml);
        QVERIFY(rejected.code != 0);
        QCOMPARE(rejected.stubCalls, QStringList());
    }

    void verifyReloadsAlertmanager(const QString& command)
    {
        const std::size_t index = command.contains("alertmanager-1") ? 0 : 1;
        const auto loadedConfig = [&] {
            return http(m_alertmanagerPorts[index], "GET", "/api/v2/status")
                .json()["config"]
                .toObject()["original"]
                .toString();
        };
        writeConfig("alertmanager.yml", QByteArray(validAlertmanagerConfig) + "- name: another\n");
        const auto good = runInShell(command);
        QVERIFY2(good.code == 0, good.err.constData());
        QVERIFY(loadedConfig().contains("another"));
        writeConfig("alertmanager.yml", "route: {receiver: nobody}\n");
        QVERIFY(runInShell(command).code != 0);
        QVERIFY(loadedConfig().contains("another"));
        writeConfig("alertmanager.yml", validAlertmanagerConfig);
        QCOMPARE(runInShell(command).code, 0);
    }

    void verifyRejectsInvalidConfig(const QString& command)
    {
        QCOMPARE(runInShell(command).code, 0);
        writeConfig("alertmanager.yml", "route: {receiver: nobody}\n");
        const auto rejected = runInShell(command);
        writeConfig("alertmanager.yml", validAlertmanagerConfig);
        QVERIFY(rejected.code != 0);
        QVERIFY2((rejected.out + rejected.err).contains("nobody"), rejected.err.constData());
    }

    void verifyPrintsNotificationCounts(const QString& command)
    {
        const auto counted = runInShell(command);
        QVERIFY2(counted.code == 0, counted.err.constData());
        for (const auto port : {m_alertmanagerPorts[0], m_alertmanagerPorts[1]}) {
            const QRegularExpression counterPattern(
                local(port) + "\nalertmanager_notifications_total\\{.*webhook.*\\} \\d");
            QVERIFY2(counterPattern.match(counted.out).hasMatch(), counted.out.constData());
        }
    }

    void verifyPrintsAlertLabels(const QString& command)
    {
        for (const char* replica : {"a", "b"})
            runInShell(QStringLiteral("amtool --alertmanager.url=http://alertmanager-1:9093 alert add Down replica=") +
                replica);
        const auto output = runInShell(command).out;
        QVERIFY2(output.contains("replica=\"a\"") && output.contains("replica=\"b\""), output.constData());
    }

    void verifyPostsShortLivedAlert(const QString& command)
    {
        const auto posted = runInShell(command);
        QVERIFY2(posted.code == 0, posted.err.constData());
        const auto hasGhost = [this](std::size_t index) {
            const auto alerts = fetchApiList(index, "alerts");
            return std::any_of(alerts.begin(), alerts.end(),
                [](const auto& alert) { return alert.toObject()["labels"].toObject()["alertname"] == "Ghost"; });
        };
        QVERIFY(hasGhost(0) && hasGhost(1) && hasGhost(2));
        QVERIFY(eventually([&] { return !hasGhost(0) && !hasGhost(1) && !hasGhost(2); }));
    }

    void verifyRestartsOnlyWithPeer(const QString& command)
    {
        QVERIFY(waitForMemberCount(m_alertmanagerPorts[1], 2));
        ShellResult ready;
        QVERIFY2(eventually([&] { return (ready = runInShell(command)).code == 0; }), ready.err.constData());
        QCOMPARE(ready.stubCalls, QStringList("systemctl restart prometheus-alertmanager"));
        // alertmanager-3 is the standalone Alertmanager. It has no peer, so the command must not restart anything.
        QCOMPARE(runInShell(QString(command).replace("alertmanager-2", "alertmanager-3")).stubCalls, QStringList());
    }

    void verifyQueriesOneServer(const QString& command)
    {
        ShellResult result;
        QVERIFY2(
            eventually([&] { return (result = runInShell(command)).out.contains("=> 1 @"); }), result.err.constData());
    }

    void verifyQueriesBothServers(const QString& command)
    {
        ShellResult result;
        const auto responseCount = [&] { return (result = runInShell(command)).out.count(",\"1\"]}]}}"); };
        QVERIFY2(eventually([&] { return responseCount() == 2; }), (result.out + result.err).constData());
    }

    /// The command must show a non-zero count of failed samples. Both servers send the same series, so the store
    /// rejects some samples.
    void verifyCountsRejectedSamples(const QString& command)
    {
        static const QRegularExpression nonZeroFailures("samples_failed_total\\{.*\\} [1-9]");
        ShellResult result;
        QVERIFY2(eventually([&] { return nonZeroFailures.match((result = runInShell(command)).out).hasMatch(); }),
            result.out.constData());
    }

    void verifyPrintsRemoteWriteLag(const QString& command)
    {
        static const QRegularExpression seconds("remote_name=.* => -?\\d{1,2} @");
        QVERIFY(eventually([&] { return seconds.match(runInShell(command).out).hasMatch(); }));
    }

    void verifyCountsUdpPings(const QString& command)
    {
        QVERIFY(eventually([&] { return runInShell(command).out.contains("_count{peer="); }));
    }

    void verifyChecksConfigFolder(const QString& command)
    {
        const auto result = runInShell(command);
        QVERIFY2(result.code == 0, result.err.constData());
        QVERIFY2(result.out.contains("rules.yml"), result.out.constData()); // reported because its rule has no `for`
    }

    /// Runs `script` as root of a new user and network namespace. The exit code is 77 if nft does not work there.
    ShellResult runInNetworkNamespace(const QByteArray& script) const
    {
        writeFile(path("apart.sh"), "ip link set lo up && nft list ruleset || exit 77\n" + script);
        return runInShell("unshare --map-root-user --net bash " + path("apart.sh"));
    }

    void verifyUnblocksGossip(const QString& command)
    {
        const auto healed =
            runInNetworkNamespace("nft add table inet cut\n" + command.toUtf8() + "\nnft list tables\n");
        if (healed.code == 77 || healed.code == 1)
            QSKIP("needs nft and user namespaces");
        QCOMPARE(healed.out + healed.err, QByteArray());
    }

    void verifyBlocksGossip(const QString& command)
    {
        const auto cut = runInNetworkNamespace(command.toUtf8() +
            "\n(echo x > /dev/udp/127.0.0.1/9094) 2>/dev/null; echo udp $?"
            "\ntimeout 1 bash -c '</dev/tcp/127.0.0.1/9094' 2>/dev/null; echo tcp $?"
            "\ntimeout 1 bash -c '</dev/tcp/127.0.0.1/9093' 2>/dev/null; echo web $?\n");
        if (cut.code == 77 || cut.code == 1)
            QSKIP("needs nft and user namespaces");
        // Sending UDP fails, TCP hangs, and the unblocked web port refuses at once because nothing listens on it.
        QVERIFY2(cut.out == "udp 1\ntcp 124\nweb 1\n", (cut.out + cut.err).constData());
    }

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto* name : {"prometheus", "promtool", "prometheus-alertmanager", "amtool", "curl", "bash"}) {
            if (findInstalledProgram(name).isEmpty())
                QSKIP(qPrintable(QString(name) + " is not installed"));
        }
        QDir().mkpath(path("bin"));
        QDir().mkpath(path("etc"));
        for (const auto* name : {"promtool", "prometheus-alertmanager", "amtool"})
            QFile::link(findInstalledProgram(name), path("bin/") + name);
        QFile::link(ourProgram(), path("bin/halab"));
        for (const auto& name : stubbedPrograms.keys()) {
            writeFile(path("bin/" + name),
                "#!/bin/sh\necho \"" + name.toUtf8() + " $*\" >> " + path("calls").toUtf8() + "\n");
            QFile::setPermissions(path("bin/" + name), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        }
        for (auto* ports : {&m_alertmanagerPorts, &m_gossipPorts, &m_prometheusPorts})
            std::ranges::generate(*ports, freePort);
        writeConfig("alertmanager.yml", validAlertmanagerConfig);
        writeConfig("rules.yml", validRulesYaml);
        const auto app = local(m_alertmanagerPorts[0]).toUtf8(), store = local(m_prometheusPorts[2]).toUtf8();
        writeConfig("prometheus.yml",
            "global: {scrape_interval: 1s}\nrule_files: [rules.yml]\n"
            "scrape_configs: [{job_name: app, static_configs: [{targets: ['" +
                app + "']}]}, {job_name: itself, static_configs: [{targets: ['" + local(m_prometheusPorts[0]).toUtf8() +
                "']}]}]\n"
                "remote_write: [{url: 'http://" +
                store + "/api/v1/write'}]\n");
        writeFile(path("store.yml"), "global: {}\n");
        for (std::size_t i = 0; i < 3; ++i) {
            // The third Alertmanager is standalone, and the third Prometheus is the remote-write store of the other
            // two.
            QStringList flags{"--config.file=" + path("etc/alertmanager.yml"),
                "--storage.path=" + path("am" + QString::number(i)),
                "--web.listen-address=" + local(m_alertmanagerPorts[i]),
                "--cluster.listen-address=" + local(m_gossipPorts[i]), "--cluster.gossip-interval=50ms",
                "--cluster.settle-timeout=2s"};
            if (i == 1)
                flags << "--cluster.peer=" + local(m_gossipPorts[0]);
            m_programs.push_back(std::make_unique<Program>(findInstalledProgram("prometheus-alertmanager"), flags));
            QVERIFY2(m_programs.back()->isReady(m_alertmanagerPorts[i]), m_programs.back()->why());
        }
        for (std::size_t i = 0; i < 3; ++i) {
            m_programs.push_back(std::make_unique<Program>(findInstalledProgram("prometheus"),
                QStringList{"--config.file=" + path(i == 2 ? "store.yml" : "etc/prometheus.yml"),
                    "--storage.tsdb.path=" + path("tsdb" + QString::number(i)),
                    "--web.listen-address=" + local(m_prometheusPorts[i]), "--web.enable-remote-write-receiver"}));
            QVERIFY2(m_programs.back()->isReady(m_prometheusPorts[i]), m_programs.back()->why());
        }
        QVERIFY(waitForMemberCount(m_alertmanagerPorts[1], 2));
    }

    void eachCommandDoesWhatItsStepSays_data()
    {
        QTest::addColumn<QString>("command");
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        for (const auto& lab :
            halab::lab::listExercises(disk, qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs")) {
            const auto exercise = halab::lab::loadExercise(disk, lab.folder);
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            for (const auto& step : exercise->steps) {
                if (step.production.empty())
                    continue;
                auto command = QString::fromStdString(step.production);
                for (const auto& [name, value] : exercise->values)
                    command.replace(QString::fromStdString("{{" + name + "}}"), QString::fromStdString(value));
                for (const auto& variable : exercise->variables)
                    command.replace(QString::fromStdString("{{" + variable.name + "}}"),
                        QString::fromStdString(exercise->variable(variable.name, exercise->seed)));
                QTest::newRow((lab.id + "/" + step.id).c_str()) << command;
            }
        }
    }

    void eachCommandDoesWhatItsStepSays()
    {
        QFETCH(QString, command);
        QVERIFY2(!command.contains("127.0.0.1"), "the lab's published ports mean something else in production");
        const auto verifier = m_verifiers.value(QTest::currentDataTag());
        QVERIFY2(verifier || stubOnlyCommands.contains(command), qPrintable("nobody tries: " + command));
        if (verifier)
            return (this->*verifier)(command);
        const auto result = runInShell(command);
        QVERIFY2(result.code == 0, result.err.constData());
        for (const auto& call : result.stubCalls) {
            const auto program = call.section(' ', 0, 0);
            QVERIFY2(stubbedPrograms[program].match(call.section(' ', 1)).hasMatch(), qPrintable(call));
        }
        QVERIFY(!result.stubCalls.isEmpty());
    }
};

HALAB_REAL_TIME_TEST(ProductionTest, "production")

#include "production_test.moc"
