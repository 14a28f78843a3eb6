#include "lab/evidence/evidence.h"

#include "base/gotext.h"
#include "host/vocabulary.h"
#include "lab/evidence/silence_effect.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace evidence_detail {

std::optional<std::string> placeholder(std::string name, const Evidence& evidence)
{
    const bool web = name.ends_with(".web");
    if (web)
        name.resize(name.size() - 4);
    const auto& exercise = evidence.exercise();
    std::optional<std::string> value;
    if (const auto found = exercise.values.find(name); found != exercise.values.end())
        value = found->second;
    else if (auto variable = exercise.variable(name, evidence.seed()); !variable.empty())
        value = variable;
    else if (exercise.node(name))
        value = name;
    else if (isRole(name) || name == "attempt_suffix")
        value = evidence.role(name);
    if (!value || !web)
        return value;
    const auto* node = exercise.node(*value);
    return node ? std::optional(*value + ":" + std::to_string(node->webPort)) : std::nullopt;
}

/// "a, b" or "a,b" holds "b".
bool listHolds(const std::string& list, const std::string& value)
{
    for (std::size_t at = list.find(value); at != std::string::npos; at = list.find(value, at + 1)) {
        const bool begins =
            at == 0 || list[at - 1] == ',' || list[at - 1] == ' ' || list[at - 1] == '"' || list[at - 1] == '[';
        const auto end = at + value.size();
        const bool ends =
            end == list.size() || list[end] == ',' || list[end] == ' ' || list[end] == '"' || list[end] == ']';
        if (begins && ends)
            return true;
    }
    return false;
}

} // namespace evidence_detail

bool isToldByPrograms(std::string_view kind)
{
    static constexpr std::array<std::string_view, 10> untold{kind::notifyWait, kind::clusterPosition, kind::gossipSend,
        kind::gossipReceive, kind::gossipDropped, kind::gossipOversized, kind::memberConfirmed, kind::memberRefuted,
        kind::alertMerged, kind::notificationRequest};
    return std::ranges::find(untold, kind) == untold.end();
}

std::optional<std::string> resolveName(const std::string& text, const Evidence& evidence)
{
    if (isRole(text) && !evidence.exercise().node(text))
        return evidence.role(text);
    std::string out;
    std::size_t from = 0;
    for (std::size_t at = text.find("{{"); at != std::string::npos; at = text.find("{{", from)) {
        const auto end = text.find("}}", at);
        if (end == std::string::npos)
            break;
        const auto value = evidence_detail::placeholder(text.substr(at + 2, end - at - 2), evidence);
        if (!value)
            return std::nullopt;
        out += text.substr(from, at - from) + *value;
        from = end + 2;
    }
    return out + text.substr(from);
}

std::optional<std::string> resolveValue(const std::string& text, const Evidence& evidence)
{
    return canNameNode(text) ? text : resolveName(text, evidence);
}

bool isNamed(const std::string& node, const std::string& reference, const Evidence& evidence)
{
    return reference == "any" ? evidence.exercise().node(node) != nullptr : resolveName(reference, evidence) == node;
}

bool wasNamed(const std::string& node, const std::string& reference, const Event& when, const Evidence& evidence)
{
    if (reference != "elected" || evidence.exercise().node(reference) != nullptr)
        return isNamed(node, reference, evidence);
    const auto* election =
        evidence.events().last(kind::replicaElected, [&](const Event& one) { return one.id < when.id; });
    return election != nullptr && field::from(*election) == node;
}

bool fits(const Event& event, const EventPattern& pattern, const Evidence& evidence)
{
    if (event.kind != pattern.kind || (!pattern.reason.empty() && event.reason != pattern.reason))
        return false;
    if (!pattern.node.empty() && !wasNamed(event.node, pattern.node, event, evidence))
        return false;
    for (const auto& [name, wanted] : pattern.fields) {
        if (wanted == "any" && evidence.exercise().node(event.fieldText(name)))
            continue;
        const auto value = resolveName(wanted, evidence);
        if (!value)
            return false;
        if (event.fieldText(name) == *value)
            continue;
        if (event.field(name) && name != "matchers" && name != "labels")
            return false;
        if (event.fieldText(name).find(*value) == std::string::npos && !carriesLabel(event, name, *value))
            return false;
    }
    return true;
}

const Event* firstFit(const EventPattern& pattern, EventId since, const Evidence& evidence)
{
    const auto first = [&](const EventPattern& wanted) {
        return evidence.events().first(
            wanted.kind, since, [&](const Event& event) { return fits(event, wanted, evidence); });
    };
    const auto* found = first(pattern);
    if (pattern.kind != kind::nodeStopped)
        return found;
    auto twin = pattern;
    twin.kind = kind::nodeKilled;
    const auto* other = first(twin);
    return !found || (other && other->id < found->id) ? other : found;
}

bool carriesLabel(const Event& event, const std::string& name, const std::string& value)
{
    if (const auto* field = event.field(name); field && event.fieldText(name) == value)
        return true;
    if (name == "instance" && evidence_detail::listHolds(field::instances(event), value))
        return true;
    const auto pair = name + "=" + goQuote(value);
    for (const auto& part : {field::labels, field::matchers, field::group}) {
        if (part(event).find(pair) != std::string::npos)
            return true;
    }
    return SilenceEffect::fromEvent(event).selects(name, value);
}

} // namespace halab::lab
