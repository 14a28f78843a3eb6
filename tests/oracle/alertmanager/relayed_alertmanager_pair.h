#pragma once

// Runs two real Alertmanagers that gossip through relays, to produce logs for `halab explain`. Many pairs run
// concurrently, so no method waits for an Alertmanager to become ready. The test polls their progress instead.

#include "oracle/alertmanager/gossip_relay.h"
#include "oracle/cluster_progress.h"

#include <QDateTime>
#include <QDir>

#include <array>
#include <csignal>
#include <cstddef>
#include <memory>
#include <utility>

namespace halab::test {

class RelayedAlertmanagerPair {
public:
    static constexpr int peerTimeoutSeconds = 4;

    struct Member {
        int webPort = freePort(), gossipPort = freePort();
        std::unique_ptr<GossipRelay> relay = std::make_unique<GossipRelay>(gossipPort);
        /// The gossip probe flags that this Alertmanager gets at its next launch.
        QStringList probeFlags = lenientProbeFlags();
        std::unique_ptr<Program> process = {};
        QByteArray previousLogs = {}; ///< The log output of this Alertmanager's earlier processes, which have ended.

        QByteArray log() const { return process ? previousLogs + process->log() : previousLogs; }
        /// Returns the number of log lines that contain all of `words`.
        qsizetype count(const QByteArrayList& words) const
        {
            const auto lines = log().split('\n');
            return std::ranges::count_if(lines, [&](const QByteArray& line) {
                return std::ranges::all_of(words, [&](const auto& word) { return line.contains(word); });
            });
        }
        bool logContains(const char* text) const { return log().contains(text); }
        bool isRunning() const { return process && process->isRunning(); }
        void sendSignal(int signalNumber) const
        {
            if (isRunning()) // PID 0 would signal the test's whole process group
                ::kill(static_cast<pid_t>(process->pid()), signalNumber);
        }
        /// Kills the process, and retains its log and storage directory.
        void end()
        {
            if (!process)
                return;
            process->kill();
            previousLogs += process->log();
            process.reset();
        }
    };

    /// Sets the configurations of the two Alertmanagers. If `secondConfiguration` is empty, both use `configuration`.
    explicit RelayedAlertmanagerPair(const QByteArray& configuration, const QByteArray& secondConfiguration = {})
        : m_configurations{configuration, secondConfiguration.isEmpty() ? configuration : secondConfiguration}
    {
    }
    ~RelayedAlertmanagerPair() { end(); }
    RelayedAlertmanagerPair(const RelayedAlertmanagerPair&) = delete;
    RelayedAlertmanagerPair& operator=(const RelayedAlertmanagerPair&) = delete;

    Member& operator[](std::size_t i) { return m_members.at(i); }
    /// Returns the member that notifies without a peer wait. Peer names sort by start time, and this member starts
    /// first.
    Member& first() { return m_members[0]; }
    Member& second() { return m_members[1]; }

    void launch(std::size_t i, bool isStandalone = false)
    {
        auto& member = m_members.at(i);
        const auto name = nameOf(i);
        writeFile(m_folder.filePath(name + ".yml"), m_configurations.at(i));
        member.process = std::make_unique<Program>(findInstalledProgram("prometheus-alertmanager"),
            QStringList{"--config.file=" + m_folder.filePath(name + ".yml"),
                "--storage.path=" + m_folder.filePath(name), "--web.listen-address=" + local(member.webPort),
                "--cluster.listen-address=" + (isStandalone ? QString() : local(member.gossipPort)),
                "--cluster.advertise-address=" + local(member.relay->port()),
                "--cluster.peer=" + local(m_members.at(1 - i).relay->port()),
                QStringLiteral("--cluster.peer-timeout=%1s").arg(peerTimeoutSeconds), "--cluster.gossip-interval=50ms",
                "--cluster.pushpull-interval=1h", "--log.level=debug"} +
                member.probeFlags);
    }
    void wipeStorage(std::size_t i) const { QDir(m_folder.filePath(nameOf(i))).removeRecursively(); }

    /// Returns true if both members are ready and see each other.
    bool hasFormedCluster() const
    {
        return std::ranges::all_of(m_members, [](const Member& member) {
            const auto cluster = http(member.webPort, "GET", "/api/v2/status").json()["cluster"];
            return cluster["status"].toString() == "ready" && cluster["peers"].toArray().size() == 2;
        });
    }
    static bool isUp(const Member& member) { return http(member.webPort, "GET", "/-/ready").status == 200; }

    static void postAlerts(const Member& member, const QByteArray& alerts)
    {
        post(member.webPort, "/api/v2/alerts", alerts);
    }
    void postAlertsToBoth(const QByteArray& alerts) const
    {
        for (const auto& member : m_members)
            if (member.process)
                postAlerts(member, alerts);
    }

    /// Returns the total number of lines in the two logs that contain all of `words`.
    qsizetype count(const QByteArrayList& words) const { return m_members[0].count(words) + m_members[1].count(words); }

    void end()
    {
        for (auto& member : m_members)
            member.end(); // kill it, because a graceful leave takes ten seconds if the peer is gone
    }

    /// Kills both members, runs `halab explain` on their logs and returns its "stories" array. The call blocks the
    /// event loop, which stalls the relays and receivers of all other pairs.
    QJsonArray explainLogs()
    {
        QStringList logs;
        for (std::size_t i = 0; i < m_members.size(); ++i) {
            m_members.at(i).end();
            const auto text = m_members.at(i).log();
            if (text.isEmpty())
                continue;
            logs << m_folder.filePath(nameOf(i) + ".log");
            writeFile(logs.back(), text);
        }
        m_textReport = run(ourProgram(), QStringList{"explain"} + logs).out;
        return QJsonDocument::fromJson(run(ourProgram(), QStringList{"explain", "--format=json"} + logs).out)["stories"]
            .toArray();
    }
    /// Returns the human-readable output of the last explainLogs(), for failure messages.
    QByteArray textReport() const { return m_textReport; }

private:
    static QString nameOf(std::size_t i) { return QStringLiteral("am-%1").arg(i + 1); }

    QTemporaryDir m_folder;
    std::array<QByteArray, 2> m_configurations;
    std::array<Member, 2> m_members;
    QByteArray m_textReport;
};

/// Returns one alert object for /api/v2/alerts. Each entry in `extraLabels` and `extraFields` must start with a comma.
inline QByteArray jobAlertJson(
    const QByteArray& job, const QByteArray& extraLabels = {}, const QByteArray& extraFields = {})
{
    return R"({"labels":{"alertname":"Down","job":")" + job + "\"" + extraLabels + "}" + extraFields + "}";
}

inline QByteArray resolvedJobAlertJson(const QByteArray& job)
{
    const auto now = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toUtf8();
    return jobAlertJson(job, {}, ",\"endsAt\":\"" + now + "\"");
}

/// Silences all alerts of `job` for ten minutes.
inline void silenceJob(const RelayedAlertmanagerPair::Member& member, const QByteArray& job)
{
    const auto now = QDateTime::currentDateTimeUtc();
    post(member.webPort, "/api/v2/silences",
        R"({"matchers":[{"name":"job","isRegex":false,"value":")" + job +
            R"("}],"createdBy":"me","comment":"c","startsAt":")" + now.toString(Qt::ISODateWithMs).toUtf8() +
            R"(","endsAt":")" + now.addSecs(600).toString(Qt::ISODateWithMs).toUtf8() + "\"}");
}

} // namespace halab::test
