#pragma once

// Exports a deployment as a ready-to-run folder for a target platform, such as Docker Compose or Helm. Each target has
// its own source file and an entry in the table in target.cpp. Their shared input is defined in plan.h.

#include "base/result.h"
#include "check/finding.h"
#include "deploy/deployment.h"
#include "deploy/line.h"
#include "export/promise.h"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// The user's choices for an export.
struct Answers {
    bool isAsInLab = false; ///< If false, timings that are too short for production are raised.
    /// For targets that need them. If empty, unroutable example addresses (192.0.2.x) are used.
    std::vector<std::string> machines;
    std::string notifications; ///< Webhook for notifications. If empty, the lab's receiver is used.
    std::string heartbeat; ///< Dead man's switch that receives the heartbeat. If empty, the lab's receiver is used.
};

/// Returns an error if `address` is not a usable machine address. The message does not repeat the value.
Status checkMachine(const std::string& address);
/// Returns an error if `url` is not usable for notifications or the heartbeat. The message does not repeat the value.
Status checkAddress(const std::string& url);

struct WrittenFile {
    std::string path; ///< Relative to the export folder.
    Lines lines = {};
    bool isNew = true; ///< If false, this is one of the user's files, with any edited lines marked.
    bool isScript = false;
};

/// Summarizes how a file differs from the user's: "new", "unchanged" or "15 added, 3 changed".
std::string changesOf(const WrittenFile& file);

/// A shell command that starts or verifies the exported deployment, and what the user should see.
struct Proof {
    std::string command, shows;
    std::optional<Promise> promise = {}; ///< The promise that the command demonstrates, if a trial can confirm it.
};

/// The files of an export, with notes and instructions for the user.
struct Export {
    std::vector<WrittenFile> files; ///< Sorted by path.
    std::vector<Proof> proofs;
    std::vector<std::string> leftOut; ///< One note for each part of the deployment that was not exported.
    std::vector<std::string> changed; ///< Settings that the export changed, and why.
    std::vector<std::string> secrets; ///< Secret files to create, and placeholders to replace.
    std::vector<lint::Finding> findings; ///< The linter's findings in the exported files.
    std::size_t serverCount = 0;
    TrialPlan trial; ///< The promises to test.
    std::vector<Outcome> outcomes; ///< Results of the trial. Empty if no trial has run.

    /// Returns the file with this path, or nullptr.
    const WrittenFile* file(std::string_view path) const;
};

struct Plan;

/// A platform that a deployment can be exported to.
struct Target {
    std::string_view name; ///< Value of --target, such as "compose-two-machines".
    std::string_view about; ///< A few words, untranslated.
    bool asksForMachines = false;
    /// Adds the target's files and verification steps to `out`.
    void (*write)(const Plan& plan, Export& out) = nullptr;
};

std::span<const Target> targets();
/// Returns the target with this name, or nullptr.
const Target* targetNamed(std::string_view name);

/// Returns the number of addresses that ExportOptions::machineAddresses needs for this deployment.
std::size_t machinesNeeded(const Deployment& deployment);

/// Builds the export in memory, without running a trial. The same inputs produce identical files.
Result<Export> exportDeployment(const Deployment& deployment, const Target& target, const Answers& answers);

/// Stores the outcomes, and adds them to README.md and the verification steps. Call at most once per export.
void setOutcomes(Export& what, std::vector<Outcome> outcomes);

/// The start of every exported README.md. A folder with a different README.md is not an earlier export.
inline constexpr std::string_view exportMark = "Written by HA Lab";

} // namespace halab::deploy
