#pragma once

// What every view says about a cluster: one sentence, one row for each part that can fail, and the problems with their
// causes. The window, `halab drill`, an export and `halab pair` all show this value, which verdict/judge.h builds.
// The texts are translated, and contain names from the user's files.

#include "drill/report.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::drill {

/// How a view colours a statement.
enum class VerdictTone { Unknown, Good, Warning, Error };

/// What the receivers get while a part has failed, from best to worst.
enum class FailureEffect {
    NotJudged,
    OnePage,
    HeartbeatStops, ///< For FailedPart::Everything.
    IntendedDuplicate, ///< Alertmanagers that cannot gossip notify twice rather than not at all.
    NoFurtherHarm, ///< Pages are missing even without a failure, and the failure adds nothing to that.
    Unnoticed,
    SilenceIgnored,
    FalseResolved,
    Duplicate,
    LatePage,
    SomePagesMissing,
    NoPage,
};

/// The worst effect of all failures of one kind of part.
struct VerdictRow {
    FailedPart part = FailedPart::Nothing;
    FailureEffect effect = FailureEffect::NotJudged;
    VerdictTone tone = VerdictTone::Unknown; ///< VerdictTone::Unknown beside an effect means that it is in doubt.
    bool isUnavoidable = false; ///< True if no configuration and no further machine prevents the effect.
    Duration noticedAfter{}; ///< The longest time until somebody learns of the failure. Zero if that is not known.

    /// Returns true for a lost page, and for harm that the user could prevent. No green verdict has such a row.
    bool isHarmful() const
    {
        return tone > VerdictTone::Good && (!isUnavoidable || effect >= FailureEffect::SomePagesMissing);
    }
};

/// One or more findings with the same cause.
struct VerdictProblem {
    std::vector<std::size_t> findingIndices; ///< Into DrillReport::findings. The texts describe the first.
    VerdictTone tone = VerdictTone::Error;
    std::string title = {}; ///< The failure and its effect.
    std::string causeId = {}; ///< Empty until the cause is found.
    std::string cause = {}, advice = {};
    SourceLocation location = {}; ///< The line to change, if there is one.
};

struct ClusterVerdict {
    VerdictTone tone = VerdictTone::Unknown;
    std::string sentence = {};
    std::vector<VerdictRow> rows = {};
    std::vector<VerdictProblem> problems = {};
    /// The rules of `halab check` whose findings are the causes of `problems`. Its other findings are advice.
    std::set<std::string> explainedRules = {};
    std::size_t adviceCount = 0; ///< The number of those other findings, without hints.
    std::vector<std::string> caveats = {}; ///< See describeCaveats().
    std::string scope = {}; ///< Sentences that say how much was tried.

    /// Returns the row of `part`, or nullptr.
    const VerdictRow* row(FailedPart part) const;
};

/// Returns a row for each kind of part whose failure was tried. The baseline, the receivers and the links other than
/// gossip get a row only if something is wrong with them.
std::vector<VerdictRow> listVerdictRows(const DrillReport& report);

std::string titleOf(FailedPart part); ///< Returns a text such as "A machine".
std::string describeEffect(const VerdictRow& row); ///< Returns a text such as "one page".
/// Returns a text such as "A machine: one page".
std::string describeRow(const VerdictRow& row);
/// Returns a sentence such as "If prometheus-1 is killed: The receiver pager does not get the alert DiskFull."
std::string describeFinding(const DrillFinding& finding);

/// Returns the title, the cause and the advice as one paragraph.
std::string describeProblem(const VerdictProblem& problem);

std::string_view keywordOf(FailedPart part);
std::string_view keywordOf(FailureEffect effect);
std::string_view keywordOf(VerdictTone tone);

} // namespace halab::drill
