#pragma once

// Exports a deployment as a ready-to-run folder for a target platform, such as Docker Compose or Helm. Each target has
// its own source file and an entry in the table in target.cpp. Their shared input is defined in plan.h.

#include "base/result.h"
#include "deploy/annotated_line.h"
#include "deploy/deployment.h"
#include "drill/cluster_verdict.h"
#include "export/documents/runbook.h"
#include "export/project.h"
#include "export/releases.h"
#include "export/review/alert_fate.h"
#include "export/trial_plan.h"
#include "lint/finding.h"
#include "redact/secret_set.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {
struct DeploymentInput;
}

namespace halab::exports {

inline constexpr std::string_view defaultExportNamespace = "monitoring";
inline constexpr std::string_view exportSecretsFolder = "secrets/"; ///< Ignored by git.

struct ExportResult;

/// The user's choices for an export.
struct ExportOptions {
    bool keepLabTimings = false; ///< If false, timings that are too short for production are raised.
    /// The machines' addresses, for export targets that need them. If empty, unroutable example addresses (192.0.2.x)
    /// are used.
    std::vector<std::string> machineAddresses;
    /// Webhook for notifications. If empty, the lab's receiver is used. This URL and the next may instead be the path
    /// of a secret file, which is then a value to fill in.
    std::string notificationUrl;
    /// The URL of the dead man's switch service that receives the always-firing heartbeat alert. If empty, the lab's
    /// receiver is used.
    std::string heartbeatUrl;
    std::string name = {}; ///< Tells this export from others in the same place. If empty, ExportTarget::defaultName.
    std::string nameSpace = {}; ///< The Kubernetes namespace. If empty, defaultExportNamespace.
    ReleaseChoice releases = {};
    bool needsDebian12 = false; ///< The user asks for Debian 12, even if the input or an existing export needs 13.
    ReleaseChoice existingReleases = {}; ///< Those of the export that this one replaces. It is not downgraded unasked.
    bool keepsSampleJobs = true; ///< If false, the targets that exist only in the lab are not scraped.
    /// If false, the servers' files get no links, labels, routes or intervals, even if the pair lacks them. This is for
    /// an export that is edited in place.
    bool correctsConfigurations = true;
    ProjectSettings earlier = {}; ///< Those of the export that is replaced or read. The URLs above replace its URLs.
    /// The values that the owner has written into the export that is updated. A secret among them stays where it is.
    std::set<std::string> ownersValues = {};
    /// If set, the input's edits of the rules that an export adds are kept. It is ExportResult::addedRules of the
    /// input, or empty if those are the same as now.
    std::optional<std::string> addedRulesBase = {};
    std::set<std::string> existingSecretFiles = {}; ///< The paths of those that the folder has already.
    /// Called before the files are judged. It may merge the user's edits into them, and set ExportResult::ownFiles.
    std::function<Status(ExportResult&)> mergeEdits = {};
};

/// Returns true if `text` is the path of a file below exportSecretsFolder.
bool isSecretFilePath(std::string_view text);
/// Returns an error unless `address` is an IPv4 or IPv6 address. The message does not repeat the value.
Status validateMachineAddress(const std::string& address);
/// Returns an error unless `url` is an http or https URL without whitespace, quotes or backslashes. The message does
/// not repeat the value.
Status validateReceiverUrl(const std::string& url);
/// Returns an error unless `name` can start the names of Kubernetes objects and containers.
Status validateExportName(const std::string& name);
Status validateNamespace(const std::string& name);

struct ExportedFile {
    std::string path; ///< The file's path, relative to the export folder.
    deploy::AnnotatedLines lines = {};
    bool isGenerated = true; ///< If false, this is one of the user's files, with any edited lines marked.
    bool isScript = false;
    std::optional<std::string> generatedText = {}; ///< Set if `lines` also have the edits of the user.

    /// Returns whether the file holds a secret that the user gave for this export.
    bool isSecret() const { return path.starts_with(exportSecretsFolder); }
};

/// Summarizes how a file differs from the user's: "new", "unchanged" or "15 added, 3 changed".
std::string summarizeChanges(const ExportedFile& file);

/// An option that changes nothing in the export.
struct UnusedOption {
    enum class Option { NotificationUrl, HeartbeatUrl, KeepLabTimings, NoSampleJobs };

    Option option = Option::NotificationUrl;
    std::string reason; ///< A translated sentence.
};

/// The files of an export, with notes and instructions for the user.
struct ExportResult {
    std::vector<ExportedFile> files; ///< The generated files, sorted by path.
    ProjectSettings settings;
    std::string addedRules; ///< The rules with which the servers watch each other, without the input's edits.
    std::map<std::string, std::string> ownFiles; ///< What the user has added to the folder. It is read with `files`.
    Runbook runbook;
    std::vector<MissingValue> missingValues;
    std::vector<MissingValue> existingSecrets; ///< Secret files that the folder has, but a clone of it lacks.
    std::vector<ExportedLine> suspectedSecrets; ///< Lines that were kept, although they may hold a secret.
    /// What the servers' files hold that is or may be a secret. No document or test repeats it, because the copy would
    /// stay when the owner deletes the line.
    redact::SecretSet keptSecrets;
    AlertVerdicts alertVerdicts;
    std::vector<UnusedOption> unusedOptions;
    std::vector<std::string> omissionNotes; ///< One note for each part of the deployment that was not exported.
    std::vector<std::string> omittedServices; ///< The other services of a deployment, such as Grafana.
    std::vector<std::string> releaseCaveats; ///< See listReleaseCaveats().
    std::vector<std::string> changeNotes; ///< How the effective settings differ from those of the input.
    std::vector<lint::CheckFinding> findings; ///< The linter's findings in the exported files.
    /// The errors of the exported files that the input does not have. If there are any, the export has failed.
    std::vector<std::string> newErrors;
    std::vector<std::string> loadErrors; ///< Why a server would refuse these files, whether the input is better or not.
    std::size_t serverCount = 0;
    bool notifiesNobody = false; ///< No alert but the heartbeat can reach a receiver with an integration.
    /// For a design: the errors and warnings of `halab check` that the export has corrected.
    std::vector<std::string> correctedFaults;
    TrialPlan trialPlan;
    std::optional<drill::ClusterVerdict> verdict; ///< On the exported files. std::nullopt if they were not tried.

    /// Returns the file with this path, or nullptr.
    const ExportedFile* file(std::string_view path) const;
};

struct ExportPlan;

/// A platform that a deployment can be exported to.
struct ExportTarget {
    std::string_view name; ///< Value of --target, such as "compose-two-machines".
    std::string_view description; ///< Describes the platform in a few words. Not translated.
    bool needsMachineAddresses = false;
    /// The function that generates the export for this platform. It adds the files and verification steps to `out`.
    void (*write)(const ExportPlan& plan, ExportResult& out) = nullptr;
    std::string_view defaultName = {}; ///< Empty if the target takes no name.
    bool hasNamespace = false;
};

std::span<const ExportTarget> exportTargets();
/// Returns the target with this name, or nullptr.
const ExportTarget* findExportTarget(std::string_view name);

struct ExportedMachine {
    std::string name, defaultAddress;
};

/// Returns the machines for which ExportOptions::machineAddresses needs an address, in that order.
std::vector<ExportedMachine> listExportedMachines(const deploy::Deployment& deployment);

/// Returns `options` with the stored settings in place of those that are empty, as far as `target` takes them.
ExportOptions withProjectSettings(ExportOptions options, const ExportTarget& target, const ProjectSettings& settings,
    const std::vector<ExportedMachine>& machines);

/// Reads the exported files like those of any user, without the secrets.
deploy::DeploymentInput readExportBack(const ExportResult& exported);

/// Builds the exported files in memory, without testing them in a simulation. The same inputs produce identical files.
Result<ExportResult> exportDeployment(
    const deploy::Deployment& deployment, const ExportTarget& target, const ExportOptions& options);

/// Adds README.md, RECIPES.md and REPORT.md, or replaces them. Call it again after changing the verdict or the
/// runbook.
void writeExportDocuments(ExportResult& exported);

/// The first line that HA Lab writes into README.md. What stands above it is the owner's.
inline constexpr std::string_view exportReadmeMarker = "Written by HA Lab";

} // namespace halab::exports
