#pragma once

// Runs two real Alertmanagers that gossip through relays, to produce logs for `halab explain`. It never waits for a
// state: many pairs run concurrently, and the test polls their progress.

#include "oracle/cluster_signs.h"
#include "oracle/gossip_relay.h"

#include <QDateTime>
#include <QDir>

#include <array>
#include <csignal>
#include <cstddef>
#include <memory>
#include <utility>

namespace halab::test {

class ExplainedPair {
public:
    static constexpr int turn = 4;

    struct Member {
        int web = freePort(), gossip = freePort();
        std::unique_ptr<GossipRelay> relay = std::make_unique<GossipRelay>(gossip);
        QStringList probes = patientProbes(); ///< Applied at the next launch.
        std::unique_ptr<Program> process = {};
        QByteArray before = {}; ///< Output of this member's earlier processes.

        QByteArray log() const { return process ? before + process->log() : before; }
        /// Returns the number of log lines that contain all of `words`.
        qsizetype count(const QByteArrayList& words) const
        {
            const auto lines = log().split('\n');
            return std::count_if(lines.begin(), lines.end(), [&](const QByteArray& line) {
                return std::all_of(words.begin(), words.end(), [&](const auto& word) { return line.contains(word); });
            });
        }
        bool has(const char* words) const { return log().contains(words); }
        bool isRunning() const { return process && process->isRunning(); }
        void signal(int number) const
        {
            if (isRunning()) // PID 0 would signal the test's whole process group
                ::kill(static_cast<pid_t>(process->pid()), number);
        }
        /// Kills the process, and retains its log and storage directory.
        void end()
        {
            if (!process)
                return;
            process->kill();
            before += process->log();
            process.reset();
        }
    };

    /// If `secondConfiguration` is empty, both members use `configuration`.
    explicit ExplainedPair(const QByteArray& configuration, const QByteArray& other = {})
        : m_configurations{configuration, other.isEmpty() ? configuration : other}
    {
    }
    ~ExplainedPair() { end(); }
    ExplainedPair(const ExplainedPair&) = delete;
    ExplainedPair& operator=(const ExplainedPair&) = delete;

    Member& operator[](std::size_t i) { return m_members.at(i); }
    /// Returns the member that notifies without a peer wait. Peer names sort by start time, and this member starts
    /// first.
    Member& first() { return m_members[0]; }
    Member& second() { return m_members[1]; }

    void launch(std::size_t i, bool isAlone = false)
    {
        auto& member = m_members.at(i);
        const auto name = nameOf(i);
        writeFile(m_folder.filePath(name + ".yml"), m_configurations.at(i));
        member.process = std::make_unique<Program>(installed("prometheus-alertmanager"),
            QStringList{"--config.file=" + m_folder.filePath(name + ".yml"),
                "--storage.path=" + m_folder.filePath(name), "--web.listen-address=" + local(member.web),
                "--cluster.listen-address=" + (isAlone ? QString() : local(member.gossip)),
                "--cluster.advertise-address=" + local(member.relay->port()),
                "--cluster.peer=" + local(m_members.at(1 - i).relay->port()),
                QStringLiteral("--cluster.peer-timeout=%1s").arg(turn), "--cluster.gossip-interval=50ms",
                "--cluster.pushpull-interval=1h", "--log.level=debug"} +
                member.probes);
    }
    void wipe(std::size_t i) const { QDir(m_folder.filePath(nameOf(i))).removeRecursively(); }

    /// Returns true if both members are ready and see each other.
    bool isCluster() const
    {
        return std::all_of(m_members.begin(), m_members.end(), [](const Member& member) {
            const auto cluster = http(member.web, "GET", "/api/v2/status").json()["cluster"];
            return cluster["status"].toString() == "ready" && cluster["peers"].toArray().size() == 2;
        });
    }
    static bool isUp(const Member& member) { return http(member.web, "GET", "/-/ready").status == 200; }

    static void alert(const Member& member, const QByteArray& alerts) { post(member.web, "/api/v2/alerts", alerts); }
    void alertBoth(const QByteArray& alerts) const
    {
        for (const auto& member : m_members)
            if (member.process)
                alert(member, alerts);
    }

    /// Returns the number of lines in both logs that contain all of `words`.
    qsizetype count(const QByteArrayList& words) const { return m_members[0].count(words) + m_members[1].count(words); }

    void end()
    {
        for (auto& member : m_members)
            member.end(); // a graceful leave takes ten seconds if the peer is gone
    }

    /// Kills both members, runs `halab explain` on their logs and returns its "stories" array. This blocks the relays
    /// and receivers of all pairs.
    QJsonArray stories()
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
        m_page = run(ourProgram(), QStringList{"explain"} + logs).out;
        return QJsonDocument::fromJson(run(ourProgram(), QStringList{"explain", "--format=json"} + logs).out)["stories"]
            .toArray();
    }
    /// Returns the human-readable output of the last explainLogs(), for failure messages.
    QByteArray page() const { return m_page; }

private:
    static QString nameOf(std::size_t i) { return QStringLiteral("am-%1").arg(i + 1); }

    QTemporaryDir m_folder;
    std::array<QByteArray, 2> m_configurations;
    std::array<Member, 2> m_members;
    QByteArray m_page;
};

/// Returns one alert object for /api/v2/alerts. Each entry in `extraLabels` and `extraFields` must start with a comma.
inline QByteArray alertOf(const QByteArray& job, const QByteArray& labels = {}, const QByteArray& more = {})
{
    return R"({"labels":{"alertname":"Down","job":")" + job + "\"" + labels + "}" + more + "}";
}

inline QByteArray resolvedAlertOf(const QByteArray& job)
{
    const auto now = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toUtf8();
    return alertOf(job, {}, ",\"endsAt\":\"" + now + "\"");
}

/// Silences all alerts of `job` for ten minutes.
inline void silence(const ExplainedPair::Member& member, const QByteArray& job)
{
    const auto now = QDateTime::currentDateTimeUtc();
    post(member.web, "/api/v2/silences",
        R"({"matchers":[{"name":"job","isRegex":false,"value":")" + job +
            R"("}],"createdBy":"me","comment":"c","startsAt":")" + now.toString(Qt::ISODateWithMs).toUtf8() +
            R"(","endsAt":")" + now.addSecs(600).toString(Qt::ISODateWithMs).toUtf8() + "\"}");
}

} // namespace halab::test
