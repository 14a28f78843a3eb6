#pragma once

// alertmanager.yml as a value: strictly read, defaults filled in, printable.
// Source: Alertmanager 0.25 config/config.go, config/notifiers.go (spec §4).

#include "alertmanager/config/matcher_utf8.h"
#include "alertmanager/config/settings.h"
#include "alertmanager/timeinterval/time_interval.h"
#include "base/result.h"
#include "base/time.h"
#include "base/unknown_key.h"
#include "model/matcher.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

/// A node of the routing tree as written. What is not set is inherited (see dispatch/route.h).
struct RouteConfig {
    std::string receiver;
    std::vector<std::string> groupBy; ///< label names, or "..." alone
    bool groupsAllTogether = false; ///< `group_by: []`, in releases in which that empties an inherited list
    std::map<std::string, std::string> match, matchRe;
    std::vector<model::Matcher> matchers;
    std::vector<std::string> muteTimeIntervals, activeTimeIntervals;
    bool continues = false;
    std::vector<RouteConfig> routes;
    std::optional<Duration> groupWait, groupInterval, repeatInterval;
    std::map<std::string, std::string> labels; ///< templates; since 0.34
    int line = 0;
    std::map<std::string, int> lines; ///< of its keys

    /// match, match_re (anchored text as value) and matchers together, sorted.
    std::vector<model::Matcher> allMatchers() const;
};

struct InhibitRuleConfig {
    std::string name; ///< for people
    std::map<std::string, std::string> sourceMatch, sourceMatchRe, targetMatch, targetMatchRe;
    std::vector<model::Matcher> sourceMatchers, targetMatchers;
    std::vector<std::string> equal; ///< as written

    std::vector<model::Matcher> allSourceMatchers() const;
    std::vector<model::Matcher> allTargetMatchers() const;
};

/// One way to reach somebody: an entry of webhook_configs, slack_configs, …
struct IntegrationConfig {
    std::string type; ///< "webhook", "email", "slack" …: the log's and the metrics' word
    int index = 0; ///< within its type
    bool sendResolved = true;
    Settings settings;

    /// "webhook[0]"
    std::string label() const { return type + "[" + std::to_string(index) + "]"; }
};

struct ReceiverConfig {
    std::string name;
    std::map<std::string, std::string> labels; ///< by which receivers can be asked for; `name` is one of them
    std::vector<IntegrationConfig> integrations; ///< in the order of the pipeline's fan-out
};

struct NamedTimeInterval {
    std::string name;
    std::vector<TimeInterval> intervals;
};

struct Config {
    std::string file, original;
    Settings global;
    RouteConfig route;
    std::vector<InhibitRuleConfig> inhibitRules;
    std::vector<ReceiverConfig> receivers; ///< in file order
    std::vector<std::string> templates;
    std::vector<NamedTimeInterval> muteTimeIntervals, timeIntervals;
    Settings further; ///< `tracing` and `event_recorder`: read, checked and printed, no more
    MatcherNotices notices; ///< of matchers that the two ways of reading do not agree about
    std::vector<std::string> warnings; ///< what is no error but should be known, a sentence each
    std::vector<UnknownKey> unknownKeys; ///< passed over by a later release; `warnings` names them, too

    Duration resolveTimeout() const { return global.duration("resolve_timeout"); }
    const ReceiverConfig* receiver(std::string_view name) const;
    /// From both lists; nullptr if there is none of that name.
    const NamedTimeInterval* timeInterval(std::string_view name) const;
    /// First 6 bytes of the text's MD5 as a little-endian number (alertmanager_config_hash).
    double hash() const;
};

/// Reads and validates. Errors are the original's messages, with file, line and column where a
/// place is to blame.
/// `mode`: how matchers are read; 0.25 knows Classic only. `traits`: of the release that reads the file.
Result<Config> loadConfig(std::string_view text, std::string_view file, MatcherMode mode, const Traits& traits);
/// As that release reads it without further flags.
inline Result<Config> loadConfig(std::string_view text, std::string_view file, const Traits& traits)
{
    return loadConfig(text, file, matcherModeOf(traits), traits);
}

/// The effective configuration as `amtool config show` and the status API print it.
std::string printConfig(const Config& config);

} // namespace halab::alertmanager
