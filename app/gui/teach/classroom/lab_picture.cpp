#include "gui/teach/classroom/lab_picture.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/widgets/shown_text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>

namespace halab::app {

namespace {

constexpr std::array pictureStates{lab::NodeState::Starting, lab::NodeState::Settling, lab::NodeState::Running,
    lab::NodeState::Stopping, lab::NodeState::Stopped, lab::NodeState::Killed, lab::NodeState::Paused,
    lab::NodeState::Failed};
constexpr std::array<std::pair<lab::LinkLayer, std::string_view>, 5> pictureLayers{
    {{lab::LinkLayer::Scrape, "scrape"}, {lab::LinkLayer::Alert, "alert"}, {lab::LinkLayer::Gossip, "gossip"},
        {lab::LinkLayer::Notification, "notification"}, {lab::LinkLayer::Write, "write"}}};

/// Returns the element of `values` called `name`, or `fallback` for an unknown name, such as one from a later version.
template <typename Value, std::size_t Count>
Value named(
    const std::array<Value, Count>& all, std::string_view (*nameOf)(Value), const std::string& name, Value otherwise)
{
    const auto found = std::ranges::find_if(all, [&](Value one) { return nameOf(one) == name; });
    return found == all.end() ? otherwise : *found;
}

std::string shownAs(const std::string& text) { return shownLine(text).toStdString(); }

std::vector<classroom::PictureCheck> checksOf(const lab::GuideView& guide)
{
    std::vector<classroom::PictureCheck> checks;
    if (guide.currentStep < 0 || guide.currentStep >= int(guide.steps.size()))
        return checks;
    const auto& shown = guide.steps[std::size_t(guide.currentStep)].checks;
    checks.reserve(shown.size());
    for (const auto& check : shown)
        checks.push_back(
            {.title = check.title, .verdict = std::string(verdictName(check.verdict)), .text = check.text});
    return checks;
}

} // namespace

classroom::Picture pictureOf(const lab::Snapshot& snapshot, bool isPaused)
{
    classroom::Picture picture;
    picture.seconds = int(std::chrono::floor<std::chrono::seconds>(snapshot.now - snapshot.startedAt).count());
    picture.isPaused = isPaused;
    picture.said = snapshot.guide.narration;
    picture.checks = checksOf(snapshot.guide);
    const auto count = std::min(snapshot.nodes.size(), classroom::pictureNodesMax);
    picture.nodes.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        const auto& node = snapshot.nodes[i];
        picture.nodes.push_back({.name = node.name,
            .kind = std::string(lab::kindOf(node.kind).word),
            .state = std::string(nodeStateName(node.state)),
            .about = node.stateText,
            .badge = node.badge,
            .badgeKind = node.badgeKind,
            .position = node.position});
    }
    const auto placeOf = [&](const std::string& name) {
        const auto found = std::ranges::find(picture.nodes, name, &classroom::PictureNode::name);
        return found == picture.nodes.end() ? -1 : int(found - picture.nodes.begin());
    };
    for (const auto& link : snapshot.links) {
        const int from = placeOf(link.from), to = placeOf(link.to);
        const auto* const layer =
            std::ranges::find(pictureLayers, link.layer, &decltype(pictureLayers)::value_type::first);
        if (from < 0 || to < 0 || layer == pictureLayers.end() || picture.links.size() >= classroom::pictureLinksMax)
            continue;
        picture.links.push_back({.from = from,
            .to = to,
            .layer = std::string(layer->second),
            .isBusy = link.perSecond > 0,
            .isCut = link.cut,
            .isBad = link.degraded,
            .fault = link.fault});
    }
    return picture;
}

lab::SnapshotPtr snapshotOf(const classroom::Picture& picture)
{
    auto snapshot = std::make_shared<lab::Snapshot>();
    snapshot->startedAt = Time{std::chrono::seconds{1}};
    snapshot->now = snapshot->startedAt + std::chrono::seconds{picture.seconds};
    snapshot->speed = picture.isPaused ? 0 : 1;
    snapshot->guide.narration = shownAs(picture.said);
    snapshot->nodes.reserve(picture.nodes.size());
    for (const auto& one : picture.nodes) {
        lab::NodeView node;
        node.name = shownAs(one.name);
        const auto* kind = lab::kindNamed(one.kind);
        node.kind = kind ? kind->kind : lab::NodeKind::Target; // fallback for a kind from a later version
        node.state = named(pictureStates, &lab::nodeStateName, one.state, lab::NodeState::Running);
        node.stateText = shownAs(one.about);
        node.stateSince = snapshot->now;
        node.badge = shownAs(one.badge);
        node.badgeKind = one.badgeKind;
        node.position = one.position;
        snapshot->nodes.push_back(std::move(node));
    }
    snapshot->links.reserve(picture.links.size());
    for (const auto& one : picture.links) {
        const auto* const layer =
            std::ranges::find(pictureLayers, one.layer, &decltype(pictureLayers)::value_type::second);
        if (layer == pictureLayers.end())
            continue;
        const auto nameAt = [&](int place) { return snapshot->nodes.at(std::size_t(place)).name; };
        snapshot->links.push_back({.from = nameAt(one.from),
            .to = nameAt(one.to),
            .layer = layer->first,
            .cut = one.isCut,
            .degraded = one.isBad,
            .perSecond = one.isBusy ? 1.0 : 0.0,
            .fault = shownAs(one.fault)});
    }
    return snapshot;
}

} // namespace halab::app
