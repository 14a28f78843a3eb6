#include "lab/recording/recorded_picture.h"

#include <algorithm>

namespace halab::lab {

namespace recorded_picture_detail {

template <class Item, class IsIt> void put(std::vector<Item>& list, const Item& item, const IsIt& isIt)
{
    const auto known = std::ranges::find_if(list, isIt);
    if (known == list.end())
        list.push_back(item);
    else
        *known = item;
}

} // namespace recorded_picture_detail

RecordedPicture::RecordedPicture(const RecordedLab& lab)
{
    m_now.runtime = lab.runtime;
    m_now.timing = lab.timing;
    m_now.seed = lab.seed;
    m_now.startedAt = m_now.now = lab.startedAt;
}

void RecordedPicture::take(const ViewChange& change)
{
    using recorded_picture_detail::put;
    m_now.now = change.at;
    m_now.speed = change.speed;
    for (const auto& node : change.nodes)
        put(m_now.nodes, node, [&](const NodeView& one) { return one.name == node.name; });
    std::erase_if(m_now.nodes,
        [&](const NodeView& node) { return std::ranges::find(change.gone, node.name) != change.gone.end(); });
    if (!change.links.empty())
        m_now.links = change.links;
    if (change.site)
        m_now.site = *change.site;
    auto& machines = m_now.site.machines;
    for (const auto& node : change.nodes) // older recordings name machines only in their nodes
        if (!node.machine.empty() && std::ranges::find(machines, node.machine, &MachineView::name) == machines.end())
            machines.push_back({.name = node.machine});
    for (const auto& answer : change.answers)
        put(m_now.answers, answer,
            [&](const AnswerView& one) { return one.node == answer.node && one.path == answer.path; });
}

} // namespace halab::lab
