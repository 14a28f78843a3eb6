#pragma once

// Turns a single Prometheus and Alertmanager into a pair, by changing the files that deploy them. Used by `halab pair`
// and by the window. All texts in a result are translated.

#include "base/edit/text_edit.h"
#include "deploy/sources/source.h"
#include "drill/cluster_verdict.h"
#include "lint/finding.h"
#include "pairing/rollout/actions.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::pairing {

struct PairOptions {
    /// The addresses of the existing machine and of the second one. Empty to keep all servers on one machine.
    std::vector<std::string> machines = {};
    std::string heartbeatUrl = {};
    std::string folder = {}; ///< The folder that holds all files of the input, as their names begin.
    std::set<deploy::ServerKind> kinds = {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager};
};

/// Why lines were added, by file and by the index of the line.
using LineReasons = std::map<std::string, std::vector<std::string>>;

struct PairResult {
    /// Why there is no working pair. If this is set, `files` is empty.
    std::string problem = {};
    std::vector<std::string> manualLines = {}; ///< With a problem: what the user can add by hand.

    std::string headline = {};
    edit::FileTexts files = {}; ///< The changed and the new files, by their names in the input.
    std::set<std::string> removedFiles = {}; ///< Only an undo removes files.
    std::map<std::string, std::string> originalsOfCopies = {}; ///< For each new file that copies one of the user's.
    /// The files that hold a secret of the options, by their paths in PairOptions::folder. They are no part of the
    /// patch, and the first step of the rollout asks for each one that is missing.
    edit::FileTexts secretFiles = {};
    LineReasons reasons = {};
    std::vector<std::string> warnings = {}; ///< What may cost a page, data or a secret. A summary shows these first.
    std::vector<std::string> notes = {}; ///< Routine facts about the patch, such as the ports that it opens.
    std::vector<std::string> stillSingle = {};
    bool hasSingleReceiver = false; ///< True if notifications pass a program on the first of two machines.
    drill::ClusterVerdict verdict = {}; ///< On the pair. It has no rows if the pair could not be simulated.
    drill::ClusterVerdict verdictToday = {}; ///< Has only the rows, for the files without the patch.
    std::vector<std::string> assumptions = {}; ///< What the simulation could not know.
    std::vector<RolloutStep> rollout = {};
    deploy::Deployment deployment = {}; ///< As the changed files describe it.
    std::set<std::string> newServers = {}; ///< Their names in `deployment`.
};

/// Returns a paragraph for each problem that makes the verdict on the pair red.
std::vector<std::string> describeWeakSpots(const PairResult& pair);

Status validateOptions(const PairOptions& options);

/// Returns true if `deployment` starts both programs, and one of them only once.
bool hasSingleServer(const deploy::Deployment& deployment);

/// Returns true if the finding is about a single server, or about replicas that do not work together.
bool isRepairedByPair(const lint::CheckFinding& finding);

/// Returns the changes, after `halab check` has read them again. They are not simulated, unless `trial` does that.
/// It gets the planned changes, and returns them with its remarks, or a problem. PAIR.md then has those remarks, too.
PairResult planPair(const deploy::DeploymentInput& input, const PairOptions& options,
    const std::function<PairResult(PairResult)>& trial = {});

/// Called with the numbers of finished and planned runs. Return false to cancel.
using PairProgress = std::function<bool(std::size_t done, std::size_t total)>;

/// Like planPair(), and then drills the deployment before and after the changes.
PairResult makePair(
    const deploy::DeploymentInput& input, const PairOptions& options, const PairProgress& progress = {});

} // namespace halab::pairing
