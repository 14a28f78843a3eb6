#pragma once

// Texts that somebody fills in before a server reads them: envsubst, sed, Helm, Jinja, a store of secrets.

#include "deploy/gaps.h"
#include "deploy/place.h"

#include <string_view>
#include <vector>

namespace halab::deploy {

/// By its form: ${NAME}, $NAME, {{ name }}, __NAME__. Not the servers' own: $1, {{ $labels.job }}, {{ .Status }}.
bool hasPlaceholder(std::string_view text);
/// Also what only a reader takes for one: "<your URL>", SLACK_URL, "changeme".
bool mayBePlaceholder(std::string_view text);
/// Whether a whole file is made into YAML by somebody else.
bool isTemplateFile(const Document& document);

/// `key: {{ name }}`, which YAML takes for a map in a map.
bool isBarePlaceholder(const yaml::Node& node);

enum class FileRole { PrometheusConfiguration, AlertmanagerConfiguration, Rules, Jobs, ComposeService, Manifest };

/// One gap for each aspect that placeholders in a file hide, at the first of them.
std::vector<Gap> placeholdersIn(const Document& document, FileRole role);

} // namespace halab::deploy
