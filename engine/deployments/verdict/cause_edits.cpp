#include "verdict/cause_edits.h"

#include "base/text.h"
#include "lint/advice.h"

#include <algorithm>

namespace halab::verdict {

void addEdit(RootCause& cause, std::optional<edit::TextEdit> edit)
{
    if (edit && !cause.repair)
        cause.repair = DrillRepair{};
    if (edit)
        cause.repair->edits.push_back(std::move(*edit));
}

void addLocation(const FindingContext& context, RootCause& cause, const SourceLocation& location)
{
    constexpr std::size_t locationsMax = 4, lineBytesMax = 300;
    const auto isSameLine = [&](const QuotedLocation& quoted) {
        return quoted.location.file == location.file && quoted.location.line == location.line;
    };
    if (location.file.empty() || cause.locations.size() >= locationsMax ||
        std::ranges::any_of(cause.locations, isSameLine))
        return;
    const auto line = trimmed(context.view.files().lineAt(location));
    cause.locations.push_back({.location = location, .lineText = line.size() > lineBytesMax ? "" : std::string(line)});
}

void setFlag(const FindingContext& context, RootCause& cause, deploy::ServerKind kind, std::string_view flag,
    const std::string& value)
{
    for (const std::string& node : context.nodes(kind))
        if (const deploy::SourceValue* flagValue = context.server(node).flag(flag)) {
            addLocation(context, cause, flagValue->location);
            for (const std::string& name : {std::string(flag) + "=", std::string(flag) + ": "})
                addEdit(
                    cause, context.view.files().replace(flagValue->location, name + flagValue->value, name + value));
        }
}

void trySettings(RootCause& cause, std::vector<SettingChange> settings)
{
    if (!cause.repair)
        cause.repair = DrillRepair{.edits = {}, .changedLines = {}, .settings = std::move(settings)};
}

const lint::CheckFinding* addCheckFinding(
    const FindingContext& context, RootCause& cause, std::initializer_list<std::string_view> rules)
{
    for (const std::string_view id : rules) {
        const auto first = std::ranges::find(context.checkFindings, id, &lint::CheckFinding::rule);
        if (first == context.checkFindings.end())
            continue;
        cause.advice = first->fix;
        cause.checkRules.push_back(id);
        for (const lint::CheckFinding& finding : context.checkFindings)
            if (finding.rule == id) {
                addLocation(context, cause, finding.location);
                addEdit(cause, finding.repair);
            }
        return &*first;
    }
    return nullptr;
}

void useAdviceOfRule(
    const FindingContext& context, RootCause& cause, const lint::LintRule& rule, const std::string& node)
{
    if (auto advice = lint::adviceFor(rule, context.view.deployment(), context.server(node)); !advice.empty())
        cause.advice = std::move(advice);
}

} // namespace halab::verdict
