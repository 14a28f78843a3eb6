#pragma once

// Detects placeholders that a tool (envsubst, sed, Helm, Jinja, a secret store) fills in before a server reads the
// file.

#include "deploy/gaps.h"
#include "settings/source_value.h"

#include <string_view>
#include <vector>

namespace halab::deploy {

/// Returns true if `text` contains placeholder syntax such as ${NAME}, $NAME, {{ name }} or __NAME__. The servers' own
/// syntax does not count: $1, {{ $labels.job }}, {{ .Status }}.
bool hasPlaceholder(std::string_view text);
/// Returns true if `text` contains placeholder syntax such as ${NAME}, or looks like a value to be replaced by hand:
/// "<your URL>", SLACK_URL, "changeme".
bool mayBePlaceholder(std::string_view text);
/// Returns true if the whole document is a template that another tool renders into YAML.
bool isTemplateFile(const SourceDocument& document);

/// Returns true for the unquoted value in `key: {{ name }}`, which YAML parses as a map inside a map.
bool isUnquotedPlaceholder(const yaml::Node& node);

/// What a file is used for. The role determines which facts about the deployment become unknown if the file contains a
/// placeholder.
enum class FileRole { PrometheusConfiguration, AlertmanagerConfiguration, Rules, ScrapeJobs, ComposeService, Manifest };

/// Returns records of missing information (Gap) for the placeholders in `document`, such as ${NAME}. Placeholders that
/// affect the same ServerAspect and Gap::key share one record, which has the location of the first placeholder.
std::vector<Gap> findPlaceholderGaps(const SourceDocument& document, FileRole role);

} // namespace halab::deploy
