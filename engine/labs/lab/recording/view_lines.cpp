// Formats and parses the recording line that holds a ViewChange.

#include "cluster/nodes/kinds.h"
#include "lab/recording/alert_lines.h"
#include "lab/recording/fields.h"
#include "lab/recording/lines.h"

#include <algorithm>
#include <array>
#include <type_traits>

namespace halab::lab::recording_lines {

namespace {

constexpr std::array<std::pair<LinkLayer, std::string_view>, 5> linkLayerNames{
    {{LinkLayer::Scrape, "scrape"}, {LinkLayer::Alert, "alert"}, {LinkLayer::Gossip, "gossip"},
        {LinkLayer::Notification, "notification"}, {LinkLayer::Write, "write"}}};

void write(json::Writer& out, Time start, const NodeView& node)
{
    out.beginObject().field("name", node.name).field("kind", kindOf(node.kind).keyword);
    out.field("state", nodeStateName(node.state));
    FieldWriter fields(out, start);
    fields.flag("guest", node.isGuest);
    fields.text("says", node.stateText);
    fields.time("since", node.stateSince);
    fields.text("address", node.address);
    fields.text("own_address", node.ownAddress);
    fields.text("address_note", node.addressNote);
    fields.integer("position", node.position, -1);
    fields.integer("members", node.members);
    fields.integer("members_expected", node.membersExpected);
    fields.flag("cluster_ready", node.clusterReady);
    fields.number("turn", node.peerWaitSeconds, -1);
    fields.integer("targets_up", node.targetsUp);
    fields.integer("targets", node.targetsTotal);
    fields.integer("pending", node.alertsPending);
    fields.integer("firing", node.alertsFiring);
    fields.integer("silences", node.silencesActive);
    fields.integer("silences_expired", node.silencesExpired);
    fields.integer("notifications", node.notificationsSent);
    fields.integer("notifications_firing", node.notificationsFiring);
    fields.text("badge", node.badge);
    fields.text("badge_kind", node.badgeKind);
    fields.number("wait", node.waitFraction, -1);
    fields.integer("skew", node.clockSkew.count());
    fields.text("plays", node.standsInFor);
    fields.text("machine", node.machine);
    fields.flag("no_volume", !node.hasVolume);
    fields.flag("may_share_machine", node.mayShareMachine);
    fields.text("trouble", node.receiverFault);
    fields.integer("silences_on_disk", node.silencesOnDisk, NodeView::unknown);
    fields.text("settings", node.settingsText);
    fields.flag("merges", node.mergesReplicas);
    if (node.alerts)
        writeHeldAlerts(out, start, *node.alerts);
    if (node.pod) {
        fields.text("statefulset", node.pod->statefulSet);
        fields.text("pod_status", node.pod->status);
        fields.flag("pod_ready", node.pod->isReady);
        fields.integer("restarts", node.pod->restarts);
    }
    out.endObject();
}

NodeView readNode(const json::Value& value, Time start, FieldReader& line)
{
    FieldReader in(value);
    NodeView out;
    out.name = in.text("name");
    const auto* kind = kindNamed(in.text("kind"));
    const auto state = parseNodeState(in.text("state"));
    if (out.name.empty() || !kind || !state) {
        line.invalidate();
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
    out.position = in.smallInteger("position", -1);
    out.members = in.smallInteger("members");
    out.membersExpected = in.smallInteger("members_expected");
    out.clusterReady = in.flag("cluster_ready");
    out.peerWaitSeconds = in.number("turn", -1);
    out.targetsUp = in.smallInteger("targets_up");
    out.targetsTotal = in.smallInteger("targets");
    out.alertsPending = in.smallInteger("pending");
    out.alertsFiring = in.smallInteger("firing");
    out.silencesActive = in.smallInteger("silences");
    out.silencesExpired = in.smallInteger("silences_expired");
    out.notificationsSent = in.smallInteger("notifications");
    out.notificationsFiring = in.smallInteger("notifications_firing");
    out.badge = in.text("badge");
    out.badgeKind = in.text("badge_kind");
    out.waitFraction = std::clamp(in.number("wait", -1), -1.0, 1.0);
    constexpr double skewMax = 2e18; // 63 years, which is more nanoseconds than integer() accepts
    out.clockSkew = Duration{static_cast<Duration::rep>(std::clamp(in.number("skew"), -skewMax, skewMax))};
    out.standsInFor = in.text("plays");
    out.machine = in.text("machine");
    out.hasVolume = !in.flag("no_volume");
    out.mayShareMachine = in.flag("may_share_machine");
    out.receiverFault = in.text("trouble");
    out.silencesOnDisk = in.smallInteger("silences_on_disk", NodeView::unknown);
    out.settingsText = in.text("settings");
    out.mergesReplicas = in.flag("merges");
    if (in.has("alerts"))
        out.alerts = readHeldAlerts(in, start);
    if (in.has("pod_status"))
        out.pod = PodView{.statefulSet = in.text("statefulset"),
            .status = in.text("pod_status"),
            .isReady = in.flag("pod_ready"),
            .restarts = in.smallInteger("restarts")};
    if (!in.isValid())
        line.invalidate();
    return out;
}

void write(json::Writer& out, Time start, const LinkView& link)
{
    const auto layer = std::ranges::find(linkLayerNames, link.layer, [](const auto& entry) { return entry.first; });
    out.beginObject().field("from", link.from).field("to", link.to).field("layer", layer->second);
    FieldWriter fields(out, start);
    fields.flag("cut", link.cut);
    fields.flag("one_way", link.isOneWay);
    fields.flag("bad", link.degraded);
    fields.number("rate", link.messagesPerSecond);
    fields.text("fault", link.fault);
    fields.flag("strangers", link.areNotPeers);
    fields.text("job", link.job);
    fields.text("receivers", link.receivers);
    fields.integer("addresses", link.addressCount, 1);
    fields.text("blocked", link.blockedTraffic);
    fields.text("dead_end", link.deadEnd);
    fields.flag("arrives", link.delivery == LinkDelivery::Arriving);
    fields.flag("idle", link.delivery == LinkDelivery::None);
    out.endObject();
}

LinkView readLink(const json::Value& value, FieldReader& line)
{
    FieldReader in(value);
    const auto layer =
        std::ranges::find(linkLayerNames, in.text("layer"), [](const auto& entry) { return entry.second; });
    LinkView out{.from = in.text("from"),
        .to = in.text("to"),
        .layer = layer == linkLayerNames.end() ? LinkLayer::Scrape : layer->first,
        .cut = in.flag("cut"),
        .degraded = in.flag("bad"),
        .messagesPerSecond = std::clamp(in.number("rate"), 0.0, 1e6),
        .fault = in.text("fault"),
        .isOneWay = in.flag("one_way"),
        .areNotPeers = in.flag("strangers")};
    out.job = in.text("job");
    out.receivers = in.text("receivers");
    out.addressCount = std::clamp(in.smallInteger("addresses", 1), 1, LinkView::addressesMax);
    out.blockedTraffic = in.text("blocked");
    out.deadEnd = in.text("dead_end");
    if (in.flag("arrives"))
        out.delivery = LinkDelivery::Arriving;
    else if (in.flag("idle"))
        out.delivery = LinkDelivery::None;
    if (!in.isValid() || layer == linkLayerNames.end())
        line.invalidate();
    return out;
}

/// Writes a list of machines or zones.
template <class SitePart>
void writeSiteParts(json::Writer& out, std::string_view key, const std::vector<SitePart>& parts)
{
    out.key(key).beginArray();
    for (const SitePart& part : parts) {
        out.beginObject().field("name", part.name);
        FieldWriter fields(out, zeroTime);
        if constexpr (std::is_same_v<SitePart, MachineView>) {
            fields.text("zone", part.zone);
            fields.flag("cordoned", part.isCordoned);
        }
        fields.flag("off", part.isOff);
        fields.flag("cut_off", part.isCutOff);
        out.endObject();
    }
    out.endArray();
}

/// Parses a JSON list of machines or zones from a line of a recording. If an element is malformed, marks the reader
/// `line` as invalid.
template <class SitePart> std::vector<SitePart> readSiteParts(const json::Value& list, FieldReader& line)
{
    std::vector<SitePart> out(list.size());
    for (std::size_t i = 0; i < out.size(); ++i) {
        FieldReader in(list.at(i));
        out[i].name = in.text("name");
        if constexpr (std::is_same_v<SitePart, MachineView>) {
            out[i].zone = in.text("zone");
            out[i].isCordoned = in.flag("cordoned");
        }
        out[i].isOff = in.flag("off");
        out[i].isCutOff = in.flag("cut_off");
        if (!in.isValid() || out[i].name.empty())
            line.invalidate();
    }
    return out;
}

} // namespace

std::string formatViewChange(const ViewChange& change, Time start, const BodyNumberLookup& numberOf)
{
    json::Writer out;
    out.beginObject().field("view", static_cast<std::int64_t>((change.at - start).count()));
    FieldWriter(out, start).number("speed", change.speed, 1);
    const auto writeList = [&](std::string_view key, const auto& items) {
        if (items.empty())
            return;
        out.key(key).beginArray();
        for (const auto& item : items)
            write(out, start, item);
        out.endArray();
    };
    writeList("nodes", change.nodes);
    writeList("links", change.links);
    if (change.site) {
        writeSiteParts(out, "machines", change.site->machines);
        writeSiteParts(out, "zones", change.site->zones);
    }
    if (!change.removedNodes.empty()) {
        out.key("gone").stringArray(change.removedNodes);
    }
    if (!change.responses.empty()) {
        out.key("answers").beginArray();
        for (const auto& response : change.responses)
            out.beginArray()
                .string(response.node)
                .string(response.path)
                .integer(static_cast<std::int64_t>(numberOf(response.body)))
                .endArray();
        out.endArray();
    }
    return out.endObject().take() + "\n";
}

std::optional<RecordedEntry> readViewChange(FieldReader& line, Time start, const BodyLookup& bodyOf)
{
    ViewChange out;
    out.at = line.time("view", start);
    out.speed = std::clamp(line.number("speed", 1), 0.0, 100.0);
    const auto& nodes = line.value("nodes");
    for (std::size_t i = 0; i < nodes.size(); ++i)
        out.nodes.push_back(readNode(nodes.at(i), start, line));
    const auto& links = line.value("links");
    for (std::size_t i = 0; i < links.size(); ++i)
        out.links.push_back(readLink(links.at(i), line));
    if (line.has("machines"))
        out.site = SiteView{.machines = readSiteParts<MachineView>(line.value("machines"), line),
            .zones = readSiteParts<ZoneView>(line.value("zones"), line)};
    const auto& gone = line.value("gone");
    for (std::size_t i = 0; i < gone.size(); ++i)
        out.removedNodes.push_back(gone.at(i).text());
    const auto& responses = line.value("answers");
    for (std::size_t i = 0; i < responses.size(); ++i) {
        const auto& response = responses.at(i);
        const double number = response.at(2).numberOr(-1);
        const auto body =
            number >= 0 && number <= exactIntegerMax ? bodyOf(static_cast<std::size_t>(number)) : SharedText();
        if (!body)
            return std::nullopt;
        out.responses.push_back({.node = response.at(0).text(), .path = response.at(1).text(), .body = body});
    }
    return line.isValid() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

} // namespace halab::lab::recording_lines
