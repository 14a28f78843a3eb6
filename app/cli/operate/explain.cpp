// halab explain PATH…: explains duplicate or missing notifications from the logs and state files of Alertmanagers.

#include "base/flags.h"
#include "base/rfc3339.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/next_command.h"
#include "common/terminal.h"
#include "explain/logs/files.h"
#include "explain/report.h"
#include "host/world.h"

#include <algorithm>

namespace halab::app {

namespace {

constexpr char explainDescription[] =
    "Explains why a notification came twice, or not at all. It reads the logs of your Alertmanagers as you have saved "
    "them: from files, kubectl, stern, docker, journalctl, Loki or Grafana, also compressed. It also reads the files "
    "\"nflog\" and \"silences\" from their storage. It prints the reason for each unexpected notification, and one "
    "timeline for the whole cluster. It marks what the logs prove and what it concludes from them. Logs at the level "
    "debug explain the most. It also reports Alertmanagers that fail to join each other, and from the log of a "
    "Prometheus the alerts that it could not send. It reads up to 200 files with 256 MiB together. Exit code: 0 "
    "success, 2 a file cannot be read.";

/// Registers a flag that takes an RFC 3339 time. An omitted time of day or seconds field is zero, and the default zone
/// is UTC.
void registerTimeFlag(Flags& flags, const std::string& name, Time& out, const std::string& help)
{
    const auto parse = [&out](std::string_view value) -> Status {
        static constexpr std::string_view zeroTimestamp = "0000-00-00T00:00:00";
        std::string text(value);
        std::ranges::replace(text, ' ', 'T');
        if (text.size() == zeroTimestamp.find('T') || text.size() == zeroTimestamp.rfind(':'))
            text += zeroTimestamp.substr(text.size());
        const auto time = parseRfc3339(text).or_else([&](const Error&) { return parseRfc3339(text + "Z"); });
        if (!time)
            return fail(
                ErrorKind::InvalidInput, "expected a time such as 2026-03-02T14:30 (UTC) or 2026-03-02T15:30:00+01:00");
        out = time->instant;
        return {};
    };
    flags.custom(name, parse, help);
}

/// Returns lines that say what to try after `paths` were refused, each after a line break.
std::string describeWayOn(const std::vector<std::string>& paths, const Error& error)
{
    if (std::string suggestion = suggestCommandFor(paths, "halab explain");
        !suggestion.empty() || error.kind != ErrorKind::InvalidInput)
        return suggestion;
    return std::string("\nIt reads whole log lines of Alertmanager or Prometheus, with level= and msg=, or as JSON.") +
        (paths == std::vector<std::string>{"-"} ? "\nFor a configuration, try: halab check -" : "");
}

} // namespace

int explainMessages(const Arguments& arguments)
{
    std::vector<std::string> paths;
    std::string format = "text";
    Flags flags("halab explain", explainDescription);
    flags.arguments("PATH", paths,
        "Logs, nflog or silences files, folders with them, or - for standard input. NAME=PATH sets the name of the "
        "Alertmanager.");
    flags.choice("format", format, {"text", "json"}, "Output format.");
    explain::LogTimeRange range;
    registerTimeFlag(flags, "since", range.since,
        "Read only the lines from this time on, such as 2026-03-02T14:30 (UTC) or 2026-03-02T15:30:00+01:00.");
    registerTimeFlag(flags, "until", range.until, "Read only the lines up to this time.");
    if (const auto code = parseOrPrintUsage("halab explain", flags, arguments))
        return *code;
    if (paths.empty())
        return reportCommandError("halab explain", "name the logs of your Alertmanagers, or folders that contain them");
    if (range.until < range.since)
        return reportCommandError("halab explain", "--until must not be before --since");
    if (std::ranges::any_of(paths, [](const std::string& path) { return path.ends_with(".halab"); }))
        return reportCommandError("halab explain", "a recording is no log" + suggestCommandFor(paths, "halab explain"));
    const auto machine = makeMachineHost();
    const auto logs = explain::readPackedLogs(machine->host().disk(), paths, {.storedLineBytesMax = 0}, range);
    if (!logs)
        return reportCommandError("halab explain", logs.error().toString() + describeWayOn(paths, logs.error()));
    explain::MultipartJsonWriter jsonWriter;
    explain::explainInParts(*logs, [&](const explain::DiagnosisReport& report, const explain::LogPart& part) {
        if (format == "json")
            return terminal::verbatimLine(jsonWriter.add(report, part));
        for (const auto& line : explain::writeHeading(part))
            terminal::line(line);
        for (const auto& line : explain::writeText(report))
            terminal::line(line);
    });
    return 0;
}

} // namespace halab::app
