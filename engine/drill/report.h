#pragma once

// What a drill knows, also while it runs: a table of failures and promises, and a finding for each cause. Plain values;
// texts are in the reader's language, and names in them are the user's own text.

#include "drill/failure.h"
#include "drill/promise.h"
#include "exercise/verdict.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// The worst that the runs of a row have shown of one promise.
struct Cell {
    /// The later, the worse.
    enum class Verdict {
        Waiting, ///< no run of its row is done
        NotJudged, ///< it was not asked for, or says nothing here
        Kept,
        Unavoidable,
        Broken,
    };

    Verdict verdict = Verdict::Waiting;
    std::string text = {}; ///< "lost", "+15 s", "2 times", "nobody"; empty where a tick or a dash says all
    /// Of `in-time`: how much later, and in the row without a failure how long after its cause an alert arrives. Of
    /// `noticed`: after how long.
    Duration span{};
    std::optional<std::size_t> finding = {}; ///< in Report::findings, where it is broken or unavoidable
};

struct Row {
    enum class Section { Nothing, Programs, Machines, Network, Pairs };

    Section section = Section::Nothing;
    std::vector<Failure> failures = {};
    std::string title = {}; ///< "prometheus-1 is killed"
    std::array<Cell, promises.size()> cells = {}; ///< by indexOf(Promise)
    std::size_t runs = 0, runsDone = 0; ///< one for each moment
};

std::string titleOf(Row::Section section); ///< "Network and receivers"; empty for Nothing

/// A line of what happened.
struct Happening {
    Duration at{}; ///< whole seconds since Finding::storyBegins; the failures come at a full minute
    std::string text;
    bool isHarm = false;
};

struct Finding {
    /// The same in each drill of these files: "notified:kill:prometheus-1", "once:nothing", "once:gossip-cut".
    std::string id = {};
    Promise promise = Promise::Notified;
    Excuse excuse = Excuse::None;
    /// The run that shows it with the fewest and plainest failures. None: it is so without any.
    Run run = {};
    bool isAfterwards = false; ///< it happens when the failures are over
    std::string headline = {}; ///< "The receiver pager does not get the alert DiskFull."
    std::vector<Happening> story = {};
    Duration storyBegins{}; ///< in the run
    Duration harmAt{}; ///< likewise: when the wrong notification came, or the missing one was due
    /// The test alert of the story, in Scenario::alerts; none for `noticed`.
    std::optional<std::size_t> alert = {};
    std::string receiver = {}; ///< of the story, as alertmanager.yml calls it
    std::string sender = {}; ///< the Alertmanager of the wrong or late notification; empty where none came
    /// All that are harmed in that run. Of `noticed`: the alerts that the failure made fire, and that reached nobody.
    std::vector<std::string> alerts = {}, receivers = {};
    std::vector<std::size_t> rows = {}; ///< all that show it, in Report::rows

    bool isUnavoidable() const { return excuse != Excuse::None; }
};

struct Report {
    /// Exit codes 0, 1 and 2.
    enum class Outcome { NothingFound, Broken, NotJudged };

    Outcome outcome = Outcome::NotJudged;
    std::string headline = {}; ///< "One failure is enough to lose the alert DiskFull."
    std::string summary = {}; ///< "The worst delay found is 15 s."
    std::vector<Row> rows = {}; ///< the first has no failure. Pairs are added when the single failures are done
    std::vector<Finding> findings = {}; ///< avoidable ones first; their places change while the drill runs
    std::vector<std::string> assumed = {}, notTried = {}; ///< sentences
    std::size_t runs = 0, runsDone = 0; ///< with pairs, `runs` may shrink when the single failures are done
    bool isComplete = false; ///< all runs are done
    bool notifiesNobody = false; ///< without any failure: that is the first finding, and nothing else is tried
};

} // namespace halab::lab::drill
