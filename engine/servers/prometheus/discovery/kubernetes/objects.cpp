#include "prometheus/discovery/kubernetes/objects.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::prometheus::kubernetes {

namespace {

constexpr std::array<std::string_view, 22> unusedFields{"affinity", "args", "command", "env", "envFrom", "images",
    "lastState", "lifecycle", "livenessProbe", "managedFields", "readinessProbe", "resources", "securityContext",
    "startupProbe", "state", "terminationMessagePath", "tolerations", "volumeDevices", "volumeMounts", "volumes",
    "volumesAttached", "volumesInUse"};

/// The fields of Kubernetes objects that hold maps with user-defined keys. stripUnusedFields() must not remove anything
/// from these maps.
constexpr std::array<std::string_view, 3> userKeyedFields{"annotations", "deprecatedTopology", "labels"};

} // namespace

ObjectKey keyOf(const json::Value& object)
{
    const json::Value& metadata = object["metadata"];
    return {metadata["namespace"].text(), metadata["name"].text()};
}

json::Value stripUnusedFields(const json::Value& value)
{
    if (const auto* items = value.array()) {
        json::Value::Array out;
        out.reserve(items->size());
        for (const json::Value& item : *items)
            out.push_back(stripUnusedFields(item));
        return json::Value(std::move(out));
    }
    if (const auto* members = value.object()) {
        json::Value::Object out;
        out.reserve(members->size());
        for (const auto& [name, member] : *members)
            if (!std::ranges::contains(unusedFields, name))
                out.emplace_back(
                    name, std::ranges::contains(userKeyedFields, name) ? member : stripUnusedFields(member));
        return json::Value(std::move(out));
    }
    return value;
}

} // namespace halab::prometheus::kubernetes
