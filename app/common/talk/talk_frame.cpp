#include "common/talk/talk_frame.h"

#include "base/i18n.h"
#include "exercise/snapshot.h"

#include <array>
#include <span>

namespace halab::app {

namespace {

/// A drawing of an app, a pager and the servers between them. Each text stands on the card of one node, and an
/// empty one means that the node has crashed.
struct PairSketch {
    std::vector<std::string> prometheusTexts, alertmanagerTexts;
    std::size_t notifierCount = 0; ///< How many of the Alertmanagers have notified.
    bool hasGossip = false;
    bool isForProduction = false; ///< Adds the two machines, and the service that gets the heartbeat.
};

lab::Snapshot drawPairSketch(const PairSketch& sketch)
{
    lab::Snapshot out;
    if (sketch.isForProduction)
        out.site.machines = {{.name = "a"}, {.name = "b"}};
    const auto addNodes = [&](const std::string& name, lab::NodeKind kind, const std::vector<std::string>& texts) {
        std::vector<std::string> names;
        for (const auto& text : texts) {
            auto& node = out.nodes.emplace_back();
            node.name = names.emplace_back(texts.size() > 1 ? name + '-' + std::to_string(names.size() + 1) : name);
            node.kind = kind;
            node.state = text.empty() ? lab::NodeState::Killed : lab::NodeState::Running;
            node.badge = text;
            node.isPlanOnly = true;
            if (sketch.isForProduction && texts.size() > 1)
                node.machine = out.site.machines.at(names.size() - 1).name;
        }
        return names;
    };
    const auto addLinks = [&](const auto& sources, const auto& targets, lab::LinkLayer layer) {
        for (const auto& from : sources)
            for (const auto& to : targets)
                if (from != to)
                    out.links.push_back({.from = from, .to = to, .layer = layer});
    };
    const auto app = addNodes("app", lab::NodeKind::Target, {I18n::tr("has a fault")});
    const auto servers = addNodes("prometheus", lab::NodeKind::Prometheus, sketch.prometheusTexts);
    const auto alertmanagers = addNodes("alertmanager", lab::NodeKind::Alertmanager, sketch.alertmanagerTexts);
    addLinks(servers, app, lab::LinkLayer::Scrape);
    addLinks(servers, alertmanagers, lab::LinkLayer::Alert);
    const std::array<std::string, 3> pagerTexts{
        I18n::tr("stays quiet"), I18n::tr("rings once"), I18n::tr("rings twice")};
    const auto pager = addNodes("pager", lab::NodeKind::Receiver, {pagerTexts.at(sketch.notifierCount)});
    addLinks(alertmanagers, pager, lab::LinkLayer::Notification);
    for (auto& link : std::span(out.links).last(alertmanagers.size()).first(sketch.notifierCount))
        link.messagesPerSecond = 1;
    if (sketch.isForProduction)
        addLinks(alertmanagers, addNodes("heartbeat", lab::NodeKind::Receiver, {I18n::tr("watches the pair")}),
            lab::LinkLayer::Notification);
    if (sketch.hasGossip)
        addLinks(alertmanagers, alertmanagers, lab::LinkLayer::Gossip);
    return out;
}

lab::Scene makeSketchCard(const PairSketch& sketch, std::string lead, std::string caption, std::string notes)
{
    return {.lead = std::move(lead),
        .caption = std::move(caption),
        .notes = std::move(notes),
        .moment = std::make_shared<const lab::StepOutcome>(
            lab::StepOutcome{.snapshot = std::make_shared<const lab::Snapshot>(drawPairSketch(sketch))})};
}

PairSketch sketchOfWorkingPair()
{
    return {{I18n::tr("sends the alert"), I18n::tr("sends the alert")}, {I18n::tr("notifies"), I18n::tr("stays quiet")},
        1, true};
}

} // namespace

std::vector<lab::Scene> makeIntroductionCards()
{
    const std::string sends = I18n::tr("sends the alert"), notifies = I18n::tr("notifies"),

                      why = I18n::tr("Why two of each?"), how = I18n::tr("How do two notify only once?"), crashed;
    const auto both = [](const std::string& text) { return std::vector{text, text}; };
    return {
        makeSketchCard({{sends}, {notifies}, 1}, why,
            I18n::tr(
                "Prometheus scrapes the app: it fetches its metrics. Alertmanager turns an alert into a notification."),
            I18n::tr("A rule in Prometheus fires the alert. In the exercises, a webhook stands for the pager.")),
        makeSketchCard({{sends}, {crashed}, 0}, why,
            I18n::tr("If one of them fails, nobody is notified. That looks like a quiet night."),
            I18n::tr("An upgrade or a reboot has the same effect. Ask who would notice it today.")),
        makeSketchCard({both(sends), {notifies}, 1}, why,
            I18n::tr("A replica is a second Prometheus with the same job. The two share nothing."),
            I18n::tr("Neither is a standby. Alertmanager takes alerts with equal labels for one alert.")),
        makeSketchCard({both(sends), both(notifies), 2}, why,
            I18n::tr("With a second Alertmanager, any one server may fail. But now both notify."),
            I18n::tr("Each Prometheus sends to both. Ask how the two could agree, although either may fail.")),
        makeSketchCard({both(sends), both(I18n::tr("has a peer")), 0, true}, how,
            I18n::tr("The Alertmanagers tell each other what they have done. This is called gossip."),
            I18n::tr("Gossip carries silences and sent notifications, but no alerts. There is no leader.")),
        makeSketchCard({both(sends), both(I18n::tr("flushes now")), 0, true}, how,
            I18n::tr("Each collects alerts for a while, and then prepares a notification. This is a flush."),
            I18n::tr("By default, the first flush of a group comes after 30 s, and then one every 5 minutes.")),
        makeSketchCard({both(sends), {I18n::tr("position 0 sends"), I18n::tr("position 1 waits")}, 1, true}, how,
            I18n::tr("Each has a position. Position 0 sends at once, and position 1 waits 15 s. Our exercises shorten "
                     "such waits."),
            I18n::tr("The members are sorted by name. The wait is the flag `--cluster.peer-timeout`.")),
        makeSketchCard(sketchOfWorkingPair(), how,
            I18n::tr("The sender gossips a log entry: “I have sent it.” Without that entry, its peer sends."),
            I18n::tr("So a failure can cause a delay or a duplicate. Say that the classroom timing shortens all waits "
                     "to seconds.")),
    };
}

std::vector<lab::Scene> makeConclusionCards()
{
    const auto sends = I18n::tr("sends to 9093"), gossips = I18n::tr("gossips on 9094");
    const PairSketch production{{sends, sends}, {gossips, gossips}, 1, true, true};
    return {makeSketchCard(production, I18n::tr("The whole pair"),
                I18n::tr("Both scrape everything, and send to both Alertmanagers. Gossip removes the duplicate."),
                I18n::tr("Point at each server and each link, and ask what happens if it fails.")),
        {.caption = I18n::tr("A checklist for building the pair"),
            .subject = lab::SceneSubject::Lessons,
            .lessons =
                {
                    I18n::tr("Two machines, each with a Prometheus and an Alertmanager"),
                    I18n::tr("Each Prometheus sends to both on port 9093, without a balancer"),
                    I18n::tr("The replica label is dropped from alerts"),
                    I18n::tr("Port 9094 is open between the peers, for TCP and UDP"),
                    I18n::tr("The peer timeout is 15 s, and your pager answers sooner"),
                    I18n::tr("Both have the same routes: group_wait 30 s, group_interval 5 min"),
                },
            .notes = I18n::tr("The ports, the peer timeout and the group times are the defaults. `halab pair` builds "
                              "such a pair from one server.")},
        {.caption = I18n::tr("A checklist for running the pair"),
            .subject = lab::SceneSubject::Lessons,
            .lessons =
                {
                    I18n::tr("Each server keeps its data on a volume that survives a restart"),
                    I18n::tr("Each Alertmanager has a start delay: `--dispatch.start-delay`"),
                    I18n::tr("Restart one server at a time, 10 minutes apart"),
                    I18n::tr("Each Prometheus scrapes all four servers, and alerts on them"),
                    I18n::tr("A heartbeat goes to a service outside, every few minutes"),
                },
            .notes = I18n::tr("The start delay must last until Prometheus has sent its alerts again. Older releases of "
                              "Alertmanager lack the flag. `halab drill` tries these failures on your own files.")}};
}

} // namespace halab::app
