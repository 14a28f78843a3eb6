#include "gui/inspector/panel/page_table.h"

#include "base/words.h"
#include "cluster/nodes/kinds.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/figures/compare_page.h"
#include "gui/inspector/figures/figures_page.h"
#include "gui/inspector/pages/answer_cards.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/inspector/pages/decisions_page.h"
#include "gui/inspector/pages/group_cards.h"
#include "gui/inspector/pages/loaded_page.h"
#include "gui/inspector/pages/log_page.h"
#include "gui/inspector/pages/sent_cards.h"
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
auto answers(const char* target, ToCards toCards, const QString& nothing)
{
    return [=](LabAccess& controller, QWidget* parent) -> InspectorPage* {
        return new AnswerPage(controller, target, toCards, nothing, parent);
    };
}

/// Returns a factory for a page whose cards come from the trace.
auto tells(QList<Card> (*cards)(const Inspected&), const QString& nothing)
{
    return [=](LabAccess&, QWidget* parent) -> InspectorPage* { return new TracePage(cards, nothing, parent); };
}

std::vector<Subject> nodesOf(const std::vector<lab::NodeKind>& kinds) { return {kinds.begin(), kinds.end()}; }

std::vector<PageEntry> makePages()
{
    using enum lab::NodeKind;
    return {
        {.id = QStringLiteral("groups"),
            .title = PageText::tr("Decisions"),
            .about = PageText::tr("What happened to each group of alerts, and why a notification was sent or not"),
            .of = {Alertmanager},
            .events = {"group.", kind::decision, kind::notifyWait},
            .make = makePage<DecisionsPage>},
        {.id = QStringLiteral("sent"),
            .title = PageText::tr("Sent"),
            .about = PageText::tr("The notifications that it has sent"),
            .of = {Alertmanager},
            .events = {"notification."},
            .make = tells(
                [](const Inspected& what) { return sentCards(what.deliveries, what.node, what.snapshot->startedAt); },
                PageText::tr("%1 has not sent any notifications yet."))},
        {.id = QStringLiteral("targets"),
            .title = PageText::tr("Targets"),
            .about = PageText::tr("Its targets, and the result of the last scrape"),
            .of = {Prometheus},
            .events = {"scrape.", "target."},
            .make = answers("/api/v1/targets?state=active", targetCards,
                PageText::tr("No targets yet. They appear a few seconds after the start."))},
        {.id = QStringLiteral("rules"),
            .title = PageText::tr("Rules"),
            .about = PageText::tr("Its rules, and the result of the last evaluation"),
            .of = {Prometheus},
            .events = {"rule."},
            .make = answers("/api/v1/rules", ruleCards, PageText::tr("No rules."))},
        {.id = QStringLiteral("alerts"),
            .title = PageText::tr("Alerts"),
            .about = PageText::tr("Its alerts that are pending or firing"),
            .of = {Prometheus},
            .events = {"alert."},
            .make = answers("/api/v1/alerts", ruleAlertCards, PageText::tr("No alert is pending or firing."))},
        {.id = QStringLiteral("alerts"),
            .title = PageText::tr("Alerts"),
            .about = PageText::tr("The alerts that Prometheus servers have sent to it"),
            .of = {Alertmanager},
            .events = {"alert."},
            .make = answers("/api/v2/alerts", alertCards,
                PageText::tr("%1 has no alerts. Alertmanagers do not share alerts: each Prometheus sends them to every "
                             "Alertmanager.")),
            .count = [](const lab::NodeView& node) { return node.alertsFiring; }},
        {.id = QStringLiteral("silences"),
            .title = PageText::tr("Silences"),
            .about = PageText::tr("Its silences, and when they end"),
            .of = {Alertmanager},
            .events = {"silence.", "gossip.silence"},
            .make = makePage<SilencesPage>,
            .count = [](const lab::NodeView& node) { return node.silencesActive; }},
        {.id = QStringLiteral("cluster"),
            .title = PageText::tr("Cluster"),
            .about = PageText::tr("The Alertmanagers that it knows, in the order in which they notify"),
            .of = {Alertmanager},
            .events = {"member.", "cluster.", "gossip."},
            .make = answers("/api/v2/status", memberCards, {})},
        {.id = QStringLiteral("nflog"),
            .title = PageText::tr("Notification log"),
            .about = PageText::tr("The notifications that were already sent, so that no peer repeats them"),
            .of = {Alertmanager},
            .events = {"nflog.", "gossip.nflog"},
            .make = tells(
                [](const Inspected& what) { return logCards(what.deliveries, what.node, what.snapshot->startedAt); },
                PageText::tr("No entries yet. After each notification, the sender adds an entry and shares it with its "
                             "peers."))},
        {.id = QStringLiteral("notifications"),
            .title = PageText::tr("Arrived"),
            .about = PageText::tr("The notifications that have arrived here"),
            .of = {Receiver},
            .events = {kind::notificationReceived},
            .make = answers("/api/notifications", notificationCards,
                PageText::tr("No notifications have arrived since this node started."))},
        {.id = QStringLiteral("expression"),
            .title = PageText::tr("Expression"),
            .about = PageText::tr("Query it with PromQL"),
            .of = nodesOf(lab::queriedKinds()),
            .events = {},
            .make = makePage<QueryPage>,
            .isLarge = true,
            .notInPast = PageText::tr("Only the running server can answer queries. Go back to live first.")},
        {.id = QStringLiteral("config"),
            .title = PageText::tr("Configuration"),
            .about = PageText::tr("Its files and flags, which you can edit"),
            .of = nodesOf(lab::everyKind()),
            .events = {"config.", kind::flagsChanged},
            .make = makePage<ConfigurationPage>,
            .isLarge = true,
            .isEditor = true,
            .notInPast = PageText::tr("This page shows only the current files. Go back to live first."),
            .where = PageEntry::Where::Lab},
        {.id = QStringLiteral("loaded"),
            .title = PageText::tr("Configuration"),
            .about = PageText::tr("The configuration that it has loaded"),
            .of = {Prometheus, Alertmanager},
            .events = {},
            .make = makePage<LoadedPage>,
            .where = PageEntry::Where::Elsewhere},
        {.id = QStringLiteral("log"),
            .title = PageText::tr("Log"),
            .about = PageText::tr("The log lines of the program"),
            .of = nodesOf(lab::everyKind()),
            .events = {kind::log, "wal."},
            .make = makePage<LogPage>},
        {.id = QStringLiteral("figures"),
            .title = PageText::tr("Figures"),
            .about = PageText::tr("How silences spread in the cluster, and what double scraping costs"),
            .of = {theCluster},
            .events = {},
            .make = makePage<FiguresPage>,
            .isLarge = true,
            .where = PageEntry::Where::Lab},
        {.id = QStringLiteral("compare"),
            .title = PageText::tr("Compare"),
            .about = PageText::tr("Two nodes side by side, with their differences marked"),
            .of = {theCluster},
            .events = {},
            .make = [](LabAccess&, QWidget* parent) -> InspectorPage* { return new ComparePage(parent); },
            .isLarge = true},
    };
}

} // namespace

const std::vector<PageEntry>& inspectorPages()
{
    static std::map<std::string, std::vector<PageEntry>> pages; // by language
    auto& found = pages[Words::language()];
    if (found.empty())
        found = makePages();
    return found;
}

bool isPageOf(const PageEntry& page, const Subject& subject)
{
    return std::ranges::find(page.of, subject) != page.of.end();
}

const PageEntry* pageOfEvent(const Event& event, const Subject& subject)
{
    const bool isGossip = event.kind == kind::gossipSend || event.kind == kind::gossipReceive;
    const auto word = isGossip ? "gossip." + event.fieldText("message") : event.kind;
    const PageEntry* found = nullptr;
    std::size_t longest = 0;
    for (const auto& page : inspectorPages()) {
        if (!isPageOf(page, subject))
            continue;
        for (const auto begin : page.events) {
            if (word.starts_with(begin) && begin.size() > longest) {
                found = &page;
                longest = begin.size();
            }
        }
    }
    return found;
}

} // namespace halab::app
