#include "common/demo/scene_card.h"

#include "base/i18n.h"
#include "common/node_state/state_texts.h"
#include "common/plain_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <optional>

namespace halab::app {

namespace {

struct SceneCardText {
    Q_DECLARE_TR_FUNCTIONS(SceneCardText)
};

SceneCard makeSceneCard(const QString& state, const char* colorName = "", const QStringList& topics = {})
{
    return {.topics = topics, .state = {.text = state, .colorName = QLatin1String(colorName)}};
}

/// Returns the card of a node that is not running normally, or std::nullopt.
std::optional<SceneCard> lifecycleCard(const lab::NodeView& node)
{
    using enum lab::NodeState;
    if (node.pod && !node.pod->isReady && node.pod->status != "Running")
        return makeSceneCard(sanitizeLine(node.pod->status), "pending");
    switch (node.state) {
    case Starting:
        return makeSceneCard(SceneCardText::tr("starting"), "pending");
    case Stopping:
        return makeSceneCard(SceneCardText::tr("stopping"), "pending");
    case Stopped:
        return makeSceneCard(SceneCardText::tr("stopped"));
    case Killed:
        return makeSceneCard(SceneCardText::tr("crashed"), "alert");
    case Paused:
        return makeSceneCard(SceneCardText::tr("frozen"), "pending");
    case Failed:
        return makeSceneCard(SceneCardText::tr("did not start"), "alert");
    case Settling:
    case Running:
        break;
    }
    return std::nullopt;
}

QString alertNameIn(const QString& title) { return title.section(QStringLiteral(" · "), 0, 0); }

/// Returns the part of an alert's title that tells it from `other`: its name, or else its instance or another label.
QString distinctPartOf(const QString& title, const QString& other)
{
    return alertNameIn(title) == alertNameIn(other) ? title.section(QStringLiteral(" · "), -1) : alertNameIn(title);
}

/// Returns a label such as "firing". Unless `detail` is Name, it also names the alert if the phone lists several.
SceneCard::Label notificationLabel(const PhoneNotification& notification, const PhoneState& phone, AlertDetail detail)
{
    using enum PhoneNotification::Kind;
    const auto kind = notification.kind;
    const char* color = kind == Resolved || kind == Heartbeat ? "ok"
        : kind == Firing || kind == Failed                    ? "alert"
                                                              : "pending";
    auto text = sanitizeLine(tracking::notificationKindText(kind));
    const auto other = std::ranges::find_if(
        phone.recentNotifications, [&](const PhoneNotification& entry) { return entry.title != notification.title; });
    if (detail != AlertDetail::Name && other != phone.recentNotifications.end())
        text = distinctPartOf(sanitizeLine(notification.title), sanitizeLine(other->title)) + u' ' + text;
    return {.text = text, .colorName = QLatin1String(color)};
}

/// Returns the kinds of a few notifications. Of more, returns their numbers by status, and the latest unwanted kind.
QList<SceneCard::Label> notificationLabels(const PhoneState& phone, AlertDetail detail)
{
    using enum PhoneNotification::Kind;
    constexpr int listedMax = 2;
    const bool isMixed = phone.stepCount() > listedMax && phone.firingCount > 0 && phone.resolvedCount > 0;
    QList<SceneCard::Label> out;
    if (isMixed)
        out = {{QStringLiteral("%1 firing").arg(phone.firingCount), QStringLiteral("alert")},
            {QStringLiteral("%1 resolved").arg(phone.resolvedCount), QStringLiteral("ok")}};
    for (const auto& notification : phone.recentNotifications) {
        const auto kind = notification.kind;
        if (!notification.isFromEarlierStep &&
            (!isMixed || kind == Duplicate || kind == Outdated || kind == FalseResolved))
            out << notificationLabel(notification, phone, detail);
    }
    return out.mid(0, listedMax + int(isMixed));
}

SceneCard phoneCard(const lab::NodeView& node, const PhoneState& phone, AlertDetail detail)
{
    const int count = phone.stepCount();
    const auto words = phone.receivedCount > count
        ? I18n::tr("new notification|new notifications", nullptr, count)
        : I18n::tr("notification|notifications", "below their number", count);
    auto card = makeSceneCard(sanitizeLine(words), "notification");
    card.count = count;
    if (const auto down = lifecycleCard(node))
        card.notifications << down->state;
    else if (!node.receiverFault.empty())
        card.notifications << SceneCard::Label{sanitizeLine(node.receiverFault), QStringLiteral("pending")};
    if (!isZero(phone.silentSince))
        card.notifications << SceneCard::Label{StateText::noHeartbeat(), QStringLiteral("alert")};
    else
        card.notifications << notificationLabels(phone, detail);
    return card;
}

/// Returns the card of the node's most recent token. It counts the alerts of the same name that this step has brought.
SceneCard tokenCard(const lab::NodeView& node, const std::vector<CardToken>& tokens, const NodeCardState& own,
    const TopologyState& state)
{
    const auto& token = tokens.front();
    if (token.briefStatus.isEmpty())
        return {.state = {.text = token.title, .colorName = token.colorName}};
    const auto nameOf = [](const CardToken& alert) { return alertNameIn(alert.title); };
    SceneCard card{.topics = {token.title, nameOf(token)},
        .state = {.text = token.briefStatus, .colorName = token.colorName},
        .isAlarm = token.isFiring && node.kind == lab::NodeKind::Prometheus};
    const auto namesakes = std::ranges::count_if(tokens, [&](const CardToken& other) {
        return nameOf(other) == nameOf(token) && other.briefStatus == token.briefStatus &&
            other.changedAt > state.stepStart;
    });
    if (namesakes > 1)
        card.topics = QStringList{QStringLiteral("%1 × %2").arg(namesakes).arg(nameOf(token))};
    if (state.alertDetail != AlertDetail::Name)
        card.topics = QStringList{token.title};
    if (state.alertDetail == AlertDetail::TwoAlerts && tokens.size() > 1 && tokens[1].phase) {
        card.topics = QStringList{distinctPartOf(token.title, tokens[1].title)};
        card.secondTopic = distinctPartOf(tokens[1].title, token.title);
        card.secondState = {.text = tokens[1].briefStatus, .colorName = tokens[1].colorName};
        card.isAlarm = false;
    } else if (state.parts.groupKeys && own.log) {
        for (const auto& entry : {own.log->previous, own.log->newest})
            if (entry && entry->isLocal && entry->at > state.stepStart) // a reload may have changed an older key
                card.topics = QStringList{sanitizeLine(entry->groupKey)};
    }
    return card;
}

SceneCard silenceCard(const StoredRecord& silence)
{
    return silence.state == StoredRecord::State::Expired
        ? makeSceneCard(SceneCardText::tr("silence ended"))
        : makeSceneCard(SceneCardText::tr("has the silence"), "gossip");
}

/// Lists the servers that have scraped the node of `own`. Names with one prefix are shortened: "prometheus-1 and 2".
QString listScrapers(const NodeCardState& own)
{
    QStringList names;
    for (const auto& scrapes : own.scrapeCounts)
        if (scrapes.count > 0)
            names << sanitizeLine(scrapes.server);
    if (names.size() < 2)
        return names.value(0);
    const auto prefix = names.front().left(names.front().lastIndexOf(u'-') + 1);
    if (std::ranges::all_of(names, [&](const QString& name) { return name.startsWith(prefix); }))
        for (qsizetype i = 1; i < names.size(); ++i)
            names[i].remove(0, prefix.size());
    const auto last = names.takeLast();
    return sanitizeLine(I18n::tr("%1 and %2")).arg(names.join(QStringLiteral(", ")), last);
}

/// Returns the card of a running node that holds neither an alert nor a silence.
SceneCard idleCard(const lab::NodeView& node, const NodeCardState& own, const TopologyState& state)
{
    if (node.pod && !node.pod->isReady)
        return makeSceneCard(SceneCardText::tr("not ready"), "pending");
    if (const auto scrapers = listScrapers(own); !scrapers.isEmpty()) {
        auto card = makeSceneCard(StateText::totalScrapes(own.scrapeCounts), "scrape");
        card.textWithoutLinks = SceneCardText::tr("scraped by %1").arg(scrapers);
        return card;
    }
    if (const auto failed = state.failedScrapes.find(node.name); failed != state.failedScrapes.end())
        return makeSceneCard(
            sanitizeLine(I18n::tr("%n scrape fails|%n scrapes fail", nullptr, failed->second)), "pending");
    if (node.kind == lab::NodeKind::Prometheus && node.targetsTotal > 0)
        return makeSceneCard(
            sanitizeLine(I18n::tr("scrapes %n target|scrapes %n targets", nullptr, node.targetsTotal)));
    if (node.kind == lab::NodeKind::Alertmanager && node.position >= 0 && node.members > 1)
        return makeSceneCard(SceneCardText::tr("position %1").arg(node.position));
    return makeSceneCard(SceneCardText::tr("running"));
}

SceneCard membersCard(const lab::NodeView& node)
{
    const int expected = std::max(node.members, node.membersExpected);
    return makeSceneCard(SceneCardText::tr("sees %1 of %2 members").arg(node.members).arg(expected),
        node.members < expected ? "pending" : "gossip");
}

/// Returns the card of a running Alertmanager for the topic that the scene has chosen, or std::nullopt.
std::optional<SceneCard> topicCard(const lab::NodeView& node, const NodeCardState& own, const TopologyState& state)
{
    using enum lab::CardTopic;
    if (node.kind != lab::NodeKind::Alertmanager || lifecycleCard(node))
        return std::nullopt;
    if (state.cardTopic == Members && node.members > 0)
        return membersCard(node);
    if (state.cardTopic == Silences && own.silences && own.silences->newest)
        return silenceCard(*own.silences->newest);
    if (state.cardTopic == Silences && node.silencesActive == 0)
        return makeSceneCard(SceneCardText::tr("no silence"));
    if (state.cardTopic != Alerts)
        return std::nullopt;
    if (const auto tokens = state.tokens.find(node.name); tokens != state.tokens.end() && !tokens->second.empty())
        return tokenCard(node, tokens->second, own, state);
    if (!node.alerts)
        return std::nullopt;
    return makeSceneCard(
        node.alerts->empty() ? SceneCardText::tr("has no alert") : SceneCardText::tr("does not have this alert"));
}

SceneCard latestChangeCard(const lab::NodeView& node, const NodeCardState& own, const TopologyState& state)
{
    auto down = lifecycleCard(node);
    const auto tokens = state.tokens.find(node.name);
    const auto* token = tokens == state.tokens.end() || tokens->second.empty() ? nullptr : &tokens->second.front();
    const bool isTokenNews = token && token->changedAt > state.stepStart;
    const auto* silence = own.silences && own.silences->newest ? &*own.silences->newest : nullptr;
    const bool isSilenceNewer =
        silence && (!token || (silence->at > token->changedAt && token->phase != model::AlertPhase::Silenced));
    if (own.copies && (!isTokenNews || isSilenceNewer)) {
        const auto lines = StateText::silenceCopiesInBrief(*own.copies);
        return down ? makeSceneCard(lines.last(), "", {down->state.text})
                    : makeSceneCard(lines.last(), own.copies->inMemory > 0 ? "gossip" : "", {lines.first()});
    }
    if (down)
        return *down;
    if (const auto change = state.memberChanges.find(node.name); change != state.memberChanges.end())
        return change->second ? makeSceneCard(SceneCardText::tr("has found a peer"), "gossip")
                              : makeSceneCard(SceneCardText::tr("has lost a peer"), "pending");
    const bool isTokenOver = !token || (token->isResolved && !token->hasLogEntry);
    if (silence && (isTokenOver || (isSilenceNewer && silence->at > state.stepStart)))
        return silenceCard(*silence);
    if (node.members < node.membersExpected && node.members > 0 && !isTokenNews)
        return membersCard(node);
    if (token)
        return tokenCard(node, tokens->second, own, state);
    if (own.silences && own.silences->isComplete && own.silences->otherCount == 0)
        return makeSceneCard(SceneCardText::tr("no silence"));
    return idleCard(node, own, state);
}

} // namespace

SceneCard sceneCardOf(const lab::NodeView& node, const TopologyState& state)
{
    const auto* found = state.findCard(node.name);
    const auto own = found ? *found : NodeCardState();
    if (own.phone)
        return phoneCard(node, *own.phone, state.alertDetail);
    const auto chosen = topicCard(node, own, state);
    return chosen ? *chosen : latestChangeCard(node, own, state);
}

std::map<std::string, std::set<std::string>> findAudienceSenders(
    const lab::Snapshot& snapshot, const TopologyState& state)
{
    auto out = state.senders();
    const auto showsFiring = [&](const std::string& node) {
        const auto tokens = state.tokens.find(node);
        return tokens != state.tokens.end() && std::ranges::any_of(tokens->second, &CardToken::isFiring);
    };
    std::set<std::string> balancers;
    for (const auto& node : snapshot.nodes)
        if (node.kind == lab::NodeKind::Balancer)
            balancers.insert(node.name);
    for (const bool isFromBalancer : {false, true}) {
        for (const auto& link : snapshot.links) {
            if (link.layer != lab::LinkLayer::Alert || balancers.contains(link.from) != isFromBalancer)
                continue;
            auto& senders = out[link.to];
            const bool sends = isFromBalancer ? !out[link.from].empty() : showsFiring(link.from);
            if (sends && (balancers.contains(link.to) || showsFiring(link.to)))
                senders.insert(link.from);
        }
    }
    return out;
}

} // namespace halab::app
