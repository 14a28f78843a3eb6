#include "lab/predicates/in_use.h"

#include "host/vocabulary.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns the id of the last event of `kind` on `node`, or 0. If `value` is not empty, considers only events in which
/// `field` has that value.
EventId lastEventId(std::string_view kind, const std::string& node, const Evidence& evidence,
    std::string_view field = {}, std::string_view value = {})
{
    const auto* event = evidence.events().last(kind, [&](const Event& candidate) {
        return candidate.node == node && (value.empty() || candidate.fieldText(field) == value);
    });
    return event ? event->id : EventId{0};
}

} // namespace

bool hasReadFlags(const std::string& node, const Evidence& evidence)
{
    return lastEventId(kind::nodeStarted, node, evidence) > lastEventId(kind::flagsChanged, node, evidence);
}

bool hasReadFile(const std::string& node, const std::string& file, const Evidence& evidence)
{
    const auto lastLoad = std::max(lastEventId(kind::nodeStarted, node, evidence),
        lastEventId(kind::configReloaded, node, evidence, "ok", "true"));
    return lastLoad > lastEventId(kind::configChanged, node, evidence, "file", file);
}

bool hasRejectedConfig(const std::string& node, const Evidence& evidence)
{
    const auto lastFailure = std::max(lastEventId(kind::nodeFailed, node, evidence),
        lastEventId(kind::configReloaded, node, evidence, "ok", "false"));
    return lastFailure >
        std::max({lastEventId(kind::configChanged, node, evidence), lastEventId(kind::flagsChanged, node, evidence),
            lastEventId(kind::configReloaded, node, evidence, "ok", "true"),
            lastEventId(kind::nodeStarted, node, evidence)});
}

} // namespace halab::lab
