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

struct PodLine {
    std::string pod, text;
};
using PodLines = std::vector<PodLine>;

/// Returns the merged logs of a duplicate notification: the peer wait of am-1 is 1 s, and the receiver takes 4 s to
/// respond to am-0.
inline PodLines podLines()
{
    const std::string group = R"({}:{job="app"})", down = "InstanceDown[a79d30d][active]";
    const auto member = [&](const std::string& own, const std::string& other) {
        AlertmanagerLog log;
        return log.start(1, own).peer(2, other).alert(60, down).flush(70, group, down);
    };
    PodLines out;
    const auto add = [&out](const std::string& pod, const std::string& log) {
        for (std::size_t at = 0; at < log.size(); at = log.find('\n', at) + 1)
            out.push_back({.pod = pod, .text = log.substr(at, log.find('\n', at) - at)});
    };
    add("am-0", member("A", "B").sent(74).entry(75.2, 75, group).text());
    add("am-1", member("B", "A").entry(74.1, 74, group).sent(75).text());
    std::stable_sort(out.begin(), out.end(), [](const PodLine& a, const PodLine& b) {
        return a.text.substr(0, 30) < b.text.substr(0, 30); // compares the timestamps
    });
    return out;
}

/// Returns the merged logs of three members with a peer timeout of 1 s. `responseTime` is that of the receiver, in
/// seconds.
inline PodLines threePods(double answer)
{
    const std::string group = R"({}:{job="app"})", down = "InstanceDown[a79d30d][active]";
    PodLines out;
    for (int pod = 0; pod < 3; ++pod) {
        const double late = pod / 100.0;
        AlertmanagerLog log;
        log.start(1 + late, std::string(1, static_cast<char>('A' + pod)));
        log.alert(60 + late, down).flush(70 + late, group, down);
        for (int sender = 0; sender < 3; ++sender) {
            const double at = 70 + sender + sender / 100.0 + answer;
            if (sender > 0 && answer < 1)
                break; // the first sender's entry arrived in time
            if (sender == pod)
                log.sent(at);
            else
                log.entry(at + 0.1 + late, at + 0.001, group);
        }
        for (std::size_t at = 0; at < log.text().size(); at = log.text().find('\n', at) + 1)
            out.push_back(
                {.pod = "am-" + std::to_string(pod), .text = log.text().substr(at, log.text().find('\n', at) - at)});
    }
    std::stable_sort(out.begin(), out.end(),
        [](const PodLine& a, const PodLine& b) { return a.text.substr(0, 30) < b.text.substr(0, 30); });
    return out;
}

/// Applies `format` to each line and concatenates the results.
template <class Write> std::string written(const PodLines& lines, Write write)
{
    std::string out;
    for (const auto& line : lines)
        out += write(line);
    return out;
}

inline PodLines newestFirst(PodLines lines)
{
    std::reverse(lines.begin(), lines.end());
    return lines;
}

inline PodLines onePodAfterTheOther(PodLines lines)
{
    std::stable_sort(lines.begin(), lines.end(), [](const PodLine& a, const PodLine& b) { return a.pod < b.pod; });
    return lines;
}

inline std::string asCell(const std::string& text)
{
    std::string out = "\"";
    for (const char c : text)
        out += c == '"' ? std::string("\"\"") : std::string(1, c);
    return out + "\"";
}

inline std::string asNumbers(const std::string& text)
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
template <class Row> void saveLogs(Row row)
{
    const auto lines = podLines();
    const auto quoted = [](const std::string& text) { return json::quotePlain(text); };
    const auto loki = written(lines, [&](const PodLine& line) {
        return R"({"labels":{"app":"alertmanager","pod":")" + line.pod + R"("},"line":)" + quoted(line.text) +
            R"(,"timestamp":"2026-12-18T10:00:00Z"})" + "\n";
    });
    row("logcli, JSON", loki, "am-0, am-1");
    row("gzip", gzip(loki), "am-0, am-1");
    row("gzip, two files in one", gzip(loki.substr(0, 1000)) + gzip(loki.substr(1000)), "am-0, am-1");
    std::string packed;
    appendZstd(packed, loki);
    row("Zstandard", packed, "am-0, am-1");
    row("logcli",
        written(lines,
            [](const PodLine& line) {
                return "2026-12-18T10:00:00Z {app=\"alertmanager\", pod=\"" + line.pod + "\"} " + line.text + "\n";
            }),
        "am-0, am-1");
    const auto api = R"({"status":"success","data":{"resultType":"streams","result":[)" +
        written(onePodAfterTheOther(lines),
            [&](const PodLine& line) {
                return R"({"stream":{"pod":")" + line.pod + R"("},"values":[["1797588000000000000",)" +
                    quoted(line.text) + "]]},";
            }) +
        R"({"stream":{},"values":[]}]}})";
    row("Loki's API", api, "am-0, am-1");
    row("Loki's API, cut off", api.substr(0, api.rfind("]]}") + 1), "am-0, am-1");
    row("Grafana, JSON",
        "[\n" +
            written(newestFirst(lines),
                [&](const PodLine& line) {
                    return "  {\n    \"line\": " + quoted(line.text) +
                        ",\n    \"timestamp\": \"1797588000000000000\",\n    \"fields\": {\"pod\": \"" + line.pod +
                        "\"}\n  },\n";
                }) +
            "]\n",
        "am-0, am-1");
    row("Grafana, CSV",
        "\"Time\",\"Line\",\"pod\",\"id\"\r\n" +
            written(newestFirst(lines),
                [](const PodLine& line) { return "1797588000000," + asCell(line.text) + "," + line.pod + ",1\r\n"; }),
        "am-0, am-1");
    row("Grafana, text",
        "Common labels: {\"app\":\"alertmanager\"}\nTotal: \"1 kB\"\n\n\n" +
            written(newestFirst(lines),
                [](const PodLine& line) { return "1797588000000\t2026-12-18T10:00:00.000Z\t" + line.text + "\n"; }),
        "all (1), all (2)");
    row("journalctl, JSON",
        written(lines,
            [&](const PodLine& line) {
                return R"({"_HOSTNAME":")" + line.pod + R"(","SYSLOG_IDENTIFIER":"alertmanager","MESSAGE":)" +
                    (line.pod == "am-0" ? quoted(line.text) : asNumbers(line.text)) + "}\n";
            }),
        "am-0, am-1");
    row("journalctl, JSON over several lines",
        written(lines,
            [&](const PodLine& line) {
                return "{\n\t\"_HOSTNAME\" : \"mon1\",\n\t\"_SYSTEMD_UNIT\" : \"" + line.pod +
                    ".service\",\n\t\"MESSAGE\" : " + quoted(line.text) + "\n}\n";
            }),
        "am-0, am-1");
    row("journalctl",
        written(lines,
            [](const PodLine& line) {
                return "Dec 18 10:00:00 " + line.pod + " prometheus-alertmanager[12]: " + line.text + "\n";
            }),
        "am-0, am-1");
    row("journalctl, all fields",
        written(lines,
            [](const PodLine& line) {
                return "Fri 2026-12-18 10:00:00.123456 CET [s=1;i=2]\n    PRIORITY=6\n    MESSAGE=" + line.text +
                    "\n    _HOSTNAME=" + line.pod + "\n";
            }),
        "am-0, am-1");
    row("journalctl, for export",
        written(lines,
            [](const PodLine& line) {
                return "__CURSOR=s=1\n_HOSTNAME=" + line.pod + "\nMESSAGE=" + line.text + "\n_PID=12\n\n";
            }),
        "am-0, am-1");
    row("a collector that names files",
        written(lines,
            [&](const PodLine& line) {
                return R"({"file":"/var/log/)" + line.pod + R"(.log","host":"node1","message":)" + quoted(line.text) +
                    "}\n";
            }),
        "am-0, am-1");
    row("stern, in colours",
        written(lines,
            [](const PodLine& line) {
                return "\x1b[38;5;32m" + line.pod + "\x1b[0m \x1b[38;5;33malertmanager\x1b[0m " + line.text + "\n";
            }),
        "am-0, am-1");
    row("stern, JSON",
        written(lines,
            [&](const PodLine& line) {
                return R"({"message":)" + quoted(line.text) + R"(,"nodeName":"n1","namespace":"mon","podName":")" +
                    line.pod + R"(","containerName":"alertmanager"})" + "\n";
            }),
        "am-0, am-1");
    row("kubetail",
        written(lines, [](const PodLine& line) { return "\x1b[1;34m[" + line.pod + "]\x1b[0m " + line.text + "\n"; }),
        "am-0, am-1");
    const auto kubectl =
        written(lines, [](const PodLine& line) { return "[pod/" + line.pod + "/alertmanager] " + line.text + "\n"; });
    row("kubectl logs --prefix", kubectl, "am-0, am-1");
    row("UTF-16", asUtf16(kubectl), "am-0, am-1");
    row("docker compose", written(lines, [](const PodLine& line) { return line.pod + "  | " + line.text + "\n"; }),
        "am-0, am-1");
    std::string pod;
    row("tail of two files",
        written(onePodAfterTheOther(lines),
            [&pod](const PodLine& line) {
                const bool isNew = std::exchange(pod, line.pod) != line.pod;
                return (isNew ? "\n==> logs/" + line.pod + ".log <==\n" : std::string()) + line.text + "\n";
            }),
        "am-0, am-1");
    const auto alone = [](const PodLine& line) { return line.text + "\n"; };
    static constexpr std::size_t cut = 60;
    row("containerd, in pieces",
        written(lines,
            [](const PodLine& line) {
                const std::string before = "2026-12-18T10:00:00.123Z stderr ";
                return before + "P " + line.text.substr(0, cut) + "\n" + before + "F " + line.text.substr(cut) + "\n";
            }),
        "all (1), all (2)");
    row("a file of docker's, in pieces",
        written(lines,
            [&](const PodLine& line) {
                const std::string after = R"(,"stream":"stderr","time":"2026-12-18T10:00:00.123Z"})";
                return "{\"log\":" + quoted(line.text.substr(0, cut)) + after +
                    "\n{\"log\":" + quoted(line.text.substr(cut) + "\n") + after + "\n";
            }),
        "all (1), all (2)");
    row("one log behind the other", written(onePodAfterTheOther(lines), alone), "all (1), all (2)");
    row("both at once, without names", written(lines, alone), "all (1), all (2)");
}

} // namespace halab::test
