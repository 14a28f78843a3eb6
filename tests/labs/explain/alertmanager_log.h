#pragma once

// Test helpers that generate small Alertmanager logs, in the debug-level format of version 0.25.

#include "host/world.h"

#include <cstdio>
#include <map>
#include <string>

namespace halab::test {

/// Builds a log line by line. All times are in seconds after 2026-12-18 10:00 UTC.
class AlertmanagerLogBuilder {
public:
    /// Appends a line with a timestamp and the given logfmt fields.
    AlertmanagerLogBuilder& line(double at, const std::string& fields)
    {
        char timestamp[64];
        const int minutes = static_cast<int>(at) / 60;
        std::snprintf(timestamp, sizeof timestamp, "ts=2026-12-18T%02d:%02d:%06.3fZ ", 10 + minutes / 60, minutes % 60,
            at - 60 * minutes);
        m_text += timestamp + fields + "\n";
        return *this;
    }

    /// Logs the server's startup. If `peerName` is not empty, also logs that the server joins the cluster under that
    /// name.
    AlertmanagerLogBuilder& start(double at, const std::string& peerName)
    {
        line(at, "caller=main.go:241 level=info msg=\"Starting Alertmanager\" version=0.25.0");
        return peerName.empty() ? *this : peerEvent(at, peerName);
    }
    /// Logs a membership event, "Join" or "Leave", for the peer `name`.
    AlertmanagerLogBuilder& peerEvent(double at, const std::string& name, const std::string& event = "Join")
    {
        return line(
            at, "caller=delegate.go:236 level=debug component=cluster received=Notify" + event + " node=" + name);
    }
    /// Logs the receipt of an alert, given as "Name[fingerprint][state]".
    AlertmanagerLogBuilder& alert(double at, const std::string& alert)
    {
        return line(
            at, R"(caller=dispatch.go:163 level=debug component=dispatcher msg="Received alert" alert=)" + alert);
    }
    /// Logs the flush of an aggregation group with the space-separated `alerts`.
    AlertmanagerLogBuilder& flush(double at, const std::string& group, const std::string& alerts)
    {
        return line(at,
            "caller=dispatch.go:515 level=debug component=dispatcher aggrGroup=" + quoted(group) +
                " msg=flushing alerts=\"[" + alerts + "]\"");
    }
    /// Logs "Notify success" without a group key.
    AlertmanagerLogBuilder& notified(double at, const std::string& receiver = "team", int attempts = 1)
    {
        return line(at,
            "caller=notify.go:743 level=debug component=dispatcher receiver=" + receiver +
                R"( integration=webhook[0] msg="Notify success" attempts=)" + std::to_string(attempts));
    }
    /// Logs "Notify success" with the group key, as versions since 0.28 do.
    AlertmanagerLogBuilder& notifiedForGroup(double at, const std::string& group)
    {
        return line(at,
            "level=debug component=dispatcher receiver=team integration=webhook[0] aggrGroup=" + quoted(group) +
                " msg=\"Notify success\" attempts=1");
    }
    /// Logs the receipt of a notification log entry that a peer wrote at `writtenAt`. Its expiry implies a
    /// repeat_interval of one hour.
    AlertmanagerLogBuilder& gossipEntry(double at, double writtenAt, const std::string& group,
        const std::string& receiver = "team", const std::string& hashes = "firing_alerts:17276406486253991185 ")
    {
        const auto formatTimestamp = [](double time) {
            const auto wholeSeconds = static_cast<long long>(time);
            return "<seconds:" + std::to_string(1797588000 + wholeSeconds) +
                " nanos:" + std::to_string(static_cast<long long>((time - static_cast<double>(wholeSeconds)) * 1e9)) +
                " > ";
        };
        return line(at,
            "caller=nflog.go:559 level=debug component=nflog msg=\"gossiping new entry\" entry=" +
                quoted("entry:<group_key:" + quoted(group) + " receiver:<group_name:\"" + receiver +
                    "\" integration:\"webhook\" > timestamp:" + formatTimestamp(writtenAt) + hashes +
                    "> expires_at:" + formatTimestamp(writtenAt + 7200)));
    }

    const std::string& text() const { return m_text; }

    static std::string quoted(const std::string& text)
    {
        std::string out = "\"";
        for (const char c : text)
            out += c == '"' || c == '\\' ? std::string("\\") + c : std::string(1, c);
        return out + "\"";
    }

private:
    std::string m_text;
};

/// Lines that the real Alertmanager logs when notifications or gossip fail. They are in this header because moc
/// misparses raw strings in a test's source file.
inline constexpr char attemptTimedOutLine[] =
    R"(level=warn receiver=team integration=webhook[0] aggrGroup="{}:{job=\"app\"}" msg="Notify attempt failed, will retry later" attempts=1 err="Post \"http://pager/\": context deadline exceeded")";
inline constexpr char gaveUpAfterTimeoutLine[] =
    R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled after 4 attempts: Post \"http://pager/\": context deadline exceeded")";
inline constexpr char twoIntegrationsGaveUpLine[] =
    R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled after 4 attempts: Post \"http://pager/\": context deadline exceeded; team/email[0]: notify retry canceled after 3 attempts: establish connection to server: dial tcp 10.0.0.1:25: connect: connection refused")";
inline constexpr char notifyCancelledLine[] =
    R"(level=debug msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled after 2 attempts: Post \"http://pager/\": context canceled")";
inline constexpr char sigtermLine[] = R"(level=info msg="Received SIGTERM, exiting gracefully...")";
inline constexpr char connectionRefusedLine[] =
    R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled after 4 attempts: Post \"http://pager/\": dial tcp 10.0.0.1:80: connect: connection refused")";
inline constexpr char status503Line[] =
    R"(level=warn receiver=team integration=webhook[0] msg="Notify attempt failed, will retry later" attempts=1 err="unexpected status code 503")";
inline constexpr char udpBlockedLine[] =
    R"(memberlist="2026/12/18 10:01:15 [WARN] memberlist: Was able to connect to A but other probes failed, network may be misconfigured\n")";

} // namespace halab::test
