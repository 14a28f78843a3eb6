#pragma once

// A target is one way to run a deployment for real: a folder of files that works as it is. Each is a file in targets/
// and an entry in the table of target.cpp. What they share is in targets/plan.h.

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

/// To the questions that a deployment does not answer itself.
struct Answers {
    bool isAsInLab = false; ///< the timings of the files stay; otherwise those that are too short for production grow
    std::vector<std::string>
        machines; ///< their addresses, where the target asks; empty = some that never work by accident
    std::string notifications; ///< the URL that takes them; empty = the lab's receiver
    std::string heartbeat; ///< the URL that raises the alarm when nothing comes; empty = the lab's receiver
};

/// Why an answer cannot be used; its value is not part of the sentence.
Status checkMachine(const std::string& address);
Status checkAddress(const std::string& url);

struct WrittenFile {
    std::string path; ///< in the export's folder
    Lines lines = {};
    bool isNew = true; ///< otherwise one of the user's, as it is or with marked lines
    bool isScript = false;
};

/// "new", "unchanged", "15 added, 3 changed": its lines, compared with the user's.
std::string changesOf(const WrittenFile& file);

/// A command that proves a part of the pair, and what it shows.
struct Proof {
    std::string command, shows;
    std::optional<Promise> promise = {}; ///< that a trial can confirm
};

struct Export {
    std::vector<WrittenFile> files; ///< sorted by their paths
    std::vector<Proof> proofs;
    std::vector<std::string> leftOut; ///< what the deployment has and the export has not, a sentence each
    std::vector<std::string> changed; ///< what says something else now, and why
    std::vector<std::string> secrets; ///< files to make, and lines to fill in
    std::vector<lint::Finding> findings; ///< what the linter says about the files
    std::size_t serverCount = 0;
    TrialPlan trial; ///< all that it promises
    std::vector<Outcome> outcomes; ///< empty = it was not tried; see trial/tried_export.h

    const WrittenFile* file(std::string_view path) const;
};

struct Plan;

struct Target {
    std::string_view name; ///< "compose-two-machines"
    std::string_view about; ///< a few words
    bool asksForMachines = false;
    void (*write)(const Plan& plan, Export& out) = nullptr;
};

std::span<const Target> targets();
/// Null for a name that is none.
const Target* targetNamed(std::string_view name);

/// How many addresses a target that asks for machines needs.
std::size_t machinesNeeded(const Deployment& deployment);

/// The same deployment and answers give the same bytes. It has not been tried yet.
Result<Export> exportDeployment(const Deployment& deployment, const Target& target, const Answers& answers);

/// README.md and the proofs then say what was seen. Once for an export.
void setOutcomes(Export& what, std::vector<Outcome> outcomes);

/// How each README.md of an export begins; a folder with another one is somebody else's.
inline constexpr std::string_view exportMark = "Written by HA Lab";

} // namespace halab::deploy
