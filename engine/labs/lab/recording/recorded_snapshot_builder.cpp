#include "lab/recording/recorded_snapshot_builder.h"

#include <algorithm>

namespace halab::lab {

namespace {

template <class Item, class Matcher>
void replaceOrAppend(std::vector<Item>& list, const Item& item, const Matcher& matches)
{
    const auto known = std::ranges::find_if(list, matches);
    if (known == list.end())
        list.push_back(item);
    else
        *known = item;
}

} // namespace

RecordedSnapshotBuilder::RecordedSnapshotBuilder(const RecordedLab& lab)
{
    m_snapshot.runtime = lab.runtime;
    m_snapshot.timing = lab.timing;
    m_snapshot.seed = lab.seed;
    m_snapshot.startedAt = m_snapshot.now = lab.startedAt;
}

void RecordedSnapshotBuilder::apply(const ViewChange& change)
{
    m_snapshot.now = change.at;
    m_snapshot.speed = change.speed;
    for (const auto& node : change.nodes)
        replaceOrAppend(m_snapshot.nodes, node, [&](const NodeView& existing) { return existing.name == node.name; });
    std::erase_if(
        m_snapshot.nodes, [&](const NodeView& node) { return std::ranges::contains(change.removedNodes, node.name); });
    if (!change.links.empty())
        m_snapshot.links = change.links;
    if (change.site)
        m_snapshot.site = *change.site;
    auto& machines = m_snapshot.site.machines;
    for (const auto& node : change.nodes) // older recordings name machines only in their nodes
        if (!node.machine.empty() && !std::ranges::contains(machines, node.machine, &MachineView::name))
            machines.push_back({.name = node.machine});
    for (const auto& response : change.responses)
        replaceOrAppend(m_snapshot.responses, response, [&](const ResponseView& existing) {
            return existing.node == response.node && existing.path == response.path;
        });
}

} // namespace halab::lab
