#include "gui/shell/clusters/cluster_editing.h"

#include "cluster/design/cluster_design.h"
#include "cluster/design/design_links.h"
#include "cluster/design/link_edits.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "convert/routing_texts.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/node_changes.h"
#include "gui/operate/editor/changes_view.h"
#include "gui/operate/editor/edit_commands.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/session/lab_controller.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

const QString changesPage = QStringLiteral("changes"), routingPage = QStringLiteral("routing");

} // namespace

ClusterEditing::ClusterEditing(LabController& controller, RunPanes& panes, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_panes(panes)
    , m_editor(new TopologyEditor(*panes.topology()))
    , m_commands(new EditCommands(*panes.topology(), *m_editor, [this](const lab::DesignEdit& edit) { request(edit); }))
    , m_changes(new ChangesView(panes.bottomPane()))
    , m_routingTable(new RoutingTable(panes.bottomPane()))
{
    constexpr double routingHeightEm = 15;
    panes.bottomPane()->addPage({.id = routingPage,
                                    .title = tr("Routes"),
                                    .page = m_routingTable,
                                    .tools = m_routingTable->tools(),
                                    .visibility = BottomPane::Visibility::Hidden,
                                    .heightEm = routingHeightEm,
                                    .isLiveOnly = true},
        0);
    connect(m_routingTable, &RoutingTable::editRequested, this, &ClusterEditing::request);
    panes.bottomPane()->addPage({.id = changesPage,
        .title = tr("Changes"),
        .page = m_changes,
        .visibility = BottomPane::Visibility::Hidden,
        .isLiveOnly = true});
    panes.topology()->installEventFilter(this);
    panes.table()->installEventFilter(this);
    connect(m_editor, &TopologyEditor::editRequested, this, &ClusterEditing::request);
    connect(m_editor, &TopologyEditor::linkPreviewed, this, &ClusterEditing::preview);
    connect(m_editor, &TopologyEditor::previewEnded, m_changes, &ChangesView::endPreview);
    connect(m_editor, &TopologyEditor::dropRefused, this, &ClusterEditing::statusMessage);
    connect(m_editor, &TopologyEditor::linkMenuRequested, m_commands, &EditCommands::showConnectMenu);
    connect(m_commands, &EditCommands::statusMessage, this, &ClusterEditing::statusMessage);
    connect(&controller, &LabController::performed, this,
        [this](const lab::LabCommand& command) { refresh(lab::changesConfiguration(command)); });
    connect(&controller, &LabController::snapshotChanged, this, [this] {
        if (!std::exchange(m_hasState, true))
            refresh(false);
    });
    connect(&controller, &LabController::restarting, this, [this] { reset(m_isEnabled); });
}

void ClusterEditing::reset(bool isEnabled)
{
    m_isEnabled = isEnabled;
    m_hasState = false;
    m_editor->setEnabled(isEnabled);
    setState({});
    m_changes->setContent({.heading = tr("The lines that your edits change appear here.")});
    using enum BottomPane::Visibility;
    for (const QString& page : {routingPage, changesPage})
        m_panes.bottomPane()->setPageVisibility(page, isEnabled ? Always : Hidden);
}

bool ClusterEditing::eventFilter(QObject* /*watched*/, QEvent* event)
{
    return event->type() == QEvent::KeyPress && m_isEnabled && m_commands->handleKey(*static_cast<QKeyEvent*>(event));
}

void ClusterEditing::setState(lab::DesignState state)
{
    const bool keepsRouting = m_state.design.title == state.design.title &&
        std::ranges::equal(
            m_state.design.nodes, state.design.nodes, [](const lab::NodeSpec& first, const lab::NodeSpec& second) {
                return std::tie(first.name, first.files, first.arguments) ==
                    std::tie(second.name, second.files, second.arguments);
            });
    m_state = std::move(state);
    if (!keepsRouting)
        updateRoutingTable();
    m_editor->setNodes(m_state.nodes);
    Q_EMIT stateChanged();
}

void ClusterEditing::updateRoutingTable()
{
    m_routing.reset();
    const int generation = ++m_routingGeneration;
    if (!m_hasState) {
        m_ways.reset();
        Q_EMIT waysChanged();
        return m_routingTable->setRouting(nullptr);
    }
    m_routingTable->markOutdated();
    runAsync(
        this,
        [design = m_state.design, nodes = m_state.nodes] {
            const RoutingPtr routing = std::make_shared<exports::AlertRouting>(convert::evaluateRouting(design));
            return std::pair(routing, std::make_shared<const convert::AlertWays>(design, nodes, routing));
        },
        [this, generation](const std::pair<RoutingPtr, std::shared_ptr<const convert::AlertWays>>& result) {
            if (generation != m_routingGeneration)
                return;
            std::tie(m_routing, m_ways) = result;
            m_routingTable->setRouting(m_routing);
            Q_EMIT waysChanged();
        });
}

RoutingPtr ClusterEditing::routing()
{
    if (!m_routing)
        m_routing = std::make_shared<exports::AlertRouting>(convert::evaluateRouting(m_state.design));
    return m_routing;
}

QString ClusterEditing::describeLossesOf(const lab::DesignEdit& edit)
{
    // A gesture on a mock edits the job or the receiver behind it.
    const bool editsPart = edit.verb == lab::DesignEdit::moveRoute || edit.verb == lab::DesignEdit::removePart ||
        std::ranges::any_of(m_state.nodes, [&](const lab::NodeSpec& node) {
            return !node.plays.empty() &&
                (node.name == edit.name || node.name == edit.to || std::ranges::contains(edit.others, node.name));
        });
    if (!editsPart || edit.verb == lab::DesignEdit::configure)
        return {};
    auto after = m_state.design;
    if (!lab::applyDesignEdit(after, edit))
        return {};
    return sanitizeText(
        convert::describeLosses(*routing(), convert::findRoutingLosses(*routing(), convert::evaluateRouting(after))));
}

QString ClusterEditing::undoText() const { return describeDesignAction(m_state.nextUndo); }

QString ClusterEditing::redoText() const { return describeDesignAction(m_state.nextRedo); }

void ClusterEditing::refresh(bool isTyped)
{
    if (!m_isEnabled)
        return;
    m_controller.fetchDesign(this, [this, isTyped](const lab::DesignState& state) {
        if (isTyped && !changesBetween(m_state.design.nodes, state.design.nodes).empty())
            m_changes->setContent({.heading = tr("Done: %1").arg(describeDesignAction(state.nextUndo)),
                .before = m_state.design.nodes,
                .after = state.design.nodes});
        setState(state);
    });
}

bool ClusterEditing::requireLive()
{
    if (!m_panes.rewind()->isLive())
        Q_EMIT statusMessage(tr("You cannot change the cluster in the past. Go back to live first."));
    return m_panes.rewind()->isLive();
}

void ClusterEditing::preview(const lab::DesignEdit& edit)
{
    if (auto after = m_state.design; lab::applyDesignEdit(after, edit))
        m_changes->showPreview({.heading = tr("Preview: %1").arg(describeDesignEdit(edit)),
            .before = m_state.design.nodes,
            .after = after.nodes});
}

void ClusterEditing::request(const lab::DesignEdit& edit)
{
    if (!requireLive())
        return;
    if (auto design = m_state.design; edit.verb == lab::DesignEdit::unlink) {
        if (const auto result = lab::applyDesignEdit(design, edit); !result && result.error().line > 0) {
            const Error& error = result.error();
            Q_EMIT statusMessage(sanitizeText(error.message));
            Q_EMIT lineRequested(QString::fromStdString(edit.name), QString::fromStdString(error.file), error.line);
            return;
        }
    }
    lab::DesignEdit whole = m_editor->extendToGroup(edit);
    if (edit.verb == lab::DesignEdit::unlink) // the replicas keep their links
        whole.onlyNode = edit.name;
    const QString losses = (describeFurtherRemovals(m_state, whole) + u'\n' + describeLossesOf(whole)).trimmed();
    if (losses.isEmpty())
        return send(whole);
    askConfirmation(
        m_panes.topology()->window(), describeDesignEdit(whole), losses, tr("Apply"), [this, whole] { send(whole); });
}

void ClusterEditing::stepHistory(int direction)
{
    send({.verb = direction < 0 ? lab::DesignEdit::undo : lab::DesignEdit::redo});
}

void ClusterEditing::send(const lab::DesignEdit& edit, const std::function<void()>& done)
{
    if (!requireLive())
        return;
    m_controller.redesign(edit, this, [this, edit, done](const LabController::RedesignResult& result) {
        setState(*result.after);
        if (!std::ranges::contains(m_state.nodes, m_panes.inspector()->node().toStdString(), &lab::NodeSpec::name) &&
            !m_panes.inspector()->node().isEmpty())
            m_panes.selectNode({});
        if (const auto link = lab::linkOfEdit(edit); link && link->layer == lab::LinkLayer::Scrape)
            m_panes.selectNode(QString::fromStdString(link->to)); // scrapes of a server are drawn only then
        m_panes.topology()->setSelectedNode(m_panes.inspector()->node()); // deselects a deleted link or frame
        const auto heading =
            edit.verb == lab::DesignEdit::undo ? tr("Undone: %1").arg(redoText()) : tr("Done: %1").arg(undoText());
        const auto note = nextStepAfterEdit(edit, result.name, m_state.nodes);
        m_changes->setContent(
            {.heading = heading, .note = note, .before = result.before->design.nodes, .after = m_state.design.nodes});
        const bool showsRouting = m_panes.bottomPane()->currentPage() == routingPage;
        if (showsRouting && !note.isEmpty())
            Q_EMIT hintGiven(note);
        // The lines must hide neither the picture nor the routes.
        if (!showsRouting && !m_panes.panes()->isTabbed() && !m_panes.bottomPane()->isCollapsed())
            m_panes.bottomPane()->showPage(changesPage);
        Q_EMIT announced((heading + QStringLiteral(". ") + note).trimmed());
        Q_EMIT edited(edit, result.name.toStdString());
        if (done)
            done();
    });
}

} // namespace halab::app
