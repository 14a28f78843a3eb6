#include "cli/operate/export_request.h"

#include "cli/operate/verdict_output.h"
#include "common/output/audience.h"
#include "export/documents/summary.h"
#include "export/plan.h"
#include "verdict/export_trial.h"

#include <QFileInfo>

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace {

Status validateExportOptions(const exports::ExportOptions& options)
{
    for (const std::string& machine : options.machineAddresses)
        if (!exports::validateMachineAddress(machine))
            return fail(ErrorKind::InvalidInput,
                "--machine takes an IP address, such as 192.0.2.11 or 2001:db8::11, not '" + machine + "'");
    if (const auto status = exports::validateExportName(options.name); !options.name.empty() && !status)
        return fail(ErrorKind::InvalidInput, "--name: " + status.error().message);
    if (const auto status = exports::validateNamespace(options.nameSpace); !options.nameSpace.empty() && !status)
        return fail(ErrorKind::InvalidInput, "--namespace: " + status.error().message);
    for (const auto& [flag, text] :
        {std::pair{"--notifications", options.notificationUrl}, std::pair{"--heartbeat", options.heartbeatUrl}}) {
        if (!text.empty() && !exports::validateReceiverUrl(text))
            return fail(
                ErrorKind::InvalidInput, std::string(flag) + " takes a URL that starts with http:// or https://");
    }
    return {};
}

std::string describeUnusedOption(const exports::UnusedOption& unused)
{
    using Option = exports::UnusedOption::Option;
    const std::string flag = unused.option == Option::NotificationUrl ? "--notifications"
        : unused.option == Option::HeartbeatUrl                       ? "--heartbeat"
        : unused.option == Option::NoSampleJobs                       ? "--no-sample-jobs"
                                                                      : "--timing=lab";
    return flag + " has no effect. " + unused.reason;
}

std::vector<std::string> summarizeSavedExport(
    const exports::ExportResult& exported, const SavedExport& saved, const std::string& folder)
{
    std::vector<std::string> out = describeSavedExport(saved, folder);
    for (const exports::ExportSummaryLine& line : exports::summarizeExport(exported)) {
        out.push_back(line.text);
        for (const std::string& detail : line.details)
            out.push_back("  " + detail);
    }
    if (const auto verdict = exports::verdictToShow(exported)) { // The worst problem and the verdict come last.
        out.append_range(verdict->caveats);
        for (std::size_t i = verdict->problems.size(); i > 1; --i)
            out.push_back(describeProblem(verdict->problems[i - 1]));
        std::ranges::move(formatVerdictRows(*verdict), std::back_inserter(out));
        if (!verdict->problems.empty())
            out.push_back(describeProblem(verdict->problems.front()));
        out.push_back(verdict->sentence + " " + verdict->scope);
    }
    if (!exported.verdict)
        out.emplace_back("These files were not tried.");
    return out;
}

} // namespace

void ExportRequest::registerFlags(Flags& flags)
{
    flags.boolean(
        "replace", m_mayReplace, "Update an older export, and merge your edits into it. Other folders must be empty.");
    flags.choice("on-conflict", m_onConflict, {"stop", "edits", "export"},
        "Which side wins where you and the new export have changed the same entry or file. With stop, nothing is "
        "written.");
    flags.choice("timing", m_timing, {"production", "lab"},
        "Use production intervals, or keep those in the files. Alias: --timings.");
    flags.strings("machine", m_options.machineAddresses,
        "The IPv4 or IPv6 address of a machine. Give one for each machine, with the targets debian and "
        "compose-two-machines.");
    flags.string("name", m_options.name,
        "A name that tells this export from other monitoring in the same place. Not for the target debian.");
    flags.string("namespace", m_options.nameSpace,
        "The namespace, with the targets kubernetes, operator and helm. Empty: monitoring.");
    flags.string("notifications", m_options.notificationUrl,
        "A URL that replaces the lab's webhook. Your own receivers stay as they are. A secret URL is written to "
        "secrets/.");
    flags.string("heartbeat", m_options.heartbeatUrl,
        "The URL of a service that alerts you when the heartbeat stops for 15 minutes. A secret URL is written to "
        "secrets/.");
    flags.string("prometheus-release", m_prometheusRelease,
        "The release of Prometheus, such as 3.5.0, or recommended. Empty: that of the input, if it can run the pair. "
        "Not for the target debian.");
    flags.string("alertmanager-release", m_alertmanagerRelease, "Likewise for Alertmanager, such as 0.28.1.");
    flags.string("debian-release", m_debianRelease,
        "With the target debian: 12 for files that suit Debian 12 and 13, or 13 for Debian 13 alone. Empty: 12, "
        "unless the input or the replaced export needs 13.");
    flags.boolean("sample-jobs", m_options.keepsSampleJobs,
        "Keep the scrape targets that exist only in the lab, such as app:8080. --no-sample-jobs leaves them out.");
    flags.boolean("trial", m_wantsTrial,
        "Run the files in a simulation before they are written, with the loss of each server, machine and "
        "receiver.");
    flags.boolean("accept-lost-alerts", m_acceptsLosses,
        "Exit with 0 even if alerts of the input can no longer fire or reach their receiver.");
}

Result<exports::ExportOptions> ExportRequest::options() const
{
    HALAB_TRY(validateExportOptions(m_options));
    exports::ExportOptions options = m_options;
    options.keepLabTimings = m_timing == "lab";
    if (!m_debianRelease.empty() && m_debianRelease != "12" && m_debianRelease != "13")
        return fail(ErrorKind::InvalidInput, "--debian-release takes 12 or 13");
    options.needsDebian12 = m_debianRelease == "12";
    options.releases.needsDebian13 = m_debianRelease == "13";
    for (const auto kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager}) {
        const bool isPrometheus = kind == deploy::ServerKind::Prometheus;
        const std::string& text = isPrometheus ? m_prometheusRelease : m_alertmanagerRelease;
        if (text.empty())
            continue;
        const auto version = exports::parseExportVersion(kind, text);
        if (!version)
            return fail(
                ErrorKind::InvalidInput, "--" + exports::programName(kind) + "-release: " + version.error().message);
        (isPrometheus ? options.releases.prometheus : options.releases.alertmanager) = *version;
    }
    return options;
}

Result<WrittenExport> ExportRequest::write(const ExportInput& input, const exports::ExportTarget* target,
    const std::string& folder, const verdict::TrialProgress& progress) const
{
    auto chosen = options();
    HALAB_TRY(chosen);
    HALAB_TRY(recoverInterruptedWrite(folder));
    using enum ConflictChoice;
    const ExportFolderState state = exportFolderState(folder);
    if (state == ExportFolderState::Occupied)
        return fail(ErrorKind::InvalidInput,
            folder +
                (QFileInfo(QString::fromStdString(folder)).isFile()
                        ? " is not a folder"
                        : " already contains other files. Choose a new or empty folder"));
    if (state == ExportFolderState::HoldsExport && !m_mayReplace)
        return fail(
            ErrorKind::InvalidInput, folder + " already contains an older export; add --replace to overwrite it");
    const ConflictChoice onConflict = m_onConflict == "stop" ? Undecided : m_onConflict == "edits" ? Edits : Generated;
    auto prepared = prepareExport(input, target, std::move(*chosen), {.folder = folder, .onConflict = onConflict});
    HALAB_TRY(prepared);
    ExportFolder planned = planExport(*prepared, folder);
    if (m_wantsTrial && checkPlannedExport(*prepared, planned)) { // Skip the trial if saving is going to fail.
        prepared->exported = verdict::runExportTrial(std::move(prepared->exported), progress);
        planned = planExport(*prepared, folder);
    }
    if (state == ExportFolderState::Free && !isReadableByEveryone(input.deployment, input.opened ? input.project : ""))
        HALAB_TRY(makePrivateFolder(folder));
    auto saved = saveExport(*prepared, planned);
    if (!saved && onConflict == Undecided && !planned.conflicts.empty())
        saved.error().message += "\nMake both sides agree, or choose one: --on-conflict=edits keeps your edits, and "
                                 "--on-conflict=export takes the new version and backs up your files.";
    HALAB_TRY(saved);
    WrittenExport out{.exported = std::move(prepared->exported)};
    out.hasOpenLosses = out.exported.alertVerdicts.hasLosses() && !m_acceptsLosses;
    out.writtenCount = out.exported.files.size();
    out.summary = summarizeSavedExport(out.exported, *saved, folder);
    out.summary.push_back(out.hasOpenLosses ? "Next: read which alerts are lost in " + folder +
                "/REPORT.md. To do without them, export again with --replace --accept-lost-alerts."
                                            : exports::describeNextStep(out.exported, folder + "/README.md"));
    for (const exports::UnusedOption& unused : out.exported.unusedOptions)
        out.warnings.push_back(describeUnusedOption(unused));
    return out;
}

} // namespace halab::app
