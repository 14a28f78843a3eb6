// Tests the shell commands that labs show under "In production". Each runs against the real programs, and a verifier
// checks its effect. The verifiers for clients and the firewall are here, those for systemd services are in
// production_services.h, and kubectl has production_kubernetes_test.cpp. The commands are read from the labs, so a new
// one fails until it has a verifier or a reason in stubOnlyProductionSteps.

#include "oracle/labs/production_commands.h"
#include "oracle/labs/production_services.h"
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

/// Programs that a test cannot really run, each with a regular expression for its valid arguments. They are replaced by
/// stubs that only record each call.
const QMap<QString, QRegularExpression> stubbedPrograms{
    {"docker", QRegularExpression("^(start|stop) \\S+$")},
    {"kubectl", QRegularExpression("^port-forward alertmanager-1 19093:9093$")},
    {"thanos", QRegularExpression("^query( --query.replica-label=\\w+)+$")},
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
        {"lost-silences/save", &ProductionTest::verifyExportsSilences},
        {"lost-silences/restore", &ProductionTest::verifyImportsSilences},
        {"moving-house/silence", &ProductionTest::verifyAddsSilence},
        {"one-label-too-many/compare", &ProductionTest::verifyPrintsAlertLabels},
        {"one-store-for-two/series", &ProductionTest::verifyQueriesOneServer},
        {"one-store-for-two/quarrel", &ProductionTest::verifyCountsRejectedSamples},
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
        {"elected-replica/blind", &ProductionTest::verifyQueriesOneServer},
        {"store-away/signal", &ProductionTest::verifyPrintsRemoteWriteLag},
        {"tcp-is-not-enough/proof", &ProductionTest::verifyCountsUdpPings},
        {"ghost/play", &ProductionTest::verifyPostsShortLivedAlert},
        {"build-a-pair/build", &ProductionTest::verifyChecksConfigFolder},
    };

    QTemporaryDir m_folder;
    std::array<int, 3> m_alertmanagerPorts{}, m_gossipPorts{}, m_prometheusPorts{};
    std::vector<std::unique_ptr<Program>> m_programs;
    /// The service commands that have passed, with their verifiers. Many steps have the same command.
    QList<std::pair<ServiceVerifier::Function, QString>> m_verifiedServiceCommands;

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
        command.replace("/etc/prometheus", path("etc"));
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

    void verifyListsClusterMembers(const QString& command)
    {
        const auto output = runInShell(command).out;
        QVERIFY2(output.contains(local(m_gossipPorts[0]).toUtf8()) && output.contains(local(m_gossipPorts[1]).toUtf8()),
            output.constData());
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
            return std::ranges::any_of(alerts,
                [](const auto& alert) { return alert.toObject()["labels"].toObject()["alertname"] == "Ghost"; });
        };
        QVERIFY(hasGhost(0) && hasGhost(1) && hasGhost(2));
        QVERIFY(eventually([&] { return !hasGhost(0) && !hasGhost(1) && !hasGhost(2); }));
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

    /// Checks the arguments of the stubbed programs that a command has called.
    static void verifyStubCalls(const ShellResult& result)
    {
        QVERIFY(!result.stubCalls.isEmpty());
        for (const auto& call : result.stubCalls) {
            const auto program = call.section(' ', 0, 0);
            QVERIFY2(stubbedPrograms[program].match(call.section(' ', 1)).hasMatch(), qPrintable(call));
        }
    }

    /// The NetworkPolicy admits only Prometheus to the web port, so the command must go through a forwarded port.
    void verifyCountsUdpPings(const QString& command)
    {
        // Waiting for the stub instead of killing it ensures that it has recorded its arguments.
        const auto forwarded =
            "kill() { wait; }; " + QString(command).replace("localhost:19093", "alertmanager-1:9093");
        ShellResult result;
        QVERIFY(eventually([&] { return (result = runInShell(forwarded)).out.contains("_count{peer="); }));
        verifyStubCalls(result);
    }

    void verifyChecksConfigFolder(const QString& command)
    {
        const auto result = runInShell(command);
        QVERIFY2(result.code == 0, result.err.constData());
        QVERIFY2(result.out.contains("rules.yml"), result.out.constData()); // reported because its rule has no `for`
    }

    /// Verifies what split_cluster.sh reports for the firewall commands.
    void verifySplit(const QStringList& commands, const QByteArray& expected)
    {
        const QStringList unshare{"unshare", "--map-root-user", "--net"};
        if (run("env", unshare + QStringList{"true"}).code != 0)
            QSKIP("needs nft and user namespaces");
        const QStringList environment{"--chdir=" + path("etc"), "PATH=" + path("bin:") + qEnvironmentVariable("PATH")};
        const auto script = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/oracle/labs/split_cluster.sh";
        const auto result = run("env", environment + unshare + QStringList{script} + commands);
        if (result.code == 77)
            QSKIP("needs nft and veth devices");
        QVERIFY2(result.out == expected, (result.out + result.err).constData());
    }

    /// Both Alertmanagers must notice the split, and no silence may cross it. If the firewall drops outgoing UDP,
    /// sending fails, and Alertmanager 0.25 never suspects its peer. So the labs drop incoming packets on both hosts.
    void verifyBlocksGossip(const QString& command) { verifySplit({command}, "members 1\n"); }

    void verifyUnblocksGossip(const QString& command)
    {
        verifySplit({loadProductionCommands().value("split-brain/cut"), command},
            "members 1\nmembers 2\nsilence left\nsilence arrived\n");
    }

    void verifyServiceCommand(ServiceVerifier::Function verifier, const QString& command)
    {
        if (DebianHost::findUnitFile("prometheus").isEmpty() ||
            DebianHost::findUnitFile("prometheus-alertmanager").isEmpty())
            QSKIP("the real programs are not Debian's, so they have no unit files");
        if (m_verifiedServiceCommands.contains(std::pair(verifier, command)))
            return;
        ServiceVerifier services;
        (services.*verifier)(command);
        if (!QTest::currentTestFailed())
            m_verifiedServiceCommands.append({verifier, command});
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
        const auto commands = loadProductionCommands();
        for (const auto& step : commands.keys()) {
            // The runs with later Alertmanagers use the same Prometheus, so they need not test its service again.
            const bool isRepeated = comparedAlertmanager() != "0.25" && ServiceVerifier::find(step) &&
                !commands[step].contains("alertmanager");
            if (!isRepeated && !runsOnControlPlane(step, commands[step]))
                QTest::newRow(qPrintable(step)) << commands[step];
        }
    }

    void eachCommandDoesWhatItsStepSays()
    {
        QFETCH(QString, command);
        const QString step = QTest::currentDataTag();
        QVERIFY2(!command.contains("127.0.0.1"), "the lab's published ports mean something else in production");
        if (const auto verifier = ServiceVerifier::find(step))
            return verifyServiceCommand(verifier, command);
        QVERIFY2(!command.contains("systemctl"), qPrintable("no verifier in ServiceVerifier for: " + command));
        if (const auto verifier = m_verifiers.value(step))
            return (this->*verifier)(command);
        QVERIFY2(stubOnlyProductionSteps.contains(step), qPrintable("no verifier for: " + command));
        const auto result = runInShell(command);
        QVERIFY2(result.code == 0, result.err.constData());
        verifyStubCalls(result);
    }
};

HALAB_REAL_TIME_TEST(ProductionTest, "production")

#include "production_test.moc"
