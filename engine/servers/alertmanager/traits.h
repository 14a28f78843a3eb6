#pragma once

// The Alertmanager releases that a node can emulate, and the differences between them. To branch on a behaviour, use
// its named flag in Traits. Compare versions only to find out whether a configuration key, a command-line flag or a
// metric exists. Behaviours up to 0.33 were observed in the real programs; later ones were taken from the source code.

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

/// Minor version numbers for Traits::isAtLeast().
inline constexpr int v0_26 = 26, v0_27 = 27, v0_28 = 28, v0_29 = 29, v0_30 = 30, v0_31 = 31, v0_32 = 32, v0_33 = 33,
                     v0_34 = 34;

/// The behaviours of one Alertmanager release. Each flag's comment names the version in which the behaviour changed.
struct Traits {
    /// The name of the Alertmanager release, such as "0.33". The --like flag selects the release to emulate by this
    /// name.
    std::string_view name;
    std::string_view version; ///< The version that the API reports, such as "0.33.1".
    int minor; ///< The minor version number, such as 33.
    bool isVerified; ///< Whether the emulation was compared with the real program.
    /// True for the placeholder that stands for any release newer than newestRelease(). The placeholder has the name
    /// and behaviours of newestRelease(). It ignores unknown keys and features (Config::unknownKeys).
    bool isFutureRelease;

    // Matchers and routes
    /// Since 0.27: matchers and label names may contain any UTF-8. If the UTF-8 matcher parser and the classic matcher
    /// parser disagree, the classic parser's result is used.
    bool supportsUtf8;
    bool emptyGroupByResets; ///< Since 0.31: `group_by: []` in a child route clears the inherited list.
    bool hasRouteLabels; ///< Since 0.34: routes have labels, which are templates and are sent with each notification.

    // Groups and notifications
    /// Since 0.32: a group is deleted once its last alert is notified as resolved, not by a later cleanup.
    bool deletesEmptyGroupsAtOnce;
    /// Since 0.30: only the alert that creates a group can make the group skip group_wait. Alerts that join the group
    /// later cannot.
    bool onlyFirstAlertSkipsGroupWait;
    /// Since 0.32: repeat_interval is measured at the flush's timer tick, not after the peer wait.
    bool measuresRepeatAtTick;
    bool hasNotificationReason; ///< Since 0.32: a notification states why it is sent (notification_reason).
    bool keepsErrorOnTimeout; ///< Since 0.28: an attempt that times out does not replace the previous attempt's error.
    bool countsTimeoutAsAttempt; ///< Before 0.33: the timeout error reports one attempt more than there were requests.
    /// Since 0.30: among source alerts with equal labels, an inhibit rule remembers only the one that ends last.
    bool inhibitsByOneSource;

    // API
    bool servesApiV1; ///< Before 0.27: API v1 is served. Later releases respond with 410.
    /// Since 0.28: an alert's status in the API has the field mutedBy, and a query for alert groups can exclude muted
    /// groups.
    bool reportsMutedBy;
    bool usesInvalidSilencePrefix; ///< Since 0.28: errors start with "invalid silence: …", not "silence invalid: …".
    /// Since 0.32: silences are stored as sets of matchers, and error messages refer to those sets.
    bool hasMatcherSets;
    bool hasSilenceAnnotations; ///< Since 0.32: the API accepts and returns annotations on silences.
    bool hasReceiverLabels; ///< Since 0.33: receivers have labels, by which API lists can be filtered.
    bool returns404ForUnknownSilence; ///< Since 0.26: expiring an unknown silence returns 404, not 500.
    bool joinsErrorsByLine; ///< Since 0.32: multiple errors are separated by newlines, not by semicolons.
    /// Since 0.33: a CORS preflight gets status 204, and its method and header names must match exactly, including
    /// case.
    bool hasStrictPreflight;
    /// Since 0.33: the 404 response for a missing file of the web UI has no headers that forbid caching.
    bool allowsCachingNotFound;
    bool acceptsDateOnly; ///< Since 0.28: a timestamp may be a date without a time.
    bool usesJsonV2; ///< Since Debian's 0.33: built with Go's encoding/json v2, whose errors include the location.
    bool forbidsCaching; ///< Since 0.26: every API v2 response has Cache-Control: no-store.

    // Configuration
    /// True if the emulation also supports integration types that only later releases have. They can be configured, and
    /// they send notifications. Set only for 0.25.
    bool acceptsNewerIntegrations;
    /// Before 0.28: `receivers` and `inhibit_rules` are lists of pointers, and a null entry crashes the real program.
    bool listsHoldPointers;
    /// Since 0.32: error messages name separate Go packages for some types: webhook.plain, not config.plain.
    bool splitsPackages;
    /// Since 0.28: the printed configuration shows the TLS min_version by name (TLS12) instead of by number (771).
    bool printsTlsNames;
    bool printsNullSecrets; ///< Since 0.28: an empty secret is printed as null, not as "".
    /// Since 0.28: an invalid label name in an inhibit rule's `equal` list is rejected when the rule is validated.
    /// Earlier releases report a generic label name error.
    bool checksEqualInRule;

    // Receivers and templates
    bool forwardsCredentialsOnRedirect; ///< Before 0.33: passwords and tokens follow a redirect to any host.
    /// Since 0.28: newer libraries word the errors about certificates and their files differently.
    bool usesNewTlsErrors;
    bool redactsWebhooks; ///< Since 0.26: a webhook's error message omits the URL.
    /// Since 0.26: Slack's response body is checked, because Slack can reject a message with status 200.
    bool checksSlackResponseBody;
    bool trimsOpsgenieKeys; ///< Since 0.26: an Opsgenie key that is read from a file loses its trailing newline.
    /// Since 0.26: a template can print a complete set of labels or annotations as name/value pairs.
    bool printsLabelsAsPairs;
    bool truncatesDiscordTexts; ///< Since 0.27: texts are truncated to Discord's limits.
    /// Since 0.28: the WeChat integration reads errors from the response fields that the service (WeCom) really sends:
    /// `errcode`, not `code`.
    bool readsWechatErrcode;
    bool failsOnTelegramTemplateError; ///< Since 0.28: a failing Telegram template is an error, not an empty message.
    bool rendersWebexRoom; ///< Since 0.28: Webex's room_id is a template.
    bool usesAwsSdkV2; ///< Since 0.29: SNS requests have additional headers, and a failing template is an error.
    bool rendersWebhookUrl; ///< Since 0.31: a webhook's url is a template.
    /// Since 0.33: a Slack message is still sent if one of its templates fails. The failed field and all fields
    /// rendered after it are empty.
    bool ignoresSlackTemplateErrors;
    /// Since 0.32: if an HTML message is too long for Telegram, an explanation is sent instead. HTML cannot be
    /// truncated.
    bool replacesLongTelegramHtml;
    bool usesHttpsEmailSchema; ///< Since 0.28: the default e-mail template refers to schema.org with https.

    // Cluster and program
    /// Since Debian's build of Alertmanager 0.28: a peer that left the gossip cluster is forgotten after 30 s.
    bool forgetsLeftMembers;
    /// Since 0.33: the configuration is read first at startup. If it is invalid, Alertmanager joins no cluster and
    /// writes no files.
    bool readsConfigFirst;
    /// Since 0.26: loading the configuration warns if repeat_interval is below group_interval.
    bool warnsOfShortRepeats;
    bool hasReasonMetrics; ///< Since 0.28: /metrics counts maintenance runs, muted alerts, and failures by reason.
    /// Since 0.33: /metrics has series for API v2 responses, limits and the alerts in groups. It no longer has
    /// alertmanager_marked_alerts.
    bool hasApiResponseMetrics;
    bool logsAlertCounts; ///< Since 0.33: a flush logs the number of alerts per name instead of listing them.
    /// Since 0.34: a failed notification has the reason authError if the HTTP status is 401 or 403, and rateLimited if
    /// it is 429.
    bool hasAuthAndRateLimitReasons;
    /// Since 0.34: the log lines for a shutdown and for a failed start have changed, and leaving the cluster is the
    /// last step of a shutdown.
    bool usesNewShutdownSequence;
    bool logsAsSlog; ///< Since 0.28: log lines read time=… level=INFO source=… msg=…, not ts=… caller=… level=info.

    /// Returns true if this is version 0.`minorVersion` or later, and so has the keys and flags introduced then.
    bool isAtLeast(int minorVersion) const { return minorVersion <= minor; }
};

/// Returns the releases that a node can emulate, oldest first.
std::span<const Traits> releases();
const Traits& newestRelease();
/// Returns the Alertmanager release to emulate if none is selected by --like or by a lab node's `like` key. The default
/// is the oldest release, because labs and programs that name no release rely on its behaviour.
const Traits& defaultRelease();
/// Returns the release with exactly this name, such as "0.33", or nullptr if there is none.
const Traits* findRelease(std::string_view name);
/// Returns the release selected by --like, which may name a newer release than we know. Falls back to the default if
/// the value is empty or unknown.
const Traits& releaseFor(std::string_view like);
std::vector<std::string> releaseNames();

/// Returns the newest Alertmanager release whose emulation was verified against the real program. The course and the
/// workshop use this release.
const Traits& newestVerifiedRelease();
/// Returns true if release `number` (see base/release_flag.h) is newer than all that a node can emulate.
bool isFutureReleaseNumber(int number);
/// Returns true if `like` names a release newer than all that a node can emulate, such as "0.35".
bool isFutureReleaseName(std::string_view like);
/// Returns the release to emulate for a server of release `number`. This is the oldest emulated release that is not
/// older than `number`, so it knows all of the server's keys. If `number` is newer than all emulated releases, returns
/// the newest release with `isFutureRelease` set.
const Traits& closestRelease(int number);
/// Returns the value of --like, the flag that selects the release to emulate, for release `number`. This is the name of
/// closestRelease(). If `number` is newer than all emulated releases, it is the version itself, such as "0.35".
std::string likeFlagValue(int number);

/// Returns the hint for a key or flag of a later release: "it is known since 0.31, start with --like=0.33".
std::string knownSinceText(int since);

} // namespace halab::alertmanager
