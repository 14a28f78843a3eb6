#pragma once

// The releases of Alertmanager that a node can answer as, and what differs between them. The parts of a node ask for a
// behaviour by its name, and by a version only for what came with it: a key, a flag, a metric. Each behaviour up to
// 0.33 was seen in the real programs. Later ones were read in the source.

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

/// The release numbers that Traits::knows() is asked about.
inline constexpr int v0_28 = 28, v0_29 = 29, v0_30 = 30, v0_31 = 31, v0_32 = 32, v0_33 = 33, v0_34 = 34;

/// A release as its behaviours. The number behind a behaviour is the first version that has it.
struct Traits {
    std::string_view name; ///< "0.33", of --like
    std::string_view version; ///< "0.33.1", as the API says it
    int minor; ///< of the version, for knows()
    bool isCompared; ///< with the real program
    /// It stands for all releases after the newest: it has the newest one's name and behaviours, and passes over keys
    /// and features that it does not know (Config::unknownKeys).
    bool isLater;

    // Matchers and routes
    bool readsUtf8; ///< 0.27: matchers and names of labels may be any UTF-8, with the classic way where both disagree
    bool emptyGroupByResets; ///< 0.31: `group_by: []` of a child route empties the list that it would inherit
    bool hasRouteLabels; ///< 0.34: routes have labels, which are templates and go with each notification

    // Groups and notifications
    bool emptyGroupsEnd; ///< 0.32: a group ends when its last alert is told as resolved, not at a clean-up later
    bool onlyFounderHurries; ///< 0.30: only the alert that founds a group can make its first flush come at once
    bool repeatsByTick; ///< 0.32: repeat_interval is measured at the flush's tick, not after the wait for the peers
    bool tellsReason; ///< 0.32: a message says why it is sent (notification_reason)
    bool keepsLastAnswer; ///< 0.28: an attempt that the time limit ends does not replace the error of the one before
    bool countsLastLook; ///< until 0.33: an error at the time limit names one attempt more than there were requests
    bool inhibitsByOneSource; ///< 0.30: of several sources with equal labels, a rule remembers the one that ends last

    // API
    bool servesApiV1; ///< until 0.27, which answers 410
    bool tellsMutedBy; ///< 0.28: an alert's status has mutedBy, and groups can be asked for without muted ones
    bool saysInvalidSilence; ///< 0.28: "invalid silence: …", not "silence invalid: …"
    bool hasMatcherSets; ///< 0.32: silences are written, and complained about, as sets of matchers
    bool hasSilenceAnnotations; ///< 0.32: silences take and give annotations
    bool hasReceiverLabels; ///< 0.33: receivers have labels, by which lists can be asked
    bool missesSilencesWith404; ///< 0.26: the end of an unknown silence is answered with 404, not with 500
    bool joinsErrorsByLine; ///< 0.32: several complaints stand in lines of their own, not behind semicolons
    bool takesPreflightsLiterally; ///< 0.33: a browser's preflight is answered with 204, and read letter by letter
    bool letsCacheMissing; ///< 0.33: what the page lacks has no headers against caches
    bool takesDates; ///< 0.28: a time may be a date alone
    bool readsJsonV2; ///< 0.33 in Debian: built with Go's second encoding/json, whose complaints say where
    bool forbidsCaching; ///< 0.26: every answer of API v2 says Cache-Control: no-store

    // Configuration
    bool readsLaterReceivers; ///< whole receivers of later versions are read and sent, too
    bool listsHoldPointers; ///< until 0.28: a null in `receivers` or `inhibit_rules` ends the program
    bool splitsPackages; ///< 0.32: messages name the packages of some types: webhook.plain, not config.plain
    bool printsTlsNames; ///< 0.28: min_version is printed as TLS12, not as 771
    bool printsNullSecrets; ///< 0.28: an empty secret is printed as null, not as ""
    bool checksEqualInRule; ///< 0.28: a wrong name in `equal` is a complaint of the rule, not of the name

    // Receivers and templates
    bool trustsRedirects; ///< until 0.33: passwords and tokens follow a redirect to any host
    bool saysLaterTls; ///< 0.28: later libraries find other words for certificates and their files
    bool redactsWebhooks; ///< 0.26: the failure of a webhook does not say where it was sent
    bool readsSlackAnswers; ///< 0.26: Slack answers 200 also where it takes no message
    bool trimsOpsgenieKeys; ///< 0.26: of a file, whose last line has an end
    bool showsPairs; ///< 0.26: labels and annotations can be printed as a whole
    bool cutsDiscordTexts; ///< 0.27: to what Discord takes
    bool knowsWechatErrors; ///< 0.28: by the names that WeCom gives them
    bool refusesBadTelegrams; ///< 0.28: a template that fails is an error, not an empty message
    bool rendersWebexRoom; ///< 0.28: room_id is a template
    bool usesAwsSdkV2; ///< 0.29: requests to SNS have further headers, and a template that fails is an error
    bool rendersWebhookUrl; ///< 0.31: url is a template
    bool sendsHalfSlackMessages; ///< 0.33: a template that fails leaves its text, and all further ones, empty
    bool explainsLongTelegrams; ///< 0.32: instead of too long HTML, which cannot be cut, a sentence is sent
    bool mailsNameHttps; ///< 0.28: the vocabulary of the default e-mail is named with https

    // Cluster and program
    bool forgetsLeftMembers; ///< 0.28 in Debian: members that left are forgotten after 30 s
    bool readsConfigFirst; ///< 0.33: with a bad configuration a node joins nobody and writes no files
    bool warnsOfShortRepeats; ///< 0.26: a repeat_interval below group_interval is warned of when the file is read
    bool countsReasons; ///< 0.28: /metrics has maintenance, muted alerts, and failures by reason
    bool countsRequests; ///< 0.33: /metrics has API v2 by answers, limits, and alerts in groups, and no marked ones
    bool countsLoggedAlerts; ///< 0.33: lines of a flush say how many alerts there are of each name, not which
    bool namesRefusals; ///< 0.34: a failure by 401 or 403 has the reason authError, by 429 rateLimited
    bool endsAsApp; ///< 0.34: other lines of a stop and of a failed start; it leaves the cluster last
    bool logsAsSlog; ///< 0.28: time=… level=INFO source=… msg=…, not ts=… caller=… level=info

    /// Whether a key or a flag that came with version 0.`since` is known.
    bool knows(int since) const { return since <= minor; }
};

/// Those that a node can answer as, from the oldest to the newest.
std::span<const Traits> releases();
const Traits& newestRelease();
/// Of who names none: `halab alertmanager` without --like, and nodes of labs without `like`. It is the oldest, since
/// labs and programs were written against it before there was a choice.
const Traits& usualRelease();
/// Null for another word than "0.33" and its like.
const Traits* releaseNamed(std::string_view name);
/// Of --like, also of a later release: the usual one where nothing is said, or nothing that is known.
const Traits& releaseFor(std::string_view like);
std::vector<std::string> releaseNames();

/// The newest that was compared with the real program. The course and the workshop run it.
const Traits& newestComparedRelease();
/// Whether a release (a number as in base/release_flag.h) is newer than all that a node can answer as.
bool isLaterRelease(int number);
/// Whether `like` names such a release: "0.35".
bool namesLaterRelease(std::string_view like);
/// As which a server of this release is read and run: the next one, which knows all of its keys. For a later release
/// it is the newest one with `isLater` set, never an older one.
const Traits& closestRelease(int number);
/// What --like has to say for that: the name of closestRelease(), or "0.35" for a later release.
std::string likeOf(int number);

/// What is said about a key or a flag that came later: "it is known since 0.31, start with --like=0.33".
std::string knownSinceText(int since);

} // namespace halab::alertmanager
