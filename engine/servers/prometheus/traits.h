#pragma once

// The Prometheus releases that a node can emulate, and how they differ. Code tests a behaviour through its named flag.
// It compares versions only for additions, such as a configuration key, a flag or a metric. Behaviours up to 3.5 were
// observed in the real programs. Later ones were read from the source.

#include "promql/semantics.h"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// Release numbers to pass to Traits::isAtLeast().
inline constexpr int v2_43 = 243, v2_44 = 244, v2_45 = 245, v2_46 = 246, v2_47 = 247, v2_49 = 249, v2_50 = 250,
                     v2_53 = 253, v2_54 = 254, v2_55 = 255, v3_0 = 300, v3_2 = 302, v3_3 = 303, v3_5 = 305, v3_6 = 306,
                     v3_7 = 307, v3_8 = 308, v3_9 = 309, v3_10 = 310, v3_12 = 312, v3_13 = 313, v3_14 = 314,
                     v3_15 = 315;

/// The behaviours of one Prometheus release.
struct Traits {
    /// The name of the Prometheus release, such as "3.5". The --like flag selects the release to emulate by this name.
    std::string_view name;
    std::string_view version; ///< the version that the API reports, such as "3.5.3"
    int number; ///< The release as a number: major * 100 + minor, so 305 for 3.5.

    const promql::Semantics* semantics; ///< the release's PromQL semantics
    bool isVerified; ///< True if HA Lab's emulation of this release has been compared with the real Prometheus.
    /// True if these traits represent any Prometheus release newer than newestRelease(). They have the name and
    /// behaviours of newestRelease(). They also accept additions announced for later releases, and skip unknown
    /// configuration keys (Config::unknownKeys).
    bool isFutureRelease;

    // Scrapes
    /// Since 2.53: scrapes accept quoted names, as in {"up", "job"="a"}, and parse errors show the location. The
    /// server's own metrics pages state their escaping scheme.
    bool readsQuotedNames;
    bool allowsUtf8Names; ///< Since 3.0: metric and label names may be any UTF-8.
    bool writesFloatBounds; ///< Since 3.0: le="1" and quantile="1" of histograms and summaries are stored as "1.0".
    /// Since 3.0: a scrape fails if the response has no known Content-Type, unless a fallback protocol is configured.
    bool requiresContentType;
    /// Before 3.0: a target without a port gets its scheme's default port, also in the `instance` label.
    bool addsDefaultPort;
    bool countsDuplicateSeries; ///< Since 2.52: a series that occurs twice in one response is counted as a duplicate.
    bool prefersParamLabels; ///< Since 3.0: a __param_x label overrides the job's `params`.
    /// Since 3.0: a failed scrape resets duplicate detection. In older releases, the series read before the failure
    /// count as duplicates in the next scrape.
    bool resetsDuplicatesAfterFailure;
    /// Since 3.0 (Debian's builds): if a scraped series has the same label twice, a target label of that name replaces
    /// only the first occurrence.
    bool replacesFirstDuplicateLabel;

    // Sending alerts
    bool drainsAlerts; ///< Since 2.54: the server sends its queued alerts before it stops.
    /// The default limit on alerts per request to an Alertmanager: 64 before 3.4, and 256 since then.
    std::size_t alertsPerRequestMax;
    /// Since 3.3: drops are determined per `alertmanagers` block. Alerts count as dropped if every Alertmanager of some
    /// block failed to accept them. Having no discovered Alertmanager does not count as a drop.
    bool countsDropsByBlock;
    /// Since 3.0: a reload keeps the discovered Alertmanagers of unchanged `alertmanagers` blocks.
    bool keepsKnownAlertmanagers;
    bool countsFailedAlerts; ///< Since 3.1: notifications_errors_total counts alerts, not requests.
    bool removesStaleNotifierMetrics; ///< Since 3.0: the series about a removed Alertmanager are deleted from /metrics.
    /// Since 3.10: each Alertmanager has its own queue and sender, so one that hangs does not delay the others.
    bool queuesByAlertmanager;
    /// Since 3.12: service discovery passes changed Alertmanager addresses to the notifier after 0.1 s. Earlier
    /// releases wait for the next 5 s tick.
    bool forwardsDiscoveryEarly;

    // Rules, labels and phases
    /// Before 2.53: a query sees series sorted by their labels. Later releases use the order of creation.
    bool sortsSeries;
    /// Since 3.0: environment variables ($NAME) in external labels are expanded without a feature flag.
    bool expandsExternalLabels;
    /// Since 3.0 (Debian's builds): the label hash for scrape and evaluation offsets prefixes each string with its
    /// length.
    bool hashesWithLengthPrefix;
    /// Since 2.53: an invalid duration is reported as `unknown unit "x" in duration "5x"`.
    bool reportsUnknownDurationUnit;
    /// If true, --enable-feature=pass-over-unsupported also ignores some supported configuration keys, for
    /// compatibility. Examples are service discovery, remote write and credentials. True only for Prometheus 2.42.
    bool skipsLegacyKeys;
    /// Whether an alert's `for` state is restored after a restart even if one of its labels is a template. False from
    /// 2.53 to 3.10.
    bool restoresTemplatedLabels;
    /// Since 3.11: a firing alert becomes pending again if a reload raises `for` above the alert's age.
    bool revertsFiringToPending;
    /// Since 3.5: an invalid rule file aborts startup with exit code 2 before any port is opened.
    bool validatesRulesBeforeListening;

    // Program and API
    /// Since 2.54: the remote write receiver validates the request headers and responds with 415 to unsupported ones.
    bool validatesRemoteWriteHeaders;
    /// Since 2.52: the error for an invalid range query names the parameter, as it does for an instant query.
    bool namesInvalidRangeParameter;
    bool logsSignalName; ///< Since 2.53: logs "Received an OS signal, exiting gracefully..." signal=terminated.
    /// Since 2.48: remote write obeys Retry-After after any failure, numbers its attempts, and counts drops by reason.
    bool alwaysHonorsRetryAfter;
    bool reportsDuplicateValues; ///< Since 2.50: the error for a second sample at the same timestamp shows both values.
    /// Since 3.0: a remote write error includes the full response body instead of its first line.
    bool reportsFullErrorBody;
    /// Since 3.0: log lines have Go's slog format (time=… level=INFO source=… msg=…) instead of ts=… caller=…
    /// level=info.
    bool logsAsSlog;

    /// Returns true if this release is `since` (305 for 3.5) or newer, and so has the keys, functions and flags added
    /// then.
    bool isAtLeast(int since) const { return since <= number; }
    /// Returns the User-Agent header of the server's requests.
    std::string userAgent() const { return "Prometheus/" + std::string(version); }
};

/// Returns the releases that a node can emulate, oldest first.
std::span<const Traits> releases();
const Traits& newestRelease();
/// Returns the release used by `halab prometheus` without --like and by lab nodes without `like`. It is the oldest one,
/// because existing labs and programs rely on its behaviour.
const Traits& defaultRelease();
/// Returns the emulated release with this name, such as "3.5", or nullptr if there is none.
const Traits* findRelease(std::string_view name);
/// Returns the release selected by --like, which may name a newer release than we emulate. Falls back to the default if
/// the value is empty or unknown.
const Traits& releaseFor(std::string_view like);
std::vector<std::string> releaseNames();

/// Returns the newest release that was compared with the real program. The course and the workshop use it.
const Traits& newestVerifiedRelease();
/// Returns true if `number` (see base/release_flag.h) is newer than every emulated release.
bool isFutureReleaseNumber(int number);
/// Returns true if `like` names a release that is newer than every emulated one, such as "3.17".
bool isFutureReleaseName(std::string_view like);
/// Returns the emulated release to use for a server of release `number`. Rounds up to the next emulated release, which
/// accepts all of the server's configuration keys. A 2.x release is never mapped to 3.x, so 2.55 gives 2.53. If
/// `number` is newer than all emulated releases, returns the newest traits with `isFutureRelease` set.
const Traits& closestRelease(int number);
/// Returns the value of the --like flag for emulating the Prometheus release `number`. This is the name of the closest
/// emulated release. If `number` is newer than all emulated releases, it is that version itself, such as "3.17".
std::string likeFlagValue(int number);

/// Returns the hint for a key or flag that needs a newer release: "it is known since 2.53, start with --like=3.5".
std::string knownSinceText(int since);

} // namespace halab::prometheus
