#include "gui/inspector/panel/page_table.h"

#include "base/i18n.h"
#include "cluster/nodes/kinds.h"
#include "common/cards/answer_cards.h"
#include "common/cards/group_cards.h"
#include "common/cards/sent_cards.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/figures/compare_page.h"
#include "gui/inspector/figures/figures_page.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/inspector/pages/decisions_page.h"
#include "gui/inspector/pages/loaded_config_page.h"
#include "gui/inspector/pages/log_page.h"
#include "gui/inspector/pages/metrics_page.h"
#include "gui/inspector/pages/silences_page.h"
#include "gui/inspector/query/query_page.h"
#include "host/vocabulary.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <string>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct PageText {
    Q_DECLARE_TR_FUNCTIONS(InspectorPages)
};

template <class Page> InspectorPage* makePage(LabAccess& controller, QWidget* parent)
{
    return new Page(controller, parent);
}

/// Returns a factory for a page that shows an API response. %1 in `emptyText` is the node name.
auto apiPageFactory(const char* apiPath, ResponseToCards toCards, const QString& emptyText)
{
    return [=](LabAccess& controller, QWidget* parent) -> InspectorPage* {
        return new ApiCardPage(controller, apiPath, toCards, emptyText, parent);
    };
}

/// Returns a factory for an inspector page. The page builds its cards from the lab's event trace, using the function
/// `cards`.
auto tracePageFactory(QList<Card> (*cards)(const InspectionTarget&), const QString& emptyText)
{
    return [=](LabAccess&, QWidget* parent) -> InspectorPage* { return new TraceCardPage(cards, emptyText, parent); };
}

std::vector<InspectorSubject> toSubjects(const std::vector<lab::NodeKind>& kinds)
{
    return {kinds.begin(), kinds.end()};
}

std::vector<InspectorPageEntry> buildPageTable()
{
    using enum lab::NodeKind;
    using enum InspectorPageEntry::Context;
    return {
        {.id = QStringLiteral("groups"),
            .title = PageText::tr("Decisions"),
            .description =
                PageText::tr("What happened to each group of alerts, and why a notification was sent or not"),
            .subjects = {Alertmanager},
            .eventPrefixes = {"group.", kind::decision, kind::notifyWait},
            .factory = makePage<DecisionsPage>,
            .contexts = InLab | InWatchedCluster},
        {.id = QStringLiteral("sent"),
            .title = PageText::tr("Sent"),
            .description = PageText::tr("The notifications that it has sent"),
            .subjects = {Alertmanager},
            .eventPrefixes = {"notification."},
            .factory = tracePageFactory(
                [](const InspectionTarget& inspected) {
                    return sentCards(inspected.deliveries, inspected.node, inspected.snapshot->startedAt);
                },
                PageText::tr("%1 has not sent any notifications yet.")),
            .contexts = InLab | InWatchedCluster},
        {.id = QStringLiteral("targets"),
            .title = PageText::tr("Targets"),
            .description = PageText::tr("Its targets, and the result of the last scrape"),
            .subjects = {Prometheus},
            .eventPrefixes = {"scrape.", "target."},
            .factory = apiPageFactory("/api/v1/targets?state=active", targetCards,
                PageText::tr("No targets yet. They appear a few seconds after the start."))},
        {.id = QStringLiteral("rules"),
            .title = PageText::tr("Rules"),
            .description = PageText::tr("Its rules, and the result of the last evaluation"),
            .subjects = {Prometheus},
            .eventPrefixes = {"rule."},
            .factory = apiPageFactory("/api/v1/rules", ruleCards, PageText::tr("No rules."))},
        {.id = QStringLiteral("alerts"),
            .title = PageText::tr("Alerts"),
            .description = PageText::tr("Its alerts that are pending or firing"),
            .subjects = {Prometheus},
            .eventPrefixes = {"alert."},
            .factory =
                apiPageFactory("/api/v1/alerts", ruleAlertCards, PageText::tr("No alert is pending or firing."))},
        {.id = QStringLiteral("alerts"),
            .title = PageText::tr("Alerts"),
            .description = PageText::tr("The alerts that Prometheus servers have sent to it"),
            .subjects = {Alertmanager},
            .eventPrefixes = {"alert."},
            .factory = apiPageFactory("/api/v2/alerts", alertCards,
                PageText::tr("%1 has no alerts. Alertmanagers do not share alerts: it only has those that a "
                             "Prometheus sends to it.")),
            .badgeCount = [](const lab::NodeView& node) { return node.alertsFiring; }},
        {.id = QStringLiteral("silences"),
            .title = PageText::tr("Silences"),
            .description = PageText::tr("Its silences, and when they end"),
            .subjects = {Alertmanager},
            .eventPrefixes = {"silence.", "gossip.silence"},
            .factory = makePage<SilencesPage>,
            .badgeCount = [](const lab::NodeView& node) { return node.silencesActive; }},
        {.id = QStringLiteral("cluster"),
            .title = PageText::tr("Cluster"),
            .description = PageText::tr("The Alertmanagers that it knows, in the order in which they notify"),
            .subjects = {Alertmanager},
            .eventPrefixes = {"member.", "cluster.", "gossip."},
            .factory = apiPageFactory("/api/v2/status", memberCards, {})},
        {.id = QStringLiteral("nflog"),
            .title = PageText::tr("Notification log"),
            .description = PageText::tr("The notifications that were already sent, so that no peer repeats them"),
            .subjects = {Alertmanager},
            .eventPrefixes = {"nflog.", "gossip.nflog"},
            .factory = tracePageFactory(
                [](const InspectionTarget& inspected) {
                    return logCards(inspected.deliveries, inspected.node, inspected.snapshot->startedAt);
                },
                PageText::tr("No entries yet. After each notification, the sender adds an entry and shares it with its "
                             "peers.")),
            .contexts = InLab | InWatchedCluster},
        {.id = QStringLiteral("notifications"),
            .title = PageText::tr("Arrived"),
            .description = PageText::tr("The notifications that have arrived here"),
            .subjects = {Receiver},
            .eventPrefixes = {kind::notificationReceived},
            .factory = apiPageFactory("/api/notifications", notificationCards,
                PageText::tr("No notifications have arrived since this node started."))},
        {.id = QStringLiteral("expression"),
            .title = PageText::tr("Expression"),
            .description = PageText::tr("Query it with PromQL"),
            .subjects = toSubjects(lab::queryableKinds()),
            .eventPrefixes = {},
            .factory = makePage<QueryPage>,
            .heightEm = 27,
            .liveOnlyMessage = PageText::tr("Only the running server can answer queries. Go back to live first.")},
        {.id = QStringLiteral("config"),
            .title = PageText::tr("Configuration"),
            .description = PageText::tr("Its files and flags, which you can edit"),
            .subjects = toSubjects(lab::allNodeKinds()),
            .eventPrefixes = {"config.", kind::flagsChanged},
            .factory = makePage<ConfigurationPage>,
            .heightEm = 37,
            .isEditor = true,
            .liveOnlyMessage = PageText::tr("This page shows only the current files. Go back to live first."),
            .contexts = InLab | InOpenIncident},
        {.id = QStringLiteral("loaded"),
            .title = PageText::tr("Configuration"),
            .description = PageText::tr("The configuration that it has loaded"),
            .subjects = {Prometheus, Alertmanager},
            .eventPrefixes = {},
            .factory = makePage<LoadedConfigPage>,
            .contexts = InWatchedCluster},
        {.id = QStringLiteral("metrics"),
            .title = PageText::tr("Metrics"),
            .description = PageText::tr("Its own metrics, as it serves them now"),
            .subjects = {Prometheus, Alertmanager},
            .eventPrefixes = {},
            .factory = makePage<MetricsPage>,
            .contexts = InOpenIncident},
        {.id = QStringLiteral("log"),
            .title = PageText::tr("Log"),
            .description = PageText::tr("The log lines of the program"),
            .subjects = toSubjects(lab::allNodeKinds()),
            .eventPrefixes = {kind::log, "wal."},
            .factory = makePage<LogPage>},
        {.id = QStringLiteral("figures"),
            .title = PageText::tr("Figures"),
            .description = PageText::tr("How silences spread in the cluster, and what double scraping costs"),
            .subjects = {clusterSubject},
            .eventPrefixes = {},
            .factory = makePage<FiguresPage>,
            .heightEm = 28,
            .contexts = InLab},
        {.id = QStringLiteral("compare"),
            .title = PageText::tr("Compare"),
            .description = PageText::tr("Two nodes side by side, with their differences marked"),
            .subjects = {clusterSubject},
            .eventPrefixes = {},
            .factory = [](LabAccess&, QWidget* parent) -> InspectorPage* { return new ComparePage(parent); },
            .heightEm = 21,
            .contexts = InLab | InWatchedCluster},
    };
}

} // namespace

const std::vector<InspectorPageEntry>& inspectorPages()
{
    static std::map<std::string, std::vector<InspectorPageEntry>> pages; // by language
    auto& found = pages[I18n::language()];
    if (found.empty())
        found = buildPageTable();
    return found;
}

bool pageAppliesTo(const InspectorPageEntry& page, const InspectorSubject& subject)
{
    return std::ranges::contains(page.subjects, subject);
}

const InspectorPageEntry* pageForEvent(const Event& event, const InspectorSubject& subject)
{
    const bool isGossip = event.kind == kind::gossipSend || event.kind == kind::gossipReceive;
    const auto eventKind = isGossip ? "gossip." + event.fieldText("message") : event.kind;
    const InspectorPageEntry* found = nullptr;
    std::size_t longest = 0;
    for (const auto& page : inspectorPages()) {
        if (!pageAppliesTo(page, subject))
            continue;
        for (const auto prefix : page.eventPrefixes) {
            if (eventKind.starts_with(prefix) && prefix.size() > longest) {
                found = &page;
                longest = prefix.size();
            }
        }
    }
    return found;
}

} // namespace halab::app
