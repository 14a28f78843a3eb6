#pragma once

// One-line flaws in the ferry's deployments that lose a notification, at once or after one failure.

#include "base/text.h"
#include "deploy/ferry_deployments.h"

#include <random>
#include <string>
#include <vector>

namespace halab::test::ferry {

enum class Platform { Both, Compose, Operator };

/// In `after`, "@" stands for a machine's address. Without `after`, the word between "<" and ">" is mistyped.
struct Mutation {
    Platform platform;
    std::string before, after = {};
};

inline std::vector<Mutation> mutations()
{
    using enum Platform;
    return {
        {Both, "- matchers: [severity=<critical>]"},
        {Both, "- matchers: [<severity>=critical]"},
        {Both, "[severity=~<critical>|"},
        {Both, "[crew=<deck>]"},
        {Both, "[alertname=<Watchdog>]"},
        {Both, "0m, labels: {severity: <critical>}"},
        {Both, "\"__<subject>\""},
        {Both, "{{ .<Status> }}"},
        {Both, "{{ .Status }}", "{{ .Status | shout }}"},
        {Both, "continue: true", "continue: false"},
        {Both, "receiver: pager", "receiver: log"},
        {Both, "pagerduty_configs:", "#"},
        {Both, "{severity: none}", "{severity: fatal}"},
        {Both, "source_matchers: [severity=fatal]", "source_matchers: [severity!=info]"},
        {Both, "active_time_intervals: [shift]", "mute_time_intervals: [week]"},
        {Both, "[severity=fatal]", "[severity=critical]"},
        {Compose, "job_name: <ramp>"},
        {Compose, "job=\"<rope>\""},
        {Compose, "[<rules>.yml]"},
        {Compose, "regex: replica", "regex: replica|severity"},
        {Compose, "action: labeldrop, regex: replica", "action: drop, source_labels: [alertname], regex: Ramp.*"},
        {Compose, "job_name: ramp,",
            "job_name: ramp, metric_relabel_configs: [{action: drop, source_labels: [__name__], regex: ramp_.*}],"},
        {Compose, "'10.7.0.1:9093', '10.7.0.2:9093'", "'@:9093'"},
        {Compose, "10.7.0.2:9093", "10.7.0.2:9094"},
        {Compose, "scheme: http", "scheme: https"},
        {Compose, "scheme: http", "path_prefix: /horn"},
        {Compose, "basic_auth_users: {}", "basic_auth_users: {mate: hash}"},
        {Compose, "resolve_timeout: 5m", "http_config: {proxy_url: 'http://@:3128'}"},
        {Compose, "smtp.example", "@"},
        {Compose, "ramp.example", "@"},
        {Compose, "deck.example", "@:8065"},
        {Compose, "deck.example", "localhost:8065"},
        {Operator, "port: <api>, namespace"},
        {Operator, "namespace: <dock>}]"},
        {Operator, "[{name: <horns>,"},
        {Operator, "ruleSelector: {matchLabels: {line: <ferry>"},
        {Operator, "name: <prometheus>}"},
        {Operator, "{port: 9093}", "{port: 80}"},
        {Operator, "2 # eyes", "1"},
        {Operator, "2 # horns", "1"},
        {Operator, "affinity:", "#"},
    };
}

inline Mutation instantiate(Mutation mutation, std::mt19937& random)
{
    if (mutation.platform == Platform::Both)
        mutation.platform = random() % 2 == 0 ? Platform::Compose : Platform::Operator;
    if (mutation.after.empty()) {
        const auto begin = mutation.before.find('<'), length = mutation.before.find('>') - begin - 1;
        mutation.after = mutation.before.erase(begin, 1).erase(begin + length, 1);
        const auto at = begin + random() % length;
        mutation.after.replace(at, 1, random() % 2 == 0 ? 0 : 2, mutation.before[at]);
    }
    replaceAll(mutation.after, "@", random() % 2 == 0 ? "10.7.0.1" : "10.7.0.2");
    return mutation;
}

inline edit::FileTexts filesOf(Platform platform)
{
    return platform == Platform::Compose ? composeFiles() : operatorFiles();
}

} // namespace halab::test::ferry
