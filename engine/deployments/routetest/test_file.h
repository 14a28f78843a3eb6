#pragma once

// The data model and parser of notification test files. Two formats are supported: `tests` from Alertmanager's pull
// request 5175, extended with our own keys, and `verify` from its pull request 4822. See docs/notification-tests.md.

#include "alertmanager/config/matcher_utf8.h"
#include "prometheus/ruletest/test_file.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::routetest {

using StringList = std::vector<std::string>;

/// An input alert of a test case, with the expectations about it.
struct TestAlert {
    int line = 0;
    model::Labels labels;
    std::map<std::string, std::string> annotations;
    /// Whether the alert fires during the test case. If false, it inhibits no other alert, but its expectations, such
    /// as its receivers, are still checked.
    bool fires = true;
    /// When the alert ends, relative to the start of the test case. If std::nullopt, the alert fires throughout.
    std::optional<Duration> endsAfter;

    // The remaining fields are expectations about the alert at the start of the case.
    StringList expectedReceivers; ///< The receivers to which the alert must be routed. Not checked if empty.
    std::optional<bool> expectedInhibited, expectedSilenced, expectedMuted;
    std::optional<StringList> expectedMutedReceivers;
    /// The expected group_by labels, sorted by name. Holds either one list for all matching routes, or one list per
    /// route.
    std::vector<StringList> expectedGroupBy;

    bool hasExpectations() const;
};

struct TestSilence {
    int line = 0;
    std::vector<model::Matcher> matchers;
    /// When the silence ends, measured from the start of the test case. If std::nullopt, the silence never ends.
    std::optional<Duration> endsAfter;
};

/// An aggregation group that must have firing alerts at the end of the case.
struct ExpectedGroup {
    int line = 0;
    std::string receiver;
    model::Labels labels;
    int alertCount = 0; ///< The expected number of alerts in the group. 0 accepts any number.
};

struct ExpectedNotification {
    int line = 0;
    std::string receiver;
    /// The integration that must send the notification, such as "slack" or "slack[1]". If empty, any integration
    /// matches.
    std::string integration;
    std::string status = "firing";
    /// Substrings that the message must and must not contain.
    StringList contains, notContains;
    /// The time window in which the first matching notification must arrive: not before `after`, and not later than
    /// `within`. Both are measured from the start of the test case.
    std::optional<Duration> after, within;
    int count = 0; ///< The expected number of matching notifications. 0 means at least one.
};

struct RouteTestCase {
    int line = 0;
    std::string name;
    /// The start time from the `at` key, if it is set.
    std::optional<Time> at;
    Duration duration = std::chrono::hours{1};
    std::vector<TestAlert> alerts;
    std::vector<TestSilence> silences;
    prometheus::RuleTestGroup series; ///< The input series for the rules, with their interval and the external labels.
    std::optional<std::vector<ExpectedGroup>> expectedGroups;
    std::optional<std::vector<ExpectedNotification>> expectedNotifications;

    /// Returns the simulated time at which the test case starts. If the case does not set `at`, a fixed date is used,
    /// so that the test result does not depend on the current date.
    Time start() const { return at.value_or(Time{std::chrono::seconds{1'767'225'600}}); }
};

struct RouteTestFile {
    /// A path relative to the working directory, and the line of the test file that names it.
    struct PathEntry {
        std::string path;
        int line = 0;
    };

    std::string name;
    /// The Alertmanager configuration from `config_file`. The path is empty if the key is missing.
    PathEntry config;
    /// Glob patterns for the Prometheus rule files and the notification template files.
    std::vector<PathEntry> ruleFiles, templateFiles;
    Duration evaluationInterval = std::chrono::minutes{1};
    std::vector<RouteTestCase> cases;
};

/// Parses a test file strictly. An unknown key, a file without cases and a case without expectations are errors, which
/// include their location.
Result<RouteTestFile> parseTestFile(std::string_view text, const std::string& name, alertmanager::MatcherMode mode);

} // namespace halab::routetest
