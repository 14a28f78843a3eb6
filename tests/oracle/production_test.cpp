// Runs the shell commands that labs show under "In production" against the real programs. Each must do what its step
// says, with no other effects. The commands are read from the labs, so a new one fails until it has a verifier here.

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

constexpr char goodAlertmanager[] = "route: {receiver: hook, group_by: [alertname]}\n"
                                    "receivers:\n"
                                    "- name: hook\n"
                                    "  webhook_configs: [{url: 'http://127.0.0.1:1/'}]\n";
constexpr char goodRules[] = "groups: [{name: apps, rules: [{alert: AppDown, expr: up == 0}]}]\n";
constexpr char brokenRules[] = "groups: [\n";

/// Programs that are unavailable in a test, with a pattern of their valid arguments. Their stubs only record each call.
const QMap<QString, QRegularExpression> standIns{
    {"systemctl",
        QRegularExpression("^(start|stop|restart|reload|edit|disable --now|kill -s (KILL|STOP|CONT)) "
                           "(app|prometheus|prometheus-alertmanager)$")},
    {"docker", QRegularExpression("^(start|stop) \\S+$")},
    {"scp", QRegularExpression("^rules.yml prometheus-2:/\\S+/$")},
    {"ssh", QRegularExpression("^prometheus-2 systemctl reload prometheus$")},
    {"sleep", QRegularExpression("^\\d+$")},
};

/// Commands that call only stubbed programs, with the reason why they cannot really be run.
const QMap<QString, QString> notHere{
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
    {"systemctl stop prometheus-alertmanager; sleep 300; systemctl start prometheus-alertmanager",
        "takes five minutes of a service's time"},
    {"docker stop prometheus-2", "containers"},
    {"docker start {{stopped}}", "containers"},
    {"scp rules.yml prometheus-2:/etc/prometheus/ && ssh prometheus-2 systemctl reload prometheus", "another machine"},
};

} // namespace

class ProductionTest : public QObject {
    Q_OBJECT

    // Runs a step's production command and verifies its effect.
    using Trial = void (ProductionTest::*)(const QString& command);

    /// Keyed by "lab-id/step-id".
    const QMap<QString, Trial> m_trials{
        {"silence-sync/create", &ProductionTest::addsASilence},
        {"silence-sync/look", &ProductionTest::listsSilences},
        {"silence-sync/expire", &ProductionTest::expiresOneSilence},
        {"silence-sync/verify", &ProductionTest::comparesSilences},
        {"silence-in-a-split/silence", &ProductionTest::showsTheCluster},
        {"silence-in-a-split/cut", &ProductionTest::addsASilence},
        {"silence-in-a-split/expire", &ProductionTest::expiresOneSilence},
        {"lost-silences/silence", &ProductionTest::addsASilence},
        {"lost-silences/wipe", &ProductionTest::putsADiskAside},
        {"lost-silences/save", &ProductionTest::savesSilences},
        {"lost-silences/restore", &ProductionTest::bringsSilencesBack},
        {"moving-house/silence", &ProductionTest::addsASilence},
        {"moving-house/in", &ProductionTest::joinsTheCluster},
        {"moving-house/servers", &ProductionTest::checksBeforeAReload},
        {"moving-house/address", &ProductionTest::checksBeforeAReload},
        {"name-each-other/repair", &ProductionTest::joinsTheCluster},
        {"four-mistakes/files", &ProductionTest::checksBeforeAReload},
        {"one-label-too-many/compare", &ProductionTest::showsLabels},
        {"one-label-too-many/repair", &ProductionTest::checksBeforeAReload},
        {"one-store-for-two/series", &ProductionTest::asksOneServer},
        {"one-store-for-two/quarrel", &ProductionTest::countsRefusedSamples},
        {"one-store-for-two/label", &ProductionTest::checksBeforeAReload},
        {"tell-every-one/repair", &ProductionTest::checksBeforeAReload},
        {"watch-the-watchers/write", &ProductionTest::checksBeforeAReload},
        {"watch-the-watchers/cut", &ProductionTest::cutsGossip},
        {"watch-the-watchers/differ", &ProductionTest::reloads},
        {"split-brain/cut", &ProductionTest::cutsGossip},
        {"split-brain/heal", &ProductionTest::healsGossip},
        {"half-a-reload/half", &ProductionTest::reloads},
        {"half-a-reload/repair", &ProductionTest::reloads},
        {"half-a-reload/broken", &ProductionTest::refusesABrokenFile},
        {"lose-one-prometheus/one", &ProductionTest::countsNotifications},
        {"two-histories/ask", &ProductionTest::asksOneServer},
        {"two-opinions/ask", &ProductionTest::asksBothServers},
        {"rolling-upgrade/upgrade-2", &ProductionTest::restartsOnlyAPair},
        {"ghost/play", &ProductionTest::postsAShortAlert},
        {"build-a-pair/build", &ProductionTest::readsAFolder},
    };

    QTemporaryDir m_folder;
    std::array<int, 3> m_alertmanagers{}, m_gossip{}, m_prometheus{};
    std::vector<std::unique_ptr<Program>> m_programs;

    QString path(const QString& name) const { return m_folder.filePath(name); }
    void write(const QString& name, const QByteArray& text) const { writeFile(path("etc/" + name), text); }

    /// Replaces the default ports and directories in `command` with those of this test's processes.
    QString here(QString command) const
    {
        for (std::size_t i = 0; i < 3; ++i) {
            command.replace(
                QStringLiteral("127.0.0.1:%1").arg(9093 + i), "127.0.0.1:\t" + QString::number(m_alertmanagers[i]));
            command.replace(
                QStringLiteral("127.0.0.1:%1").arg(9090 + i), "127.0.0.1:\t" + QString::number(m_prometheus[i]));
        }
        command.replace("alertmanager-1:9094", local(m_gossip[0])).replace("alertmanager-3:9094", local(m_gossip[1]));
        command.replace("/etc/prometheus", path("etc")).replace("/var/lib/prometheus", path("lib"));
        return command.remove('\t'); // the tab prevented a port from being replaced twice
    }

    struct Typed : Ran {
        QStringList calls; ///< The command lines with which stubbed programs were called.
    };
    Typed type(const QString& command) const
    {
        QFile::remove(path("calls"));
        QProcess shell;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert("PATH", path("bin") + ":" + environment.value("PATH"));
        shell.setProcessEnvironment(environment);
        shell.setWorkingDirectory(path("etc"));
        shell.start("bash", {"-c", here(command)});
        if (!shell.waitForFinished(hangLimit)) {
            shell.kill();
            shell.waitForFinished(1000);
            return {};
        }
        Typed out;
        out.code = shell.exitCode();
        out.out = shell.readAllStandardOutput();
        out.err = shell.readAllStandardError();
        if (QFile calls(path("calls")); calls.open(QIODevice::ReadOnly))
            out.calls = QString::fromUtf8(calls.readAll()).split('\n', Qt::SkipEmptyParts);
        return out;
    }

    QJsonArray of(std::size_t alertmanager, const char* what) const
    {
        return http(m_alertmanagers[alertmanager], "GET", QByteArray("/api/v2/") + what).json().array();
    }
    /// Returns "active" or "expired", or an empty string if that Alertmanager does not know the silence.
    QString stateOf(const QString& silence, std::size_t alertmanager) const
    {
        for (const auto& one : of(alertmanager, "silences")) {
            if (one.toObject()["id"] == silence)
                return one.toObject()["status"].toObject()["state"].toString();
        }
        return {};
    }
    /// Creates a silence on the first Alertmanager and returns its ID.
    QString silenceFor(const QString& matchers) const
    {
        return type("amtool --alertmanager.url=http://127.0.0.1:9093 silence add " + matchers + " --comment=x")
            .out.trimmed();
    }
    bool hasMembers(int port, int count) const
    {
        const auto line = "\nalertmanager_cluster_members " + QByteArray::number(count) + "\n";
        return eventually([&] { return http(port, "GET", "/metrics").body.contains(line); });
    }

    void addsASilence(const QString& command)
    {
        const auto added = type(command);
        QVERIFY2(added.code == 0, added.err.constData());
        const auto id = QString(added.out.trimmed());
        QVERIFY(eventually([&] { return stateOf(id, 0) == "active" && stateOf(id, 1) == "active"; }));
    }

    void listsSilences(const QString& command)
    {
        const auto id = silenceFor("alertname=Listed");
        QVERIFY(type(command).out.contains(id.toUtf8()));
    }

    void expiresOneSilence(const QString& command)
    {
        const auto name = QRegularExpression("alertname=(\\w+)").match(command).captured(1);
        const auto meant = silenceFor("alertname=" + name), other = silenceFor("alertname=Other");
        const auto expired = type(command);
        QVERIFY2(expired.code == 0, expired.err.constData());
        QVERIFY(eventually([&] { return stateOf(meant, 1) == "expired"; }));
        QCOMPARE(stateOf(other, 0), QString("active"));
    }

    void comparesSilences(const QString& command)
    {
        silenceFor("alertname=Compared");
        QVERIFY(eventually([&] { return type(command).code == 0; }));
        // the standalone Alertmanager lacks the silence
        QCOMPARE(type(QString(command).replace(":9094", ":9095")).code, 1);
    }

    void savesSilences(const QString& command)
    {
        const auto id = silenceFor("alertname=Saved");
        QCOMPARE(type(command).code, 0);
        QFile saved(path("etc/silences.json"));
        QVERIFY(saved.open(QIODevice::ReadOnly));
        QVERIFY(saved.readAll().contains(id.toUtf8()));
    }

    /// Imports into the standalone Alertmanager, which has no silences.
    void bringsSilencesBack(const QString& command)
    {
        silenceFor("alertname=Saved");
        QCOMPARE(type("amtool --alertmanager.url=http://127.0.0.1:9093 silence query -o json > silences.json").code, 0);
        const auto imported = type(QString(command).replace(":9093", ":9095"));
        QVERIFY2(imported.code == 0, imported.err.constData());
        QCOMPARE(of(2, "silences").size(), QJsonDocument::fromJson(type("cat silences.json").out).array().size());
    }

    void putsADiskAside(const QString& command)
    {
        QDir().mkpath(path("lib/alertmanager"));
        writeFile(path("lib/alertmanager/silences"), "all");
        const auto moved = type(command);
        QVERIFY2(moved.code == 0, moved.err.constData());
        QVERIFY(!QFileInfo::exists(path("lib/alertmanager")));
        QVERIFY(QFileInfo::exists(path("lib/alertmanager.lost/silences")));
    }

    void showsTheCluster(const QString& command)
    {
        const auto shown = type(command).out;
        QVERIFY2(shown.contains(local(m_gossip[0]).toUtf8()) && shown.contains(local(m_gossip[1]).toUtf8()),
            shown.constData());
    }

    void joinsTheCluster(const QString& command)
    {
        const int port = freePort();
        const auto flags =
            QStringLiteral(" --config.file=%1 --storage.path=%2 --web.listen-address=%3 --cluster.listen-address=%4")
                .arg(path("etc/alertmanager.yml"), path(QString::number(port)), local(port), local(freePort()));
        Program third("bash", {"-c", "exec " + path("bin/") + here(command) + flags});
        QVERIFY2(third.isReady(port), third.why());
        QVERIFY2(hasMembers(port, 3), third.why());
        QVERIFY(third.stop());
        QVERIFY(hasMembers(m_alertmanagers[1], 2));
    }

    void checksBeforeAReload(const QString& command)
    {
        const auto checked = type(command);
        QVERIFY2(checked.calls.contains("systemctl reload prometheus"), checked.err.constData());
        write("rules.yml", brokenRules);
        const auto refused = type(command);
        write("rules.yml", goodRules);
        QVERIFY(refused.code != 0);
        QCOMPARE(refused.calls, QStringList());
    }

    void reloads(const QString& command)
    {
        const std::size_t which = command.contains(":9093") ? 0 : 1;
        const auto loaded = [&] {
            return http(m_alertmanagers[which], "GET", "/api/v2/status")
                .json()["config"]
                .toObject()["original"]
                .toString();
        };
        write("alertmanager.yml", QByteArray(goodAlertmanager) + "- name: another\n");
        const auto good = type(command);
        QVERIFY2(good.code == 0, good.err.constData());
        QVERIFY(loaded().contains("another"));
        write("alertmanager.yml", "route: {receiver: nobody}\n");
        QVERIFY(type(command).code != 0);
        QVERIFY(loaded().contains("another"));
        write("alertmanager.yml", goodAlertmanager);
        QCOMPARE(type(command).code, 0);
    }

    void refusesABrokenFile(const QString& command)
    {
        QCOMPARE(type(command).code, 0);
        write("alertmanager.yml", "route: {receiver: nobody}\n");
        const auto refused = type(command);
        write("alertmanager.yml", goodAlertmanager);
        QVERIFY(refused.code != 0);
        QVERIFY2((refused.out + refused.err).contains("nobody"), refused.err.constData());
    }

    void countsNotifications(const QString& command)
    {
        const auto counted = type(command);
        QVERIFY2(counted.code == 0, counted.err.constData());
        for (const auto port : {m_alertmanagers[0], m_alertmanagers[1]}) {
            const QRegularExpression one(local(port) + "\nalertmanager_notifications_total\\{.*webhook.*\\} \\d");
            QVERIFY2(one.match(counted.out).hasMatch(), counted.out.constData());
        }
    }

    void showsLabels(const QString& command)
    {
        for (const char* replica : {"a", "b"})
            type(QStringLiteral("amtool --alertmanager.url=http://127.0.0.1:9093 alert add Down replica=") + replica);
        const auto shown = type(command).out;
        QVERIFY2(shown.contains("replica=\"a\"") && shown.contains("replica=\"b\""), shown.constData());
    }

    void postsAShortAlert(const QString& command)
    {
        const auto posted = type(command);
        QVERIFY2(posted.code == 0, posted.err.constData());
        const auto hasGhost = [this](std::size_t at) {
            const auto alerts = of(at, "alerts");
            return std::any_of(alerts.begin(), alerts.end(),
                [](const auto& one) { return one.toObject()["labels"].toObject()["alertname"] == "Ghost"; });
        };
        QVERIFY(hasGhost(0) && hasGhost(1) && hasGhost(2));
        QVERIFY(eventually([&] { return !hasGhost(0) && !hasGhost(1) && !hasGhost(2); }));
    }

    void restartsOnlyAPair(const QString& command)
    {
        QVERIFY(hasMembers(m_alertmanagers[1], 2));
        Typed ready;
        QVERIFY2(eventually([&] { return (ready = type(command)).code == 0; }), ready.err.constData());
        QCOMPARE(ready.calls, QStringList("systemctl restart prometheus-alertmanager"));
        // that Alertmanager has no peer
        QCOMPARE(type(QString(command).replace(":9094", ":9095")).calls, QStringList());
    }

    void asksOneServer(const QString& command)
    {
        Typed asked;
        QVERIFY2(eventually([&] { return (asked = type(command)).out.contains("=> 1 @"); }), asked.err.constData());
    }

    void asksBothServers(const QString& command)
    {
        Typed asked;
        const auto answers = [&] { return (asked = type(command)).out.count(",\"1\"]}]}}"); };
        QVERIFY2(eventually([&] { return answers() == 2; }), (asked.out + asked.err).constData());
    }

    /// Both servers send the same series, so the store rejects some samples.
    void countsRefusedSamples(const QString& command)
    {
        static const QRegularExpression some("samples_failed_total\\{.*\\} [1-9]");
        Typed asked;
        QVERIFY2(eventually([&] { return some.match((asked = type(command)).out).hasMatch(); }), asked.out.constData());
    }

    void readsAFolder(const QString& command)
    {
        const auto read = type(command);
        QVERIFY2(read.code == 0, read.err.constData());
        QVERIFY2(read.out.contains("rules.yml"), read.out.constData()); // reported because its rule has no `for`
    }

    /// Runs `script` as root of a new user and network namespace. The exit code is 77 if nft does not work there.
    Typed typeApart(const QByteArray& script) const
    {
        writeFile(path("apart.sh"), "ip link set lo up && nft list ruleset || exit 77\n" + script);
        return type("unshare --map-root-user --net bash " + path("apart.sh"));
    }

    void healsGossip(const QString& command)
    {
        const auto healed = typeApart("nft add table inet cut\n" + command.toUtf8() + "\nnft list tables\n");
        if (healed.code == 77 || healed.code == 1)
            QSKIP("needs nft and user namespaces");
        QCOMPARE(healed.out + healed.err, QByteArray());
    }

    void cutsGossip(const QString& command)
    {
        const auto cut = typeApart(command.toUtf8() +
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
            if (installed(name).isEmpty())
                QSKIP(qPrintable(QString(name) + " is not installed"));
        }
        QDir().mkpath(path("bin"));
        QDir().mkpath(path("etc"));
        for (const auto* name : {"promtool", "prometheus-alertmanager", "amtool"})
            QFile::link(installed(name), path("bin/") + name);
        QFile::link(ourProgram(), path("bin/halab"));
        for (const auto& name : standIns.keys()) {
            writeFile(path("bin/" + name),
                "#!/bin/sh\necho \"" + name.toUtf8() + " $*\" >> " + path("calls").toUtf8() + "\n");
            QFile::setPermissions(path("bin/" + name), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        }
        for (auto* ports : {&m_alertmanagers, &m_gossip, &m_prometheus})
            std::ranges::generate(*ports, freePort);
        write("alertmanager.yml", goodAlertmanager);
        write("rules.yml", goodRules);
        const auto app = local(m_alertmanagers[0]).toUtf8(), store = local(m_prometheus[2]).toUtf8();
        write("prometheus.yml",
            "global: {scrape_interval: 1s}\nrule_files: [rules.yml]\n"
            "scrape_configs: [{job_name: app, static_configs: [{targets: ['" +
                app +
                "']}]}]\n"
                "remote_write: [{url: 'http://" +
                store + "/api/v1/write'}]\n");
        writeFile(path("store.yml"), "global: {}\n");
        for (std::size_t i = 0; i < 3; ++i) {
            // The third Alertmanager is standalone, and the third Prometheus is the remote-write store of the other
            // two.
            QStringList flags{"--config.file=" + path("etc/alertmanager.yml"),
                "--storage.path=" + path("am" + QString::number(i)),
                "--web.listen-address=" + local(m_alertmanagers[i]), "--cluster.listen-address=" + local(m_gossip[i]),
                "--cluster.gossip-interval=50ms", "--cluster.settle-timeout=2s"};
            if (i == 1)
                flags << "--cluster.peer=" + local(m_gossip[0]);
            m_programs.push_back(std::make_unique<Program>(installed("prometheus-alertmanager"), flags));
            QVERIFY2(m_programs.back()->isReady(m_alertmanagers[i]), m_programs.back()->why());
        }
        for (std::size_t i = 0; i < 3; ++i) {
            m_programs.push_back(std::make_unique<Program>(installed("prometheus"),
                QStringList{"--config.file=" + path(i == 2 ? "store.yml" : "etc/prometheus.yml"),
                    "--storage.tsdb.path=" + path("tsdb" + QString::number(i)),
                    "--web.listen-address=" + local(m_prometheus[i]), "--web.enable-remote-write-receiver"}));
            QVERIFY2(m_programs.back()->isReady(m_prometheus[i]), m_programs.back()->why());
        }
        QVERIFY(hasMembers(m_alertmanagers[1], 2));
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
                for (const auto& one : exercise->variables)
                    command.replace(QString::fromStdString("{{" + one.name + "}}"),
                        QString::fromStdString(exercise->variable(one.name, exercise->seed)));
                QTest::newRow((lab.id + "/" + step.id).c_str()) << command;
            }
        }
    }

    void eachCommandDoesWhatItsStepSays()
    {
        QFETCH(QString, command);
        const auto trial = m_trials.value(QTest::currentDataTag());
        QVERIFY2(trial || notHere.contains(command), qPrintable("nobody tries: " + command));
        if (trial)
            return (this->*trial)(command);
        const auto typed = type(command);
        QVERIFY2(typed.code == 0, typed.err.constData());
        for (const auto& call : typed.calls) {
            const auto program = call.section(' ', 0, 0);
            QVERIFY2(standIns[program].match(call.section(' ', 1)).hasMatch(), qPrintable(call));
        }
        QVERIFY(!typed.calls.isEmpty());
    }
};

HALAB_REAL_TIME_TEST(ProductionTest, "production")

#include "production_test.moc"
