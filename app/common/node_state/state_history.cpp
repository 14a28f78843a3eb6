#include "common/node_state/state_history.h"

#include "base/i18n.h"
#include "cluster/picture/columns.h"
#include "common/node_state/alert_tokens.h"
#include "common/node_state/phone_state.h"
#include "common/node_state/state_texts.h"
#include "common/plain_text.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::app {

namespace {

bool hasIncomingLink(const lab::Snapshot& snapshot, lab::LinkLayer layer, const std::string& node)
{
    return std::ranges::any_of(
        snapshot.links, [&](const lab::LinkView& link) { return link.layer == layer && link.to == node; });
}

template <class Predicate>
std::vector<std::string> scrapedNodes(const lab::Snapshot& snapshot, const Predicate& accepts)
{
    std::vector<std::string> out;
    for (const auto& node : snapshot.nodes)
        if (hasIncomingLink(snapshot, lab::LinkLayer::Scrape, node.name) && accepts(node))
            out.push_back(node.name);
    return out;
}

/// Returns true if there are two Prometheus servers, and each scrapes the other.
bool serversWatchEachOther(const lab::Snapshot& snapshot, const std::vector<std::string>& servers)
{
    const auto joinsServers = [&](const lab::LinkView& link) {
        return link.layer == lab::LinkLayer::Scrape && std::ranges::contains(servers, link.to);
    };
    return servers.size() == 2 && std::ranges::count_if(snapshot.links, joinsServers) == 2;
}

/// Takes the label that tells two alerts apart out of their titles, if it is a choice of a question that
/// is open in the step `shown`, or that comes later.
void hideAskedLabels(const lab::GuideView& guide, const lab::StepView& shown, TopologyState& state)
{
    std::set<std::string> choices;
    for (const auto& step : guide.steps)
        for (const auto& check : step.checks)
            for (const auto& question : check.questions)
                if (&step > &shown || (&step == &shown && check.verdict != lab::ExerciseVerdict::Pass))
                    choices.insert(question.choices.begin(), question.choices.end());
    for (auto& [node, tokens] : state.tokens)
        for (auto& token : tokens)
            if (choices.contains(token.distinctLabel))
                token.title = token.title.section(QStringLiteral(" · "), 0, 0);
}

/// Hides which peer a silence or log entry came from, while the step `shown` has an open question.
void hideOriginsDuringQuestion(const lab::StepView& shown, TopologyState& state)
{
    const auto isOpenQuestion = [](const lab::CheckView& check) {
        return !check.questions.empty() && check.verdict != lab::ExerciseVerdict::Pass;
    };
    if (std::ranges::none_of(shown.checks, isOpenQuestion))
        return;
    for (auto& [node, card] : state.cards)
        for (auto* records : {&card.log, &card.silences})
            if (*records && (*records)->newest)
                (*records)->newest->isOriginHidden = !(*records)->newest->isLocal;
}

/// Shows reminders like any other notification. Their name would tell a student the cause that they are looking for.
void hideReminders(PhoneState& phone)
{
    for (auto& notification : phone.recentNotifications)
        if (notification.kind == PhoneNotification::Kind::Reminder)
            notification.kind = PhoneNotification::Kind::Firing;
}

} // namespace

void StateHistory::add(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        m_scrapes.add(event);
        m_model.add(event);
        m_actions.add(event);
        m_writes.add(event);
        if (event.kind == kind::stepStarted)
            m_stepStarts.emplace(event.fieldText("step"), event.at);
        if (event.kind == kind::roundStarted)
            m_roundStart = event.at;
        const bool hasJoined = event.kind == kind::memberJoined;
        if ((hasJoined || event.kind == kind::memberFailed || event.kind == kind::memberLeft) &&
            event.fieldText("member") != event.node)
            m_memberChanges[event.node] = {event.at, hasJoined};
    }
}

const lab::StepView* StateHistory::stepAt(const lab::GuideView& guide, Time moment) const
{
    const lab::StepView* out = nullptr;
    for (const auto& step : guide.steps) {
        const auto start = m_stepStarts.find(step.id);
        if (&step == &guide.steps.front() || (start != m_stepStarts.end() && start->second <= moment))
            out = &step;
    }
    return out;
}

TopologyState StateHistory::forStep(const lab::Snapshot& snapshot, const lab::GuideView& guide, int step) const
{
    auto out = forStep(snapshot, guide, step, Viewer::Window);
    if (step >= 0 && step < std::ssize(guide.steps) && !guide.steps[std::size_t(step)].outcome)
        out.highlightedNodes = guide.steps[std::size_t(step)].highlightedNodes; // otherwise they belong to the outcome
    return out;
}

TopologyState StateHistory::forPassedStep(lab::Snapshot snapshot, lab::GuideView guide, int step) const
{
    snapshot.hasHiddenFaults = guide.awaitsDiagnosis();
    snapshot.guide = std::move(guide);
    snapshot.guide.currentStep = step + 1; // as when the step had just passed
    auto out = forStep(snapshot, snapshot.guide, step);
    out.highlightedNodes = snapshot.guide.steps.at(std::size_t(step)).highlightedNodes;
    return out;
}

TopologyState StateHistory::forAudience(const lab::Snapshot& snapshot, int step, Time seenUntil) const
{
    auto out = forStep(snapshot, snapshot.guide, step, Viewer::Audience);
    for (auto& [name, card] : out.cards)
        if (card.phone && seenUntil < out.stepStart && out.stepStart != m_roundStart)
            card.phone = makePhoneState(m_model.notifications(), name, snapshot.now, out.parts.heartbeat, seenUntil);
    addUnpolledChanges(snapshot, out);
    return out;
}

TopologyState StateHistory::forPrompt(const lab::Snapshot& snapshot, int step) const
{
    auto out = forStep(snapshot, snapshot.guide, step, Viewer::Prompt);
    addUnpolledChanges(snapshot, out);
    return out;
}

void StateHistory::addUnpolledChanges(const lab::Snapshot& snapshot, TopologyState& out) const
{
    constexpr std::chrono::milliseconds pollDelayMax{300};
    for (const auto& link : snapshot.links)
        if (link.layer == lab::LinkLayer::Scrape && m_scrapes.isFailing(link.from, link.to, snapshot.now))
            ++out.failedScrapes[link.from];
    for (const auto& [node, change] : m_memberChanges)
        if (change.first <= snapshot.now && snapshot.now - change.first < pollDelayMax)
            out.memberChanges[node] = change.second;
}

TopologyState StateHistory::forStep(
    const lab::Snapshot& snapshot, const lab::GuideView& guide, int step, Viewer viewer) const
{
    const auto* shown =
        step >= 0 && step < int(guide.steps.size()) ? &guide.steps[std::size_t(step)] : stepAt(guide, snapshot.now);
    auto parts = shown ? shown->topologyOptions : lab::TopologyDisplayOptions();
    parts.phone = parts.phone || viewer != Viewer::Window;
    if (viewer == Viewer::Audience && parts.evidence == lab::StepEvidence::Log)
        parts.evidence = lab::StepEvidence::Samples; // an audience cannot read the log, so the cards say what it tells
    if (!shown)
        return at(snapshot, parts);
    // The picture is live, so a phone cannot count for a step that later steps have already followed.
    const Time begin = experimentStart(guide, snapshot.now, step == guide.currentStep - 1 ? step : -1);
    auto out = at(snapshot, parts,
        viewer != Viewer::Window && m_roundStart <= snapshot.now ? std::max(begin, m_roundStart) : begin);
    if (viewer != Viewer::Audience) {
        hideAskedLabels(guide, *shown, out);
        hideOriginsDuringQuestion(*shown, out);
    }
    out.charts = shown->charts;
    for (const auto& counted : guide.steps)
        if (const auto start = m_stepStarts.find(counted.id);
            start != m_stepStarts.end() && start->second == out.stepStart)
            countLikePrediction(counted.countsFrom, snapshot.now, out);
    if (const auto first = m_stepStarts.find(guide.steps.front().id); first != m_stepStarts.end())
        out.actions = m_actions.summaries(std::max(out.stepStart, first->second), snapshot.now);
    return out;
}

/// Leaves the notifications before `start` out of the phones' counts, as a prediction does. They come from mistakes.
void StateHistory::countLikePrediction(Time start, Time moment, TopologyState& out) const
{
    if (start <= out.stepStart || start > moment)
        return;
    for (auto& [name, card] : out.cards) {
        if (!card.phone)
            continue;
        auto phone = makePhoneState(m_model.notifications(), name, moment, out.parts.heartbeat, start - Duration{1});
        if (phone.stepCount() == card.phone->stepCount())
            continue;
        card.phone = std::move(phone);
        out.countStart = start;
    }
}

std::map<std::string, model::HeldAlerts> StateHistory::findAlerts(const lab::Snapshot& snapshot) const
{
    // The real programs log too little to follow a single alert.
    const bool canReconstruct =
        m_model.alerts().isComplete() && (snapshot.runtime == "simulated" || snapshot.runtime == "loopback");
    std::map<std::string, model::HeldAlerts> out;
    for (const auto& node : snapshot.nodes) {
        if (node.alerts)
            out[node.name] = *node.alerts;
        else if (canReconstruct)
            out[node.name] = m_model.alertsAt(node.name, snapshot.now);
    }
    return out;
}

void StateHistory::addTokens(const lab::Snapshot& snapshot, TopologyState& out) const
{
    const auto alerts = findAlerts(snapshot);
    auto alertTokens = makeAlertTokens(alerts, snapshot.now, out.stepStart, out.parts);
    // A step that hides the samples may ask which replica the store has elected.
    const bool showsWrites =
        out.parts.evidence == lab::StepEvidence::Samples || out.parts.evidence == lab::StepEvidence::Charts;
    for (const auto& node : snapshot.nodes) {
        const bool knowsAlerts = alerts.contains(node.name);
        auto tokens = std::move(alertTokens[node.name]);
        if (const int count = node.alertsFiring + node.alertsPending; node.hasUnlistedAlerts() && count > 0)
            tokens = {{.title = sanitizeLine(I18n::tr("%n alert|%n alerts", nullptr, count)),
                .status = sanitizeLine(node.badge),
                .colorName = QStringLiteral("alert")}};
        // A request on a cut link or to a paused store gets no answer for a while, so the last answer would stay on the
        // card.
        const bool isCutOff = std::ranges::any_of(snapshot.links, [&](const lab::LinkView& link) {
            return link.layer == lab::LinkLayer::Write && link.from == node.name &&
                (link.cut || std::ranges::any_of(snapshot.nodes, [&](const lab::NodeView& store) {
                    return store.name == link.to && store.state == lab::NodeState::Paused;
                }));
        });
        if (const auto write = m_writes.token(node.name, snapshot.now, snapshot.startedAt);
            write && showsWrites && !isProcessDown(node) && !(isCutOff && write->colorName == u"ok"))
            tokens.push_back(*write);
        const auto bringsTokens = [&](const lab::LinkView& link) {
            return (link.from == node.name || link.to == node.name) && node.kind != lab::NodeKind::Balancer &&
                ((link.layer == lab::LinkLayer::Alert && knowsAlerts) ||
                    (link.layer == lab::LinkLayer::Write && showsWrites));
        };
        if (!tokens.empty() || std::ranges::any_of(snapshot.links, bringsTokens)) // so that the card keeps its size
            out.tokens[node.name] = std::move(tokens);
    }
}

bool onlyAsksQuestions(const lab::StepView& step)
{
    const auto needsAction = [](const lab::CheckView& check) { return check.questions.empty(); };
    return step.kind.onlyAsksQuestions || (!step.checks.empty() && std::ranges::none_of(step.checks, needsAction));
}

Time StateHistory::experimentStart(const lab::GuideView& guide, Time moment, int lastStep) const
{
    Time out = zeroTime;
    for (int i = 1; i < int(guide.steps.size()) && (lastStep < 0 || i <= lastStep); ++i) {
        const auto& step = guide.steps[std::size_t(i)];
        if (const auto start = m_stepStarts.find(step.id);
            start != m_stepStarts.end() && start->second <= moment && !onlyAsksQuestions(step) && !step.continuesCount)
            out = start->second;
    }
    return out;
}

TopologyState StateHistory::at(
    const lab::Snapshot& snapshot, const lab::TopologyDisplayOptions& parts, Time countFrom) const
{
    TopologyState out{.parts = parts, .labStartTime = snapshot.startedAt, .stepStart = countFrom};
    if (parts != lab::TopologyDisplayOptions())
        addTokens(snapshot, out);
    if (parts.samples || parts.evidence == lab::StepEvidence::Samples)
        addSamples(snapshot, out);
    for (const auto& node : snapshot.nodes) {
        const bool isAlertmanager = node.kind == lab::NodeKind::Alertmanager && !node.isGuest;
        if (parts.notificationLog && isAlertmanager)
            out.cards[node.name].log = m_model.gossip().notificationLog(node.name, snapshot.now);
        if (parts.silences && isAlertmanager)
            out.cards[node.name].silences = m_model.gossip().silences(node, snapshot.now);
        if (parts.disk && isAlertmanager) {
            const auto& silences = *out.cards[node.name].silences;
            const bool isActive = silences.newest && silences.newest->state == StoredRecord::State::Active;
            out.cards[node.name].copies = {.inMemory = isProcessDown(node) ? 0 : silences.otherCount + int(isActive),
                .onDisk = node.silencesOnDisk};
        }
        if (parts.phone && hasIncomingLink(snapshot, lab::LinkLayer::Notification, node.name)) {
            auto& phone = out.cards[node.name].phone =
                makePhoneState(m_model.notifications(), node.name, snapshot.now, parts.heartbeat, countFrom);
            if (snapshot.hidesCause())
                hideReminders(*phone);
        }
    }
    if (parts.notificationLog || parts.silences)
        out.lostGossip = m_model.gossip().lostGossip(snapshot.now);
    if (parts != lab::TopologyDisplayOptions())
        addGossipNotes(snapshot, out);
    return out;
}

bool StateHistory::isOutdatedEntry(
    const StoredRecord& entry, const std::string& node, const lab::Snapshot& snapshot) const
{
    if (entry.state != StoredRecord::State::Resolved)
        return false;
    const auto contradictsEntry = [&](const model::HeldAlert& alert) {
        return !alert.isResolved && alert.since >= entry.at;
    };
    auto alerts = findAlerts(snapshot);
    return std::ranges::any_of(alerts[node], contradictsEntry) ||
        std::ranges::any_of(alerts[entry.peer], contradictsEntry);
}

void StateHistory::addGossipNotes(const lab::Snapshot& snapshot, TopologyState& out) const
{
    for (const bool isSilence : {true, false})
        for (const auto& node : snapshot.nodes)
            if (const auto record = m_model.gossip().recentArrival(node.name, isSilence, snapshot.now);
                record && !isProcessDown(node) && !isOutdatedEntry(*record, node.name, snapshot))
                out.linkNotes.push_back({.kind = isSilence ? LinkNote::Kind::Silence : LinkNote::Kind::LogEntry,
                    .from = record->peer,
                    .to = node.name,
                    .texts = StateText::gossipContent(*record, isSilence)});
}

/// Shows on each of two servers how it scrapes the other.
void StateHistory::addPeerStrips(const lab::Snapshot& snapshot, TopologyState& out) const
{
    const auto down = m_scrapes.lastTargetDown(out.servers, snapshot.now);
    out.sampleTarget = down.empty() ? out.servers.back() : down;
    for (const auto& node : snapshot.nodes) {
        const int index = out.serverIndexOf(node.name);
        if (index < 0)
            continue;
        const auto& peer = out.servers[std::size_t(1 - index)];
        const auto& strip = out.cards[node.name].strip =
            m_scrapes.strips(out.servers, peer, snapshot.now)[std::size_t(index)];
        if (!isProcessDown(node) && !strip->samples.empty() && !strip->samples.back().isUp)
            out.linkNotes.push_back({.kind = LinkNote::Kind::FailedScrape,
                .from = node.name,
                .to = peer,
                .layer = lab::LinkLayer::Scrape,
                .texts = {StateText::tr("last scrape failed")}});
    }
}

/// Adds each Prometheus server's scrape counts and its small chart of recent scrapes (SampleStrip) to `out`. The charts
/// show the target that went down last, since that target is the subject of the lesson.
void StateHistory::addSamples(const lab::Snapshot& snapshot, TopologyState& out) const
{
    const auto scraped = scrapedNodes(snapshot, [](const lab::NodeView&) { return true; });
    if (scraped.empty())
        return;
    for (const auto& node : snapshot.nodes)
        if (node.kind == lab::NodeKind::Prometheus)
            out.servers.push_back(node.name);
    auto counting = scrapedNodes(snapshot, [&](const lab::NodeView& node) {
        return node.kind == lab::NodeKind::Target || actsAsScrapeTarget(snapshot, node);
    });
    const bool showsPeers = counting.empty() && serversWatchEachOther(snapshot, out.servers);
    if (counting.empty() && (!showsPeers || out.parts.evidence == lab::StepEvidence::Samples))
        counting =
            scrapedNodes(snapshot, [](const lab::NodeView& node) { return node.kind == lab::NodeKind::Alertmanager; });
    for (const auto& node : counting)
        for (const auto& server : out.servers)
            out.cards[node].scrapeCounts.push_back(
                {.server = server, .count = m_scrapes.successCount(server, node, snapshot.now)});
    if (showsPeers)
        return addPeerStrips(snapshot, out);
    auto target = m_scrapes.lastTargetDown(scraped, snapshot.now);
    if (target.empty())
        target = counting.empty() ? scraped.front() : counting.front();
    out.sampleTarget = target;
    auto strips = m_scrapes.strips(out.servers, target, snapshot.now);
    for (std::size_t i = 0; i < strips.size(); ++i)
        out.cards[out.servers[i]].strip = std::move(strips[i]);
}

} // namespace halab::app
