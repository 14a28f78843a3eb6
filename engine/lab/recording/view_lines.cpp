#include "lab/recording/view_lines.h"

#include "cluster/nodes/kinds.h"

#include <algorithm>
#include <array>
#include <type_traits>

namespace halab::lab::recording_lines {

namespace view_lines_detail {

constexpr std::array states{NodeState::Starting, NodeState::Settling, NodeState::Running, NodeState::Stopping,
    NodeState::Stopped, NodeState::Killed, NodeState::Paused, NodeState::Failed};
constexpr std::array<std::pair<LinkLayer, std::string_view>, 5> layers{
    {{LinkLayer::Scrape, "scrape"}, {LinkLayer::Alert, "alert"}, {LinkLayer::Gossip, "gossip"},
        {LinkLayer::Notification, "notification"}, {LinkLayer::Write, "write"}}};

void write(json::Writer& out, Time start, const NodeView& node)
{
    out.beginObject().field("name", node.name).field("kind", kindOf(node.kind).word);
    out.field("state", nodeStateName(node.state));
    FieldWriter fields(out, start);
    fields.flag("guest", node.isGuest);
    fields.text("says", node.stateText);
    fields.time("since", node.stateSince);
    fields.text("address", node.address);
    fields.text("own_address", node.ownAddress);
    fields.text("address_note", node.addressNote);
    fields.whole("position", node.position, -1);
    fields.whole("members", node.members);
    fields.whole("members_expected", node.membersExpected);
    fields.flag("cluster_ready", node.clusterReady);
    fields.number("turn", node.turn, -1);
    fields.whole("targets_up", node.targetsUp);
    fields.whole("targets", node.targetsTotal);
    fields.whole("pending", node.alertsPending);
    fields.whole("firing", node.alertsFiring);
    fields.whole("silences", node.silencesActive);
    fields.whole("silences_expired", node.silencesExpired);
    fields.whole("notifications", node.notificationsSent);
    fields.whole("notifications_firing", node.notificationsFiring);
    fields.text("badge", node.badge);
    fields.text("badge_kind", node.badgeKind);
    fields.number("wait", node.waitFraction, -1);
    fields.whole("skew", node.skew.count());
    fields.text("plays", node.plays);
    fields.text("machine", node.machine);
    fields.flag("no_volume", !node.hasVolume);
    fields.flag("may_share_machine", node.mayShareMachine);
    fields.text("trouble", node.trouble);
    out.endObject();
}

NodeView readNode(const json::Value& value, Time start, FieldReader& line)
{
    FieldReader in(value);
    NodeView out;
    out.name = in.text("name");
    const auto* kind = kindNamed(in.text("kind"));
    const auto state = std::ranges::find(states, in.text("state"), nodeStateName);
    if (out.name.empty() || !kind || state == states.end()) {
        line.spoil();
        return out;
    }
    out.kind = kind->kind;
    out.state = *state;
    out.isGuest = in.flag("guest");
    out.stateText = in.text("says");
    out.stateSince = in.time("since", start);
    out.address = in.text("address");
    out.ownAddress = in.text("own_address");
    out.addressNote = in.text("address_note");
    out.position = in.small("position", -1);
    out.members = in.small("members");
    out.membersExpected = in.small("members_expected");
    out.clusterReady = in.flag("cluster_ready");
    out.turn = in.number("turn", -1);
    out.targetsUp = in.small("targets_up");
    out.targetsTotal = in.small("targets");
    out.alertsPending = in.small("pending");
    out.alertsFiring = in.small("firing");
    out.silencesActive = in.small("silences");
    out.silencesExpired = in.small("silences_expired");
    out.notificationsSent = in.small("notifications");
    out.notificationsFiring = in.small("notifications_firing");
    out.badge = in.text("badge");
    out.badgeKind = in.text("badge_kind");
    out.waitFraction = std::clamp(in.number("wait", -1), -1.0, 1.0);
    out.skew = Duration{in.whole("skew")};
    out.plays = in.text("plays");
    out.machine = in.text("machine");
    out.hasVolume = !in.flag("no_volume");
    out.mayShareMachine = in.flag("may_share_machine");
    out.trouble = in.text("trouble");
    if (!in.isSound())
        line.spoil();
    return out;
}

void write(json::Writer& out, Time start, const LinkView& link)
{
    const auto layer = std::ranges::find(layers, link.layer, [](const auto& one) { return one.first; });
    out.beginObject().field("from", link.from).field("to", link.to).field("layer", layer->second);
    FieldWriter fields(out, start);
    fields.flag("cut", link.cut);
    fields.flag("bad", link.degraded);
    fields.number("rate", link.perSecond);
    fields.text("fault", link.fault);
    fields.flag("strangers", link.areStrangers);
    fields.text("job", link.job);
    fields.whole("addresses", link.addresses, 1);
    fields.text("blocked", link.blocked);
    out.endObject();
}

LinkView readLink(const json::Value& value, FieldReader& line)
{
    FieldReader in(value);
    const auto layer = std::ranges::find(layers, in.text("layer"), [](const auto& one) { return one.second; });
    LinkView out{.from = in.text("from"),
        .to = in.text("to"),
        .layer = layer == layers.end() ? LinkLayer::Scrape : layer->first,
        .cut = in.flag("cut"),
        .degraded = in.flag("bad"),
        .perSecond = std::clamp(in.number("rate"), 0.0, 1e6),
        .fault = in.text("fault"),
        .areStrangers = in.flag("strangers")};
    out.job = in.text("job");
    out.addresses = std::clamp(in.small("addresses", 1), 1, LinkView::addressesMax);
    out.blocked = in.text("blocked");
    if (!in.isSound() || layer == layers.end())
        line.spoil();
    return out;
}

/// Writes a list of machines or zones.
template <class Place> void writePlaces(json::Writer& out, std::string_view key, const std::vector<Place>& places)
{
    out.key(key).beginArray();
    for (const Place& place : places) {
        out.beginObject().field("name", place.name);
        FieldWriter fields(out, zeroTime);
        if constexpr (std::is_same_v<Place, MachineView>) {
            fields.text("zone", place.zone);
            fields.flag("cordoned", place.isCordoned);
        }
        fields.flag("off", place.isOff);
        fields.flag("cut_off", place.isCutOff);
        out.endObject();
    }
    out.endArray();
}

/// Parses a list of machines or zones. Invalidates `line` if it is malformed.
template <class Place> std::vector<Place> readPlaces(const json::Value& list, FieldReader& line)
{
    std::vector<Place> out(list.size());
    for (std::size_t i = 0; i < out.size(); ++i) {
        FieldReader in(list.at(i));
        out[i].name = in.text("name");
        if constexpr (std::is_same_v<Place, MachineView>) {
            out[i].zone = in.text("zone");
            out[i].isCordoned = in.flag("cordoned");
        }
        out[i].isOff = in.flag("off");
        out[i].isCutOff = in.flag("cut_off");
        if (!in.isSound() || out[i].name.empty())
            line.spoil();
    }
    return out;
}

} // namespace view_lines_detail

namespace views = view_lines_detail;

std::string view(const ViewChange& change, Time start, const BodyNumber& numberOf)
{
    json::Writer out;
    out.beginObject().field("view", static_cast<std::int64_t>((change.at - start).count()));
    FieldWriter(out, start).number("speed", change.speed, 1);
    const auto list = [&](std::string_view key, const auto& items) {
        if (items.empty())
            return;
        out.key(key).beginArray();
        for (const auto& item : items)
            views::write(out, start, item);
        out.endArray();
    };
    list("nodes", change.nodes);
    list("links", change.links);
    if (change.site) {
        views::writePlaces(out, "machines", change.site->machines);
        views::writePlaces(out, "zones", change.site->zones);
    }
    if (!change.gone.empty()) {
        out.key("gone").beginArray();
        for (const auto& name : change.gone)
            out.string(name);
        out.endArray();
    }
    if (!change.answers.empty()) {
        out.key("answers").beginArray();
        for (const auto& answer : change.answers)
            out.beginArray()
                .string(answer.node)
                .string(answer.path)
                .integer(static_cast<std::int64_t>(numberOf(answer.body)))
                .endArray();
        out.endArray();
    }
    return out.endObject().take() + "\n";
}

std::optional<RecordedEntry> readView(FieldReader& line, Time start, const BodyOf& bodyOf)
{
    ViewChange out;
    out.at = line.time("view", start);
    out.speed = std::clamp(line.number("speed", 1), 0.0, 100.0);
    const auto& nodes = line.value("nodes");
    for (std::size_t i = 0; i < nodes.size(); ++i)
        out.nodes.push_back(views::readNode(nodes.at(i), start, line));
    const auto& links = line.value("links");
    for (std::size_t i = 0; i < links.size(); ++i)
        out.links.push_back(views::readLink(links.at(i), line));
    if (line.has("machines"))
        out.site = SiteView{.machines = views::readPlaces<MachineView>(line.value("machines"), line),
            .zones = views::readPlaces<ZoneView>(line.value("zones"), line)};
    const auto& gone = line.value("gone");
    for (std::size_t i = 0; i < gone.size(); ++i)
        out.gone.push_back(gone.at(i).text());
    const auto& answers = line.value("answers");
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& one = answers.at(i);
        const double number = one.at(2).numberOr(-1);
        const auto body = number >= 0 && number <= wholeMax ? bodyOf(static_cast<std::size_t>(number)) : SharedText();
        if (!body)
            return std::nullopt;
        out.answers.push_back({.node = one.at(0).text(), .path = one.at(1).text(), .body = body});
    }
    return line.isSound() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

} // namespace halab::lab::recording_lines
