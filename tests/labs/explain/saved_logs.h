#pragma once

// The logs of a small Alertmanager cluster in the formats that users save them in (Loki, Grafana, journalctl, kubectl
// and others).

#include "base/compression.h"
#include "base/json.h"
#include "explain/alertmanager_log.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace halab::test {

struct PodLogLine {
    std::string pod, text;
};
using PodLogLines = std::vector<PodLogLine>;

/// Returns the merged logs of the pods am-0 and am-1, which send a duplicate notification. The peer wait of am-1 is 1
/// s, but the receiver takes 4 s to respond to am-0.
inline PodLogLines twoPodLog()
{
    const std::string group = R"({}:{job="app"})", firingAlert = "InstanceDown[a79d30d][active]";
    const auto logUpToFlush = [&](const std::string& ownName, const std::string& peerName) {
        AlertmanagerLogBuilder log;
        return log.start(1, ownName).peerEvent(2, peerName).alert(60, firingAlert).flush(70, group, firingAlert);
    };
    PodLogLines out;
    const auto addLines = [&out](const std::string& pod, const std::string& log) {
        for (std::size_t at = 0; at < log.size(); at = log.find('\n', at) + 1)
            out.push_back({.pod = pod, .text = log.substr(at, log.find('\n', at) - at)});
    };
    addLines("am-0", logUpToFlush("A", "B").notified(74).gossipEntry(75.2, 75, group).text());
    addLines("am-1", logUpToFlush("B", "A").gossipEntry(74.1, 74, group).notified(75).text());
    std::ranges::stable_sort(out, [](const PodLogLine& a, const PodLogLine& b) {
        return a.text.substr(0, 30) < b.text.substr(0, 30); // compares the timestamps
    });
    return out;
}

/// Returns the merged logs of three members with a peer timeout of 1 s. `responseTime` is the receiver's response time
/// in seconds. Below 1 s only the first member notifies; otherwise all three do.
inline PodLogLines threePodLog(double responseTime)
{
    const std::string group = R"({}:{job="app"})", firingAlert = "InstanceDown[a79d30d][active]";
    PodLogLines out;
    for (int pod = 0; pod < 3; ++pod) {
        const double timeOffset = pod / 100.0;
        AlertmanagerLogBuilder log;
        log.start(1 + timeOffset, std::string(1, static_cast<char>('A' + pod)));
        log.alert(60 + timeOffset, firingAlert).flush(70 + timeOffset, group, firingAlert);
        for (int sender = 0; sender < 3; ++sender) {
            const double at = 70 + sender + sender / 100.0 + responseTime;
            if (sender > 0 && responseTime < 1)
                break; // the first sender's entry arrived in time
            if (sender == pod)
                log.notified(at);
            else
                log.gossipEntry(at + 0.1 + timeOffset, at + 0.001, group);
        }
        for (std::size_t at = 0; at < log.text().size(); at = log.text().find('\n', at) + 1)
            out.push_back(
                {.pod = "am-" + std::to_string(pod), .text = log.text().substr(at, log.text().find('\n', at) - at)});
    }
    std::ranges::stable_sort(
        out, [](const PodLogLine& a, const PodLogLine& b) { return a.text.substr(0, 30) < b.text.substr(0, 30); });
    return out;
}

/// Applies `format` to each line and concatenates the results.
template <class Write> std::string formatLines(const PodLogLines& lines, Write format)
{
    std::string out;
    for (const auto& line : lines)
        out += format(line);
    return out;
}

inline PodLogLines newestFirst(PodLogLines lines)
{
    std::ranges::reverse(lines);
    return lines;
}

inline PodLogLines groupedByPod(PodLogLines lines)
{
    std::ranges::stable_sort(lines, [](const PodLogLine& a, const PodLogLine& b) { return a.pod < b.pod; });
    return lines;
}

inline std::string quoteCsvCell(const std::string& text)
{
    std::string out = "\"";
    for (const char c : text)
        out += c == '"' ? std::string("\"\"") : std::string(1, c);
    return out + "\"";
}

inline std::string asJsonByteArray(const std::string& text)
{
    std::string out;
    for (const char c : text)
        out += (out.empty() ? "[" : ",") + std::to_string(static_cast<unsigned char>(c));
    return out + "]";
}

inline std::string asUtf16(const std::string& text)
{
    std::string out = "\xff\xfe";
    for (const char c : text)
        out += {c, '\0'};
    return out;
}

/// Calls `addRow` with each format's name, the file content, and the expected member names.
template <class Row> void forEachSavedLogFormat(Row addRow)
{
    const auto lines = twoPodLog();
    const auto quoted = [](const std::string& text) { return json::quotePlain(text); };
    const auto loki = formatLines(lines, [&](const PodLogLine& line) {
        return R"({"labels":{"app":"alertmanager","pod":")" + line.pod + R"("},"line":)" + quoted(line.text) +
            R"(,"timestamp":"2026-12-18T10:00:00Z"})" + "\n";
    });
    addRow("logcli, JSON", loki, "am-0, am-1");
    addRow("gzip", gzip(loki), "am-0, am-1");
    addRow("gzip, two files in one", gzip(loki.substr(0, 1000)) + gzip(loki.substr(1000)), "am-0, am-1");
    std::string compressed;
    appendZstd(compressed, loki);
    addRow("Zstandard", compressed, "am-0, am-1");
    addRow("logcli",
        formatLines(lines,
            [](const PodLogLine& line) {
                return "2026-12-18T10:00:00Z {app=\"alertmanager\", pod=\"" + line.pod + "\"} " + line.text + "\n";
            }),
        "am-0, am-1");
    const auto api = R"({"status":"success","data":{"resultType":"streams","result":[)" +
        formatLines(groupedByPod(lines),
            [&](const PodLogLine& line) {
                return R"({"stream":{"pod":")" + line.pod + R"("},"values":[["1797588000000000000",)" +
                    quoted(line.text) + "]]},";
            }) +
        R"({"stream":{},"values":[]}]}})";
    addRow("Loki's API", api, "am-0, am-1");
    addRow("Loki's API, cut off", api.substr(0, api.rfind("]]}") + 1), "am-0, am-1");
    addRow("Grafana, JSON",
        "[\n" +
            formatLines(newestFirst(lines),
                [&](const PodLogLine& line) {
                    return "  {\n    \"line\": " + quoted(line.text) +
                        ",\n    \"timestamp\": \"1797588000000000000\",\n    \"fields\": {\"pod\": \"" + line.pod +
                        "\"}\n  },\n";
                }) +
            "]\n",
        "am-0, am-1");
    addRow("Grafana, CSV",
        "\"Time\",\"Line\",\"pod\",\"id\"\r\n" +
            formatLines(newestFirst(lines),
                [](const PodLogLine& line) {
                    return "1797588000000," + quoteCsvCell(line.text) + "," + line.pod + ",1\r\n";
                }),
        "am-0, am-1");
    addRow("Grafana, text",
        "Common labels: {\"app\":\"alertmanager\"}\nTotal: \"1 kB\"\n\n\n" +
            formatLines(newestFirst(lines),
                [](const PodLogLine& line) { return "1797588000000\t2026-12-18T10:00:00.000Z\t" + line.text + "\n"; }),
        "all (1), all (2)");
    addRow("journalctl, JSON",
        formatLines(lines,
            [&](const PodLogLine& line) {
                return R"({"_HOSTNAME":")" + line.pod + R"(","SYSLOG_IDENTIFIER":"alertmanager","MESSAGE":)" +
                    (line.pod == "am-0" ? quoted(line.text) : asJsonByteArray(line.text)) + "}\n";
            }),
        "am-0, am-1");
    addRow("journalctl, JSON over several lines",
        formatLines(lines,
            [&](const PodLogLine& line) {
                return "{\n\t\"_HOSTNAME\" : \"mon1\",\n\t\"_SYSTEMD_UNIT\" : \"" + line.pod +
                    ".service\",\n\t\"MESSAGE\" : " + quoted(line.text) + "\n}\n";
            }),
        "am-0, am-1");
    addRow("journalctl",
        formatLines(lines,
            [](const PodLogLine& line) {
                return "Dec 18 10:00:00 " + line.pod + " prometheus-alertmanager[12]: " + line.text + "\n";
            }),
        "am-0, am-1");
    addRow("journalctl, all fields",
        formatLines(lines,
            [](const PodLogLine& line) {
                return "Fri 2026-12-18 10:00:00.123456 CET [s=1;i=2]\n    PRIORITY=6\n    MESSAGE=" + line.text +
                    "\n    _HOSTNAME=" + line.pod + "\n";
            }),
        "am-0, am-1");
    addRow("journalctl, for export",
        formatLines(lines,
            [](const PodLogLine& line) {
                return "__CURSOR=s=1\n_HOSTNAME=" + line.pod + "\nMESSAGE=" + line.text + "\n_PID=12\n\n";
            }),
        "am-0, am-1");
    addRow("a collector that names files",
        formatLines(lines,
            [&](const PodLogLine& line) {
                return R"({"file":"/var/log/)" + line.pod + R"(.log","host":"node1","message":)" + quoted(line.text) +
                    "}\n";
            }),
        "am-0, am-1");
    addRow("stern, in colours",
        formatLines(lines,
            [](const PodLogLine& line) {
                return "\x1b[38;5;32m" + line.pod + "\x1b[0m \x1b[38;5;33malertmanager\x1b[0m " + line.text + "\n";
            }),
        "am-0, am-1");
    addRow("stern, JSON",
        formatLines(lines,
            [&](const PodLogLine& line) {
                return R"({"message":)" + quoted(line.text) + R"(,"nodeName":"n1","namespace":"mon","podName":")" +
                    line.pod + R"(","containerName":"alertmanager"})" + "\n";
            }),
        "am-0, am-1");
    addRow("kubetail",
        formatLines(
            lines, [](const PodLogLine& line) { return "\x1b[1;34m[" + line.pod + "]\x1b[0m " + line.text + "\n"; }),
        "am-0, am-1");
    const auto kubectl = formatLines(
        lines, [](const PodLogLine& line) { return "[pod/" + line.pod + "/alertmanager] " + line.text + "\n"; });
    addRow("kubectl logs --prefix", kubectl, "am-0, am-1");
    addRow("UTF-16", asUtf16(kubectl), "am-0, am-1");
    addRow("UTF-8 with a byte order mark", "\xef\xbb\xbf" + kubectl, "am-0, am-1");
    addRow("docker compose",
        formatLines(lines, [](const PodLogLine& line) { return line.pod + "  | " + line.text + "\n"; }), "am-0, am-1");
    std::string pod;
    addRow("tail of two files",
        formatLines(groupedByPod(lines),
            [&pod](const PodLogLine& line) {
                const bool isNew = std::exchange(pod, line.pod) != line.pod;
                return (isNew ? "\n==> logs/" + line.pod + ".log <==\n" : std::string()) + line.text + "\n";
            }),
        "am-0, am-1");
    const auto withoutPrefix = [](const PodLogLine& line) { return line.text + "\n"; };
    static constexpr std::size_t splitOffset = 60;
    addRow("containerd, in pieces",
        formatLines(lines,
            [](const PodLogLine& line) {
                const std::string prefix = "2026-12-18T10:00:00.123Z stderr ";
                return prefix + "P " + line.text.substr(0, splitOffset) + "\n" + prefix + "F " +
                    line.text.substr(splitOffset) + "\n";
            }),
        "all (1), all (2)");
    addRow("a file of docker's, in pieces",
        formatLines(lines,
            [&](const PodLogLine& line) {
                const std::string suffix = R"(,"stream":"stderr","time":"2026-12-18T10:00:00.123Z"})";
                return "{\"log\":" + quoted(line.text.substr(0, splitOffset)) + suffix +
                    "\n{\"log\":" + quoted(line.text.substr(splitOffset) + "\n") + suffix + "\n";
            }),
        "all (1), all (2)");
    addRow("one log behind the other", formatLines(groupedByPod(lines), withoutPrefix), "all (1), all (2)");
    addRow("both at once, without names", formatLines(lines, withoutPrefix), "all (1), all (2)");
}

} // namespace halab::test
