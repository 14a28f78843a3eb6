#pragma once

// The cache of Kubernetes API objects. They are stored as JSON by namespace and name, without the fields that discovery
// does not use.

#include "base/json.h"

#include <functional>
#include <map>
#include <string>
#include <utility>

namespace halab::prometheus::kubernetes {

struct ObjectKey {
    /// The Kubernetes object's namespace. Empty for Node and Namespace objects, which are cluster-wide.
    std::string nameSpace;
    std::string name;

    auto operator<=>(const ObjectKey&) const = default;
};

using ObjectCache = std::map<ObjectKey, json::Value>;

ObjectKey keyOf(const json::Value& object);
/// Returns a copy of a Kubernetes object without fields that service discovery does not use, such as environment
/// variables, volumes and probes. These fields make up most of a pod's size.
json::Value stripUnusedFields(const json::Value& value);

} // namespace halab::prometheus::kubernetes
