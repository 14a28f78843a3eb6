#include "gui/views/topology/calm_picture.h"

#include "common/node_state/state_texts.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace halab::app {

namespace {

/// Returns true if something has happened to `node` that the student must see, whatever the step.
bool needsAttention(const lab::NodeView& node, const lab::Snapshot& snapshot)
{
    const auto isFaultyLink = [&](const lab::LinkView& link) {
        return (link.cut || link.degraded) && (link.from == node.name || link.to == node.name);
    };
    const bool hasNeverRun = node.stateSince <= snapshot.startedAt;
    return (isProcessDown(node) && !hasNeverRun) || node.state == lab::NodeState::Paused ||
        node.notificationsSent > 0 || std::ranges::any_of(snapshot.links, isFaultyLink);
}

} // namespace

bool CalmPicture::setStage(const std::optional<lab::CalmStage>& stage)
{
    return std::exchange(m_stage, stage) != stage;
}

void CalmPicture::chooseHiddenNodes()
{
    m_hiddenNodes.clear();
    for (const auto& node : m_source->nodes)
        if (m_stage && m_stage->hiddenNodes.contains(node.name) && !needsAttention(node, *m_source))
            m_hiddenNodes.insert(node.name);
    if (m_hiddenNodes.empty())
        return;
    m_wholePlan = lab::picture::planDiagram(*m_source);
    // Cards, lines and frames that nodes share would be planned differently without some of them.
    if (!m_wholePlan.jobs.empty() || !m_wholePlan.bundles.empty() || !m_wholePlan.frames.empty() ||
        m_hiddenNodes.size() == m_source->nodes.size())
        m_hiddenNodes.clear();
}

lab::SnapshotPtr CalmPicture::reduce(const lab::SnapshotPtr& snapshot, TopologyState& state)
{
    m_source = snapshot;
    chooseHiddenNodes();
    const bool showsPositions = lab::isRevealed(m_stage, lab::WindowPart::Positions),
               showsAddresses = lab::isRevealed(m_stage, lab::WindowPart::Commands);
    if (m_hiddenNodes.empty() && showsPositions && showsAddresses)
        return snapshot;
    auto reduced = std::make_shared<lab::Snapshot>(*snapshot);
    const auto touchesHiddenNode = [this](const auto& link) {
        return m_hiddenNodes.contains(link.from) || m_hiddenNodes.contains(link.to);
    };
    std::erase_if(reduced->nodes, [this](const lab::NodeView& node) { return m_hiddenNodes.contains(node.name); });
    std::erase_if(reduced->links, touchesHiddenNode);
    std::erase_if(state.linkNotes, touchesHiddenNode);
    for (auto& node : reduced->nodes) {
        if (!showsPositions)
            node.position = -1;
        if (!showsAddresses)
            node.address = node.webUrl = std::string();
    }
    return reduced;
}

lab::picture::DiagramPlan CalmPicture::planOf(const lab::Snapshot& reduced, lab::picture::ReplicaDisplay replicas) const
{
    auto plan = lab::picture::planDiagram(reduced, replicas);
    if (!m_hiddenNodes.empty())
        plan.triangleApex = m_hiddenNodes.contains(m_wholePlan.triangleApex) ? std::string() : m_wholePlan.triangleApex;
    return plan;
}

const lab::picture::DiagramPlan& CalmPicture::wholePlan(const lab::picture::DiagramPlan& shown) const
{
    return m_hiddenNodes.empty() ? shown : m_wholePlan;
}

void CalmPicture::removeHiddenCards(lab::picture::DiagramLayout& layout) const
{
    for (const auto& node : m_hiddenNodes)
        layout.cards.erase(node);
}

} // namespace halab::app
