#include "base/text.h"
#include "base/text_wrap.h"
#include "cli/console/card_text.h"
#include "cli/console/node_request.h"
#include "cli/console/run_history.h"
#include "cli/console/shared_commands.h"
#include "common/cards/answer_cards.h"
#include "common/cards/group_cards.h"
#include "common/cards/sent_cards.h"
#include "common/node_state/state_texts.h"
#include "exercise/exercise.h"
#include "explain/history/trace.h"
#include "explain/report.h"
#include "redact/messages.h"

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

using PageReader = std::function<Result<QList<Card>>(lab::Session&, const lab::NodeSpec&)>;
using ResponseCards = QList<Card> (*)(const json::Value&, const lab::Snapshot&);

PageReader apiPageReader(const char* target, ResponseCards toCards)
{
    return [=](lab::Session& session, const lab::NodeSpec& node) -> Result<QList<Card>> {
        const auto response = fetchJson(session, node.name, target);
        HALAB_TRY(response);
        return toCards(*response, session.snapshot());
    };
}

Result<QList<Card>> readAlertsPage(lab::Session& session, const lab::NodeSpec& node)
{
    return node.kind == lab::NodeKind::Prometheus ? apiPageReader("/api/v1/alerts", ruleAlertCards)(session, node)
                                                  : apiPageReader("/api/v2/alerts", alertCards)(session, node);
}

QList<Card> readDecisionsPage(const RunHistory& history, lab::Session& session, const std::string& node)
{
    const auto snapshot = session.snapshot();
    const auto* view = snapshot.node(node);
    return groupCards(history.deliveries(), QString::fromStdString(node), snapshot.now, snapshot.startedAt,
        view == nullptr || isProcessDown(*view));
}

/// One inspector page of the window.
struct PageCommand {
    const char *name, *page, *summary;
    std::vector<lab::NodeKind> nodeKinds;
    const char* emptyText; ///< Follows the node's name.
    PageReader read;
    bool readsTrace = false;
};

void addPageCommand(CommandSet& commands, const PageCommand& page)
{
    commands.add({.name = page.name,
        .arguments = "NODE",
        .summary = page.summary,
        .group = ConsoleCommand::Group::Look,
        .completion = ConsoleCommand::Completion::OneNode,
        .nodeKinds = page.nodeKinds,
        .page = page.page,
        .revealsCause = page.readsTrace,
        .run = [page](const CommandCall& call) -> CommandResponse {
            const auto node = call.words.size() > 1 ? call.usageError() : call.node();
            HALAB_TRY(node);
            const auto name = (*node)->name;
            const auto cards = page.read(call.session, **node);
            HALAB_TRY(cards);
            call.session.opened(name + '/' + page.page);
            return formatCards(*cards, name + ' ' + page.emptyText);
        }});
}

CommandResponse explainNotifications(const RunHistory& history, lab::Session& session)
{
    if (session.snapshot().hidesCause())
        return rejectCommand("Finding the cause is your task here. Look at the nodes, or ask for a hint.");
    const auto report = explain::explainTrace(history.diagnosisEvents());
    return report.stories.empty() ? "No notification has been sent yet."
                                  : redact::redactMessage(joined(explain::writeText(report), "\n"));
}

CommandResponse fetchNodePage(const CommandCall& call)
{
    const auto node = call.words.size() == 2 && call.words[1].starts_with('/') ? call.node() : call.usageError();
    HALAB_TRY(node);
    const auto response = fetchPage(call.session, (*node)->name, call.words[1]);
    HALAB_TRY(response);
    return (response->status == 200 ? "" : "HTTP " + std::to_string(response->status) + '\n') +
        redact::redactMessage(response->body);
}

std::string listNodeAddresses(const lab::Snapshot& snapshot)
{
    int nameWidth = 0;
    for (const auto& node : snapshot.nodes)
        nameWidth = std::max(nameWidth, displayWidth(node.name) + 2);
    return joined(snapshot.nodes, "\n", [&](const lab::NodeView& node) {
        const auto address = snapshot.runtime == "simulated" ? node.address : "http://" + node.address + '/';
        return padText(node.name, nameWidth) + (isProcessDown(node) ? "" : address + "  ") +
            (node.isPlanOnly && node.state == lab::NodeState::Running ? "" : node.stateText);
    });
}

} // namespace

void addPageCommands(CommandSet& commands, const RunHistory& history)
{
    using enum lab::NodeKind;
    using Node = lab::NodeSpec;
    const auto nameOf = [](const Node& node) { return QString::fromStdString(node.name); };
    const std::vector<PageCommand> pages{
        {"alerts", "alerts", "Lists the alerts of a Prometheus or an Alertmanager.", {Prometheus, Alertmanager},
            "has no alerts.", readAlertsPage},
        {"silences", "silences", "Lists the silences of an Alertmanager.", {Alertmanager}, "has no silences.",
            apiPageReader("/api/v2/silences", silenceCards)},
        {"decisions", "groups", "Shows why an Alertmanager has sent a notification, or why not.", {Alertmanager},
            "has not received an alert yet.",
            [&history](
                lab::Session& session, const Node& node) { return readDecisionsPage(history, session, node.name); },
            true},
        {"sent", "sent", "Shows the notifications that an Alertmanager has sent, newest first.", {Alertmanager},
            "has not sent any notifications yet.",
            [&history, nameOf](lab::Session& session, const Node& node) {
                return sentCards(history.deliveries(), nameOf(node), session.startedAt());
            },
            true},
        {"nflog", "nflog", "Shows the notification log of an Alertmanager.", {Alertmanager},
            "has no entries in its notification log.",
            [&history, nameOf](lab::Session& session, const Node& node) {
                return logCards(history.deliveries(), nameOf(node), session.startedAt());
            },
            true},
        {"peers", "cluster", "Lists the members that an Alertmanager sees, in the order in which they notify.",
            {Alertmanager}, "is in no cluster.", apiPageReader("/api/v2/status", memberCards)},
        {"targets", "targets", "Lists the targets of a Prometheus, with their last scrape.", {Prometheus},
            "has no targets yet.", apiPageReader("/api/v1/targets?state=active", targetCards)},
        {"rules", "rules", "Lists the rules of a Prometheus, with their last evaluation.", {Prometheus},
            "has no rules.", apiPageReader("/api/v1/rules", ruleCards)},
        {"notifications", "notifications", "Lists the notifications that a receiver got, newest first.", {Receiver},
            "has received no notifications since it started.", apiPageReader("/api/notifications", notificationCards)},
    };
    for (const auto& page : pages)
        addPageCommand(commands, page);
    commands.add({.name = "why",
        .summary = "Explains the notifications so far, and the cause of each duplicate.",
        .group = ConsoleCommand::Group::Look,
        .nodeKinds = {Alertmanager},
        .revealsCause = true,
        .run = [&history](const CommandCall& call) { return explainNotifications(history, call.session); }});
    commands.add({.name = "get",
        .arguments = "NODE /PATH",
        .summary = "Prints a page of a node, as curl does. For example: get alertmanager-1 /metrics | grep cluster",
        .group = ConsoleCommand::Group::Look,
        .completion = ConsoleCommand::Completion::OneNode,
        .run = fetchNodePage});
    commands.add({.name = "nodes",
        .summary = "Lists the nodes with their addresses, for curl, amtool or a browser.",
        .group = ConsoleCommand::Group::Look,
        .aliases = {"ls"},
        .run = [](const CommandCall& call) { return listNodeAddresses(call.session.snapshot()); }});
}

} // namespace halab::app
