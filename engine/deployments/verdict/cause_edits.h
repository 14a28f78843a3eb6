#pragma once

// Adds source locations, edits and advice to a diagnosed RootCause. The detectors and the repairs of repairs.h use
// these functions, which know nothing about a particular cause.

#include "lint/rule.h"
#include "verdict/cause.h"
#include "verdict/finding_context.h"

#include <optional>

namespace halab::verdict {

/// Adds `edit`, if there is one, to the repair that `cause` suggests.
void addEdit(RootCause& cause, std::optional<edit::TextEdit> edit);

/// Adds `location` and the text of its line to `cause`. Does nothing if `cause` already has that line or has four
/// locations.
void addLocation(const FindingContext& context, RootCause& cause, const SourceLocation& location);
/// Adds the results of `halab check` to `cause`. Uses the first rule in `rules` that has findings, and copies their
/// locations, edits and advice. Returns that rule's first finding, or nullptr if no rule has any.
const lint::CheckFinding* addCheckFinding(
    const FindingContext& context, RootCause& cause, std::initializer_list<std::string_view> rules);

/// Replaces the advice with that for the lint rule `rule`, if there is one in the syntax of the file that defines
/// `node`.
void useAdviceOfRule(
    const FindingContext& context, RootCause& cause, const lint::LintRule& rule, const std::string& node);

/// Lets the drill try `settings`, unless `cause` already has edits that make the change in the user's files.
void trySettings(RootCause& cause, std::vector<SettingChange> settings);

/// Suggests changing `flag` to `value` on every server of this kind that already sets the flag, on a command
/// line or as a key in lab.yaml.
void setFlag(const FindingContext& context, RootCause& cause, deploy::ServerKind kind, std::string_view flag,
    const std::string& value);

} // namespace halab::verdict
