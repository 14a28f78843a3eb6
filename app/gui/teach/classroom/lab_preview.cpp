#include "gui/teach/classroom/lab_preview.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>

namespace halab::app {

namespace {

constexpr std::array<std::pair<lab::LinkLayer, std::string_view>, 5> previewLayerNames{
    {{lab::LinkLayer::Scrape, "scrape"}, {lab::LinkLayer::Alert, "alert"}, {lab::LinkLayer::Gossip, "gossip"},
        {lab::LinkLayer::Notification, "notification"}, {lab::LinkLayer::Write, "write"}}};

std::string sanitizePreviewText(const std::string& text) { return sanitizeLine(text).toStdString(); }

std::vector<classroom::PreviewCheck> previewChecksOf(const lab::GuideView& guide, int step)
{
    std::vector<classroom::PreviewCheck> checks;
    if (step < 0 || step >= int(guide.steps.size()))
        return checks;
    const auto& shown = guide.steps[std::size_t(step)].checks;
    checks.reserve(shown.size());
    for (const auto& check : shown)
        checks.push_back(
            {.title = check.title, .verdict = std::string(verdictName(check.verdict)), .text = check.text});
    return checks;
}

} // namespace

classroom::LabPreview previewFromSnapshot(const lab::Snapshot& snapshot, int step, bool isPaused)
{
    classroom::LabPreview preview;
    preview.elapsedSeconds = int(std::chrono::floor<std::chrono::seconds>(snapshot.now - snapshot.startedAt).count());
    preview.isPaused = isPaused;
    preview.lastMessage = snapshot.guide.narration;
    preview.checks = previewChecksOf(snapshot.guide, step);
    const auto count = std::min(snapshot.nodes.size(), classroom::previewNodesMax);
    preview.nodes.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        const auto& node = snapshot.nodes[i];
        preview.nodes.push_back({.name = node.name,
            .kind = std::string(lab::kindOf(node.kind).keyword),
            .state = std::string(nodeStateName(node.state)),
            .statusText = node.stateText,
            .badge = node.badge,
            .badgeKind = node.badgeKind,
            .position = node.position,
            .members = node.kind == lab::NodeKind::Alertmanager ? node.members : 0,
            .membersExpected = node.kind == lab::NodeKind::Alertmanager ? node.membersExpected : 0,
            .notificationsSent = node.kind == lab::NodeKind::Alertmanager ? node.notificationsSent : 0});
    }
    const auto indexOf = [&](const std::string& name) {
        const auto found = std::ranges::find(preview.nodes, name, &classroom::PreviewNode::name);
        return found == preview.nodes.end() ? -1 : int(found - preview.nodes.begin());
    };
    for (const auto& link : snapshot.links) {
        const int from = indexOf(link.from), to = indexOf(link.to);
        const auto* const layer =
            std::ranges::find(previewLayerNames, link.layer, &decltype(previewLayerNames)::value_type::first);
        if (from < 0 || to < 0 || layer == previewLayerNames.end() ||
            preview.links.size() >= classroom::previewLinksMax)
            continue;
        preview.links.push_back({.from = from,
            .to = to,
            .layer = std::string(layer->second),
            .isBusy = link.messagesPerSecond > 0 && link.delivery != lab::LinkDelivery::None,
            .isCut = link.cut,
            .isDegraded = link.degraded,
            .faultText = link.fault,
            .areNotPeers = link.areNotPeers});
    }
    return preview;
}

lab::SnapshotPtr snapshotFromPreview(const classroom::LabPreview& preview)
{
    auto snapshot = std::make_shared<lab::Snapshot>();
    snapshot->startedAt = Time{std::chrono::seconds{1}};
    snapshot->now = snapshot->startedAt + std::chrono::seconds{preview.elapsedSeconds};
    snapshot->speed = preview.isPaused ? 0 : 1;
    snapshot->guide.narration = sanitizePreviewText(preview.lastMessage);
    snapshot->nodes.reserve(preview.nodes.size());
    for (const auto& previewNode : preview.nodes) {
        const auto* kind = lab::kindNamed(previewNode.kind);
        const auto state = lab::parseNodeState(previewNode.state);
        if (!kind || !state)
            return std::make_shared<lab::Snapshot>();
        lab::NodeView node;
        node.name = sanitizePreviewText(previewNode.name);
        node.kind = kind->kind;
        node.state = *state;
        node.stateText = sanitizePreviewText(previewNode.statusText);
        node.stateSince = snapshot->now;
        node.badge = sanitizePreviewText(previewNode.badge);
        node.badgeKind = previewNode.badgeKind;
        node.notificationsSent = previewNode.notificationsSent;
        node.position = previewNode.position;
        node.members = previewNode.members;
        node.membersExpected = previewNode.membersExpected;
        snapshot->nodes.push_back(std::move(node));
    }
    snapshot->links.reserve(preview.links.size());
    for (const auto& previewLink : preview.links) {
        const auto* const layer =
            std::ranges::find(previewLayerNames, previewLink.layer, &decltype(previewLayerNames)::value_type::second);
        if (layer == previewLayerNames.end())
            continue;
        const auto nameAt = [&](int index) { return snapshot->nodes.at(std::size_t(index)).name; };
        snapshot->links.push_back({.from = nameAt(previewLink.from),
            .to = nameAt(previewLink.to),
            .layer = layer->first,
            .cut = previewLink.isCut,
            .degraded = previewLink.isDegraded,
            .messagesPerSecond = previewLink.isBusy ? 1.0 : 0.0,
            .fault = sanitizePreviewText(previewLink.faultText),
            .areNotPeers = previewLink.areNotPeers});
    }
    return snapshot;
}

} // namespace halab::app
