#pragma once

// The releases of Prometheus that a node can answer as, and what differs between them. The parts of a node ask for a
// behaviour by its name, and by a version only for what came with it: a key, a flag, a metric. Each behaviour up to 3.5
// was seen in the real programs. Later ones were read in the source.

#include "promql/semantics.h"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// The release numbers that Traits::knows() is asked about.
inline constexpr int v2_43 = 243, v2_44 = 244, v2_45 = 245, v2_46 = 246, v2_47 = 247, v2_49 = 249, v2_50 = 250,
                     v2_53 = 253, v2_54 = 254, v2_55 = 255, v3_0 = 300, v3_2 = 302, v3_3 = 303, v3_5 = 305, v3_6 = 306,
                     v3_7 = 307, v3_8 = 308, v3_9 = 309, v3_10 = 310, v3_12 = 312, v3_13 = 313, v3_14 = 314,
                     v3_15 = 315;

/// A release as its behaviours. The number behind a behaviour is the first version that has it.
struct Traits {
    std::string_view name; ///< "3.5", of --like
    std::string_view version; ///< "3.5.3", as the API says it
    int number; ///< 305 for 3.5, for knows()

    const promql::Semantics* semantics; ///< of its PromQL
    bool isCompared; ///< with the real program
    /// It stands for all releases after the newest: it has the newest one's name and behaviours, knows the additions
    /// that were announced, and passes over keys that it does not know (Config::unknownKeys).
    bool isLater;

    // Scrapes
    bool readsQuotedNames; ///< 2.53: {"up", "job"="a"}; its own pages say how they show names; errors show the place
    bool readsUtf8; ///< 3.0: names of metrics and labels may be any UTF-8
    bool writesFloatBounds; ///< 3.0: le="1" and quantile="1" of histograms and summaries are stored as "1.0"
    bool
        asksContentType; ///< 3.0: an answer without a known Content-Type is a failed scrape, unless a fallback is named
    bool addsPorts; ///< until 3.0: a target without a port gets that of its scheme, in `instance`, too
    bool countsRepeatedSeries; ///< 2.52: a series that comes twice in one answer is counted as a duplicate
    bool prefersParamLabels; ///< 3.0: a label __param_x wins over `params`
    bool countsFailedPages; ///< 3.0: until then a series of a page that failed counts as repeated in the next one
    bool replacesOneLabel; ///< 3.0 (Debian's builds): of a label that a series has twice the target replaces the first

    // Alerts on their way
    bool drainsAlerts; ///< 2.54: a stopping server first sends what waits
    std::size_t alertsInRequest; ///< 64; 3.4: 256
    bool countsDropsByBlock; ///< 3.3: what no Alertmanager of a block took is dropped; nobody known is no drop
    bool keepsKnownAlertmanagers; ///< 3.0: a reload forgets only those of changed blocks
    bool countsFailedAlerts; ///< 3.1: notifications_errors_total counts alerts, not requests
    bool forgetsGoneAlertmanagers; ///< 3.0: their series leave /metrics
    bool queuesByAlertmanager; ///< 3.10: each has its own queue and sender, so one that hangs delays no other
    bool discoversAtOnce; ///< 3.12: what discovery finds is handed on after 0.1 s, not at a tick of 5 s

    // Rules, labels and phases
    bool sortsSeries; ///< until 2.53: a query sees series in the order of their labels, later in that of their creation
    bool expandsExternalLabels; ///< 3.0: $NAME of the environment, without a feature flag
    bool hashesByLength; ///< 3.0 (Debian's builds): phases come from labels with their lengths before them
    bool namesWrongUnits; ///< 2.53: unknown unit "x" in duration "5x"
    bool passesOverOldKeys; ///< 2.42 alone: pass-over-unsupported leaves out what the first nodes did not have, too
    bool restoresTemplatedLabels; ///< not from 2.53 to 3.10: `for` outlives a restart also where a label is a template
    bool holdsAgain; ///< 3.11: a firing alert that is younger than a new, longer `for` becomes pending
    bool readsRulesFirst; ///< 3.5: a wrong rule file ends the start before anything listens, with exit code 2

    // Program and API
    bool forbidsBlindRemoteWrite; ///< 2.54: remote write judges its headers, and answers 415
    bool blamesRangeQueries; ///< 2.52: what is wrong with a range query names the parameter, as for an instant one
    bool namesSignals; ///< 2.53: "Received an OS signal, exiting gracefully..." signal=terminated
    bool retriesAsAsked; ///< 2.48: remote write waits as long as Retry-After says after any failure, numbers its
                         ///< attempts, and counts drops by reason
    bool explainsDuplicates; ///< 2.50: a second value for one time is refused with both values
    bool quotesRefusals; ///< 3.0: an error of remote write has all that the store says, not its first line
    bool logsAsSlog; ///< 3.0: time=… level=INFO source=… msg=…, not ts=… caller=… level=info

    /// Whether a key, a function or a flag that came with a version (305 is 3.5) is known.
    bool knows(int since) const { return since <= number; }
    /// How the server names itself to others.
    std::string userAgent() const { return "Prometheus/" + std::string(version); }
};

/// Those that a node can answer as, from the oldest to the newest.
std::span<const Traits> releases();
const Traits& newestRelease();
/// Of who names none: `halab prometheus` without --like, and nodes of labs without `like`. It is the oldest, since labs
/// and programs were written against it before there was a choice.
const Traits& usualRelease();
/// Null for another word than "3.5" and its like.
const Traits* releaseNamed(std::string_view name);
/// Of --like, also of a later release: the usual one where nothing is said, or nothing that is known.
const Traits& releaseFor(std::string_view like);
std::vector<std::string> releaseNames();

/// The newest that was compared with the real program. The course and the workshop run it.
const Traits& newestComparedRelease();
/// Whether a release (a number as in base/release_flag.h) is newer than all that a node can answer as.
bool isLaterRelease(int number);
/// Whether `like` names such a release: "3.17".
bool namesLaterRelease(std::string_view like);
/// As which a server of this release is read and run: the next one, which knows all of its keys. For a later release
/// it is the newest one with `isLater` set, never an older one.
const Traits& closestRelease(int number);
/// What --like has to say for that: the name of closestRelease(), or "3.17" for a later release.
std::string likeOf(int number);

/// What is said about a key or a flag that came later: "it is known since 2.53, start with --like=3.5".
std::string knownSinceText(int since);

} // namespace halab::prometheus
