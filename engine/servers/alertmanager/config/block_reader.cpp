#include "alertmanager/config/block_reader.h"

#include <algorithm>

namespace halab::alertmanager {

void readItems(const yaml::Node& list, std::string_view listType, ConfigErrors& errors, const yaml::Map::Use& item)
{
    if (list.isNull())
        return;
    if (list.kind != yaml::Node::Kind::Sequence)
        return yaml::complainAboutType(list, listType, errors.shape());
    for (const auto& one : list.items)
        item(one);
}

void BlockReader::member(std::string_view key, int since, Use use)
{
    if (m_errors.traits().isAtLeast(since))
        return member(key, std::move(use));
    member(key, [this, name = std::string(key), since](const yaml::Node& value) {
        const auto at = std::ranges::find(m_node.members, &value, [](const auto& one) { return &one.value; });
        m_errors.shape().add(at == m_node.members.end() ? value : at->key,
            "field " + name + " not found in type " + m_goType + ": " + knownSinceText(since));
    });
}

} // namespace halab::alertmanager
