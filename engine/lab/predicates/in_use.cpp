#include "lab/predicates/in_use.h"

#include "host/vocabulary.h"

#include <algorithm>

namespace halab::lab {

namespace in_use_detail {

/// Returns the id of the last event of `kind` on `node`, or 0. If `field` and `value` are given, the event must match
/// them.
EventId lastOf(std::string_view kind, const std::string& node, const Evidence& evidence, std::string_view field = {},
    std::string_view value = {})
{
    const auto* event = evidence.events().last(kind, [&](const Event& one) {
        return one.node == node && (field.empty() || value.empty() || one.fieldText(std::string(field)) == value);
    });
    return event ? event->id : EventId{0};
}

} // namespace in_use_detail

bool hasReadFlags(const std::string& node, const Evidence& evidence)
{
    using in_use_detail::lastOf;
    return lastOf(kind::nodeStarted, node, evidence) > lastOf(kind::flagsChanged, node, evidence);
}

bool hasReadFile(const std::string& node, const std::string& file, const Evidence& evidence)
{
    using in_use_detail::lastOf;
    const auto read =
        std::max(lastOf(kind::nodeStarted, node, evidence), lastOf(kind::configReloaded, node, evidence, "ok", "true"));
    return read > lastOf(kind::configChanged, node, evidence, "file", file);
}

bool hasRefused(const std::string& node, const Evidence& evidence)
{
    using in_use_detail::lastOf;
    const auto refused =
        std::max(lastOf(kind::nodeFailed, node, evidence), lastOf(kind::configReloaded, node, evidence, "ok", "false"));
    return refused >
        std::max({lastOf(kind::configChanged, node, evidence), lastOf(kind::flagsChanged, node, evidence),
            lastOf(kind::configReloaded, node, evidence, "ok", "true"), lastOf(kind::nodeStarted, node, evidence)});
}

} // namespace halab::lab
