#pragma once

// A cluster of two of ours and two real Alertmanagers, as processes, for the tests that take members away and bring
// them back. They probe as usual; their other intervals are short.

#include "oracle/cluster_progress.h"
#include "oracle/processes.h"

#include <QDateTime>

#include <array>
#include <csignal>
#include <memory>

namespace halab::test {

struct Member {
    QString program;
    QStringList firstArguments;
    QString name; ///< of its data folder
    bool isOurs = false;
    int web = 0, gossip = 0;
    std::unique_ptr<Program> process;
    bool isPaused = false;

    bool answers() const { return process && !isPaused; }
};

class FourMembers {
public:
    /// False with a reason in `why` if it could not be set up.
    bool start()
    {
        m_hook = freePort();
        m_receiver = std::make_unique<Program>(
            ourProgram(), QStringList{"receiver", "--web.listen-address=" + local(m_hook)}, m_folder.path());
        if (!m_receiver->isReady(m_hook))
            return false;
        writeFile(m_folder.filePath("am.yml"),
            "route: {receiver: hook, group_by: [alertname], group_wait: 500ms, group_interval: 1h, repeat_interval: "
            "1h}\n"
            "receivers:\n- name: hook\n  webhook_configs: [{url: 'http://" +
                local(m_hook).toUtf8() + "/', send_resolved: false}]\n");
        for (int i = 0; i < 4; ++i) {
            auto& member = m_members[size_t(i)];
            member.isOurs = i % 2 == 0;
            member.program = member.isOurs ? ourProgram() : findInstalledProgram("prometheus-alertmanager");
            if (member.isOurs)
                member.firstArguments << "alertmanager";
            member.name = QString(member.isOurs ? "ours-%1" : "real-%1").arg(i / 2 + 1);
            member.web = freePort();
            member.gossip = freePort();
        }
        for (auto& member : m_members)
            launch(member);
        return eventually([&] { return allSeeEachOther() && allSettled(); });
    }

    void launch(Member& member)
    {
        auto arguments = member.firstArguments;
        arguments << "--config.file=am.yml"
                  << "--storage.path=" + member.name << "--web.listen-address=" + local(member.web)
                  << "--cluster.listen-address=" + local(member.gossip) << "--cluster.peer-timeout=2s"
                  << "--cluster.gossip-interval=100ms"
                  << "--cluster.pushpull-interval=10s"
                  << "--cluster.reconnect-interval=2s"
                  << "--log.level=debug";
        for (const auto& other : m_members)
            arguments << "--cluster.peer=" + local(other.gossip);
        member.process = std::make_unique<Program>(member.program, arguments, m_folder.path());
        member.isPaused = false;
    }
    void kill(Member& member)
    {
        member.process->kill();
        member.process.reset();
    }
    void pause(Member& member)
    {
        ::kill(static_cast<pid_t>(member.process->pid()), SIGSTOP);
        member.isPaused = true;
    }
    void resume(Member& member)
    {
        ::kill(static_cast<pid_t>(member.process->pid()), SIGCONT);
        member.isPaused = false;
    }
    ~FourMembers()
    {
        for (auto& member : m_members) {
            if (member.isPaused)
                resume(member); // a stopped process does not hear SIGTERM
        }
    }

    Member& operator[](const QString& name)
    {
        for (auto& member : m_members) {
            if (member.name == name)
                return member;
        }
        qFatal("no member %s", qPrintable(name));
    }
    /// Those that run; of them another than `not`.
    const Member& another(const Member& than) const
    {
        for (const auto& member : m_members) {
            if (&member != &than && member.answers())
                return member;
        }
        qFatal("nobody runs");
    }

    /// "name address, …", sorted: whom this one sees.
    static QStringList view(const Member& member)
    {
        QStringList out;
        const auto status = http(member.web, "GET", "/api/v2/status").json()["cluster"];
        const auto peers = status["peers"].toArray();
        for (const QJsonValue peer : peers)
            out << peer["name"].toString() + " " + peer["address"].toString();
        out.sort();
        return out;
    }
    /// All that run have the same view, which is: all that run.
    bool allSeeEachOther() const
    {
        QStringList first;
        qsizetype running = 0;
        for (const auto& member : m_members)
            running += member.answers();
        for (const auto& member : m_members) {
            if (!member.answers())
                continue;
            const auto seen = view(member);
            if (seen.size() != running || (!first.isEmpty() && seen != first))
                return false;
            first = seen;
        }
        return true;
    }
    QByteArray views() const
    {
        QByteArray out;
        for (const auto& member : m_members)
            out += member.name.toUtf8() + ": " +
                (member.answers() ? view(member).join(", ") : QString("not running")).toUtf8() + "\n";
        return out;
    }
    bool allSettled() const
    {
        return std::ranges::all_of(m_members, [](const Member& member) {
            return !member.answers() ||
                http(member.web, "GET", "/api/v2/status").json()["cluster"]["status"].toString() == "ready";
        });
    }

    static QByteArray createSilence(const Member& at, const QByteArray& alertname)
    {
        const auto now = QDateTime::currentDateTimeUtc();
        const auto answer = post(at.web, "/api/v2/silences",
            "{\"matchers\":[{\"name\":\"alertname\",\"value\":\"" + alertname +
                "\",\"isRegex\":false}],\"startsAt\":\"" + now.toString(Qt::ISODateWithMs).toUtf8() +
                "\",\"endsAt\":\"" + now.addSecs(3600).toString(Qt::ISODateWithMs).toUtf8() +
                "\",\"createdBy\":\"me\",\"comment\":\"c\"}");
        return answer.json()["silenceID"].toString().toUtf8();
    }
    bool allHaveSilence(const QByteArray& id) const
    {
        return std::ranges::all_of(m_members, [&](const Member& member) {
            return !member.answers() ||
                http(member.web, "GET", "/api/v2/silence/" + id).json()["status"]["state"].toString() == "active";
        });
    }

    /// The alert goes to everybody, as Prometheus does it.
    void alert(const QByteArray& alertname) const
    {
        for (const auto& member : m_members) {
            if (member.answers())
                post(member.web, "/api/v2/alerts", "[{\"labels\":{\"alertname\":\"" + alertname + "\"}}]");
        }
    }
    int notifications(const QByteArray& alertname) const
    {
        int count = 0;
        const auto all = http(m_hook, "GET", "/api/notifications").json().array();
        for (const auto& one : all)
            count += one.toObject()["alerts"][0]["labels"]["alertname"].toString() == QString::fromUtf8(alertname);
        return count;
    }
    /// Exactly one, also after the last one's turn has come. Each group is flushed once, so each reads its log once.
    QByteArray notifiedOnce(const QByteArray& alertname) const
    {
        QHash<int, int> queries;
        int begun = 0;
        for (const auto& member : m_members) {
            if (member.answers()) {
                queries[member.web] = nflogQueryCount(member.web);
                begun -= startedNotificationCount(member.web);
            }
        }
        alert(alertname);
        if (!eventually([&] { return notifications(alertname) >= 1; }))
            return "no notification about " + alertname;
        for (const int port : queries.keys()) {
            if (!eventually([&] { return nflogQueryCount(port) > queries[port]; }))
                return "no turn of " + local(port).toUtf8() + " for " + alertname;
        }
        for (const int port : queries.keys())
            begun += startedNotificationCount(port);
        const auto count = std::max(begun, notifications(alertname));
        return count == 1 ? QByteArray() : QByteArray::number(count) + " notifications about " + alertname;
    }

    static QByteArray nameOf(const Member& member)
    {
        return http(member.web, "GET", "/api/v2/status").json()["cluster"]["name"].toString().toUtf8();
    }
    /// Whether one of those that run has declared this member dead, because its time as a suspect ran out. How long that
    /// takes is tested on simulated time, in tests/servers/memberlist.
    bool wasDeclaredDead(const QByteArray& name) const
    {
        const QByteArray words = "Marking " + name + " as failed, suspect timeout reached";
        return std::ranges::any_of(
            m_members, [&](const Member& member) { return member.answers() && member.process->log().contains(words); });
    }

    const char* why()
    {
        m_why = views();
        return m_why.constData();
    }

private:
    QTemporaryDir m_folder;
    int m_hook = 0;
    std::unique_ptr<Program> m_receiver;
    std::array<Member, 4> m_members;
    QByteArray m_why;
};

} // namespace halab::test
