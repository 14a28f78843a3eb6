#include "common/demo/played_scene.h"

#include "tracking/alert_title.h"

#include <algorithm>
#include <memory>

namespace halab::app {

namespace {

lab::SnapshotPtr snapshotOfScene(const lab::Scene& scene, const lab::SnapshotPtr& present)
{
    if (!scene.moment)
        return present;
    auto past = std::make_shared<lab::Snapshot>(*scene.moment->snapshot);
    past->guide = present->guide;
    past->hasHiddenFaults = present->hasHiddenFaults;
    return past;
}

/// Returns the tokens whose titles contain one of `alerts`, in the order of `alerts`.
std::vector<CardToken> selectSceneTokens(const std::vector<CardToken>& tokens, const std::vector<std::string>& alerts)
{
    std::vector<CardToken> out;
    for (const auto& alert : alerts) {
        for (const auto& token : tokens) {
            const auto title = token.title.toStdString(), name = title.substr(0, title.find(' '));
            const bool matches = title.contains(alert) || title == tracking::alertTitle(name, alert);
            if (matches && !std::ranges::contains(out, token))
                out.push_back(token);
        }
    }
    const auto firing = std::ranges::find_if(tokens, &CardToken::isFiring);
    if (out.size() == 1 && out.front().isResolved && firing != tokens.end())
        out.push_back(*firing); // the card must not look all clear

    return out;
}

AlertDetail chooseAlertDetail(const lab::Scene& scene, const TopologyState& state)
{
    using enum model::AlertPhase;
    const auto needsBoth = [&](const auto& entry) {
        if (entry.second.size() < 2)
            return false;
        const auto &first = entry.second[0], &second = entry.second[1];
        const bool hidesFiringAlert = !first.isFiring && second.isFiring;
        const auto differIn = [&](model::AlertPhase phase) {
            return (first.phase == phase) != (second.phase == phase);
        };
        return hidesFiringAlert ||
            (scene.kind != lab::Scene::Kind::Event && (differIn(Inhibited) || differIn(Pending)));
    };
    const bool hasRoom = scene.kind != lab::Scene::Kind::Question;
    if (scene.focus.alerts.size() > 1 || (hasRoom && std::ranges::any_of(state.tokens, needsBoth)))
        return AlertDetail::TwoAlerts;
    return scene.focus.alerts.empty() && scene.kind != lab::Scene::Kind::Event ? AlertDetail::Name
                                                                               : AlertDetail::Instance;
}

} // namespace

PlayedScene makePlayedScene(lab::Scene scene, const lab::SnapshotPtr& present, const StateHistory& history,
    const lab::StepTimelineBuilder& timeline)
{
    PlayedScene out{.scene = std::move(scene)};
    out.snapshot = snapshotOfScene(out.scene, present);
    const auto& snapshot = *out.snapshot;
    const auto& focus = out.scene.focus;
    out.state = history.forAudience(snapshot, out.scene.step, out.scene.previousPictureAt);
    if (!focus.alerts.empty())
        for (auto& [node, tokens] : out.state.tokens)
            tokens = selectSceneTokens(tokens, focus.alerts);
    if (out.scene.kind == lab::Scene::Kind::Announcement) // they belong to what came before, and would hide the ring
        out.state.linkNotes.clear();
    out.state.cardTopic = focus.cardTopic;
    out.state.alertDetail = chooseAlertDetail(out.scene, out.state);
    out.state.highlightedNodes = {focus.pointedParts.begin(), focus.pointedParts.end()};
    if (out.scene.moment && focus.pointedParts.empty())
        out.state.highlightedNodes = snapshot.guide.steps.at(std::size_t(out.scene.moment->step)).highlightedNodes;
    if (out.scene.subject == lab::SceneSubject::Story)
        out.timeline = selectSceneTimeline(out.scene, snapshot, timeline);
    if (out.scene.subject == lab::SceneSubject::Chart) {
        const bool isAboutStep = out.state.parts.evidence == lab::StepEvidence::Charts;
        out.chart.query = focus.range.count() > 0
            ? makeChartQuery(
                  out.scene.chart, std::max<Time>(snapshot.startedAt, snapshot.now - focus.range), snapshot.now)
            : makeChartQuery(
                  out.scene.chart, snapshot.startedAt, isAboutStep ? out.state.stepStart : zeroTime, snapshot.now);
    }
    return out;
}

std::vector<lab::TrialView> listEntriesOf(const PlayedScene& played)
{
    const auto& scene = played.scene;
    if (scene.subject == lab::SceneSubject::Trials && scene.step >= 0)
        return played.snapshot->guide.steps.at(std::size_t(scene.step)).trials;
    std::vector<lab::TrialView> out;
    out.reserve(scene.lessons.size());
    for (const auto& lesson : scene.lessons)
        out.push_back({.title = lesson, .finding = {}});
    return out;
}

QString lineSignOf(const lab::SceneLine& line)
{
    using enum lab::SceneLine::Kind;
    return QLatin1String(line.kind == Heading ? "" : line.kind == Added ? "+ " : line.kind == Removed ? "- " : "  ");
}

} // namespace halab::app
