#pragma once

// Rule files as values. Source of format and messages: Prometheus model/rulefmt, of the release that is asked for.

#include "base/result.h"
#include "base/time.h"
#include "base/unknown_key.h"
#include "model/labels.h"
#include "prometheus/traits.h"
#include "promql/semantics.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::prometheus {

using Texts = std::vector<std::pair<std::string, std::string>>; ///< name and text, sorted by name

struct RuleConfig {
    std::string record; ///< exactly one of the two is set
    std::string alert;
    std::string expr;   ///< as written
    Duration holdDuration{};
    Duration keepFiringFor{};
    model::Labels labels; ///< templates, for alerts; with those of the group
    Texts annotations;    ///< templates
    Texts labelTexts;     ///< like labels, with the empty ones, which remove a label

    const std::string& name() const { return alert.empty() ? record : alert; }
    bool operator==(const RuleConfig&) const = default;
};

struct RuleGroupConfig {
    std::string name;
    std::string file;    ///< as the pattern found it; part of the group's identity and phase
    Duration interval{}; ///< 0: the global evaluation_interval
    std::optional<Duration> queryOffset; ///< how far back its rules ask; else the global rule_query_offset
    long long limit = 0;
    std::vector<RuleConfig> rules;

    bool operator==(const RuleGroupConfig&) const = default;
};

/// Reads one file. All errors of a file come as lines of one message, each beginning with `FILE: `.
/// `ignoresUnknownFields`: keys that no rule file has, which other programs read, are no errors.
/// `unknownKeys` gets those that a later release has passed over (Traits::isFutureRelease).
Result<std::vector<RuleGroupConfig>> readRuleFile(std::string_view text, std::string_view file, const Traits& traits,
    const promql::Semantics& semantics, bool ignoresUnknownFields = false,
    std::vector<UnknownKey>* unknownKeys = nullptr);

} // namespace halab::prometheus
