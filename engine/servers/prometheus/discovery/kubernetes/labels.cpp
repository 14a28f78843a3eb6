#include "prometheus/discovery/kubernetes/labels.h"

#include "prometheus/discovery/names.h"

namespace halab::prometheus::kubernetes {

void MetaLabels::set(std::string_view name, std::string value)
{
    m_labels["__meta_kubernetes_" + std::string(name)] = std::move(value);
}

void MetaLabels::addMetadata(const json::Value& object, std::string_view kind)
{
    const std::string prefix(kind);
    const json::Value& metadata = object["metadata"];
    set(prefix + "_name", metadata["name"].text());
    addStringMap(metadata["labels"], prefix + "_label_", prefix + "_labelpresent_");
    addStringMap(metadata["annotations"], prefix + "_annotation_", prefix + "_annotationpresent_");
}

void MetaLabels::addStringMap(const json::Value& texts, const std::string& prefix, const std::string& presentPrefix)
{
    const auto* members = texts.object();
    if (!members)
        return;
    for (const auto& [name, value] : *members) {
        const std::string labelName = sanitizeLabelName(name);
        set(prefix + labelName, value.text());
        setBool(presentPrefix + labelName, true);
    }
}

void MetaLabels::merge(const MetaLabels& others)
{
    for (const auto& [name, value] : others.m_labels)
        m_labels[name] = value;
}

TargetGroup MetaLabels::toTarget(std::string address) const
{
    return {{std::move(address)}, model::Labels::from({m_labels.begin(), m_labels.end()})};
}

} // namespace halab::prometheus::kubernetes
