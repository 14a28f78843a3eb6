#pragma once

// Tests of notifications as values. Two formats are read: `tests` of Alertmanager's pull request 5175, with further
// keys of our own, and `verify` of its pull request 4822. docs/notification-tests.md describes them.

#include "alertmanager/config/matcher_utf8.h"
#include "prometheus/ruletest/test_file.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::routetest {

using Names = std::vector<std::string>;

struct TestAlert {
    int line = 0;
    model::Labels labels;
    std::map<std::string, std::string> annotations;
    bool fires = true; ///< false: it is only asked about, and inhibits nothing
    std::optional<Duration> endsAfter;

    // What is expected of it at the start of the case.
    Names receivers; ///< empty: nothing
    std::optional<bool> isInhibited, isSilenced, isMuted;
    std::optional<Names> mutedReceivers;
    std::vector<Names> groupBy; ///< sorted; one list for all of its routes, or one for each

    bool expects() const;
};

struct TestSilence {
    int line = 0;
    std::vector<model::Matcher> matchers;
    std::optional<Duration> endsAfter;
};

struct ExpectedGroup {
    int line = 0;
    std::string receiver;
    model::Labels labels;
    int alerts = 0; ///< 0: any number
};

struct ExpectedNotification {
    int line = 0;
    std::string receiver;
    std::string integration; ///< "slack" or "slack[1]"; empty: any
    std::string status = "firing";
    Names contains, lacks;
    std::optional<Duration> after, within; ///< of the first one that fits
    int count = 0; ///< of those that fit; 0: one or more
};

struct TestCase {
    int line = 0;
    std::string name;
    std::optional<Time> at;
    Duration duration = std::chrono::hours{1};
    std::vector<TestAlert> alerts;
    std::vector<TestSilence> silences;
    prometheus::RuleTestGroup series; ///< its input, with interval and external labels
    std::optional<std::vector<ExpectedGroup>> groups;
    std::optional<std::vector<ExpectedNotification>> notifications;

    /// Without `at` it is always the same time, so that the result does not depend on the day.
    Time start() const { return at.value_or(Time{std::chrono::seconds{1'767'225'600}}); }
};

struct TestFile {
    /// A path as it is seen from the working folder.
    struct Path {
        std::string path;
        int line = 0;
    };

    std::string name;
    Path config;
    std::vector<Path> ruleFiles, templateFiles; ///< patterns
    Duration evaluationInterval = std::chrono::minutes{1};
    std::vector<TestCase> cases;
};

/// Strictly: an unknown key, a file without cases and a case that expects nothing are errors, each with its place.
Result<TestFile> readTestFile(std::string_view text, const std::string& name, alertmanager::MatcherMode mode);

} // namespace halab::deploy::routetest
