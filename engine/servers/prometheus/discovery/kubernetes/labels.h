#pragma once

// Builds the __meta_kubernetes_* labels of a discovered target.

#include "base/json.h"
#include "prometheus/config/discovery_config.h"

#include <map>
#include <string>
#include <string_view>

namespace halab::prometheus::kubernetes {

class MetaLabels {
public:
    /// Sets the label __meta_kubernetes_NAME.
    void set(std::string_view name, std::string value);
    void setBool(std::string_view name, bool value) { set(name, value ? "true" : "false"); }
    void setUnprefixed(std::string_view name, std::string value) { m_labels[std::string(name)] = std::move(value); }
    /// Adds the name, labels and annotations of an object, as __meta_kubernetes_KIND_label_X and so on.
    void addMetadata(const json::Value& object, std::string_view kind);
    /// Adds two labels for each key X of a JSON object: `prefix` + X with its value, and `presentPrefix` + X with
    /// "true".
    void addStringMap(const json::Value& texts, const std::string& prefix, const std::string& presentPrefix);
    void merge(const MetaLabels& others);

    /// Returns a group with one target that has this address and these labels.
    TargetGroup toTarget(std::string address) const;

private:
    std::map<std::string, std::string> m_labels;
};

} // namespace halab::prometheus::kubernetes
