#include "gui/shell/clusters/cluster_editing.h"

#include "base/i18n.h"
#include "cluster/design/link_edits.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/node_changes.h"
#include "gui/operate/editor/changes_view.h"
#include "gui/operate/editor/edit_commands.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/operate/editor/receiver_link_dialog.h"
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

const QString changesPage = QStringLiteral("changes");

/// Returns the keyword of the command that takes `fault` back, or an empty string.
std::string_view inverseFaultOf(const lab::FaultDefinition& fault)
{
    if (!fault.undoKeyword.empty())
        return fault.undoKeyword;
    // A repair of a link may have ended any of several faults.
    const auto repaired = std::ranges::find(lab::faults(), fault.keyword, &lab::FaultDefinition::undoKeyword);
    const bool isKnown = repaired != lab::faults().end() && repaired->parameter.key.empty() &&
        repaired->target != lab::FaultDefinition::Target::Pair;
    return isKnown ? repaired->keyword : std::string_view();
}

QString describeFaultCommand(const lab::FaultDefinition& fault, const lab::LabCommand& command)
{
    const auto subject =
        command.machineOrZone + command.node + (command.otherNode.empty() ? "" : " – " + command.otherNode);
    return QStringLiteral("%1 (%2)").arg(sanitizeLine(I18n::tr(fault.label.data())), sanitizeLine(subject));
}

} // namespace

ClusterEditing::ClusterEditing(LabController& controller, RunPanes& panes, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_panes(panes)
    , m_editor(new TopologyEditor(*panes.topology()))
    , m_commands(new EditCommands(*panes.topology(), *m_editor, [this](const lab::DesignEdit& edit) { request(edit); }))
    , m_changes(new ChangesView(panes.bottomPane()))
{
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
    connect(&controller, &LabController::performed, this, &ClusterEditing::recordCommand);
    connect(&controller, &LabController::labModified, this, &ClusterEditing::refreshNodes);
    connect(&controller, &LabController::snapshotChanged, this, [this] {
        if (!std::exchange(m_hasNodes, true))
            refreshNodes();
    });
    connect(&controller, &LabController::refused, this, [this] { m_history.cancelPending(); });
    connect(&controller, &LabController::restarting, this, [this] { reset(m_isEnabled); });
}

void ClusterEditing::reset(bool isEnabled)
{
    m_isEnabled = isEnabled;
    m_hasNodes = false;
    m_history.clear();
    m_editor->setEnabled(isEnabled);
    m_editor->setNodes({});
    m_changes->setContent({.heading = tr("The lines that your edits change appear here.")});
    using enum BottomPane::Visibility;
    m_panes.bottomPane()->setPageVisibility(changesPage, isEnabled ? Always : Hidden);
}

bool ClusterEditing::eventFilter(QObject* /*watched*/, QEvent* event)
{
    return event->type() == QEvent::KeyPress && m_isEnabled && m_commands->handleKey(*static_cast<QKeyEvent*>(event));
}

void ClusterEditing::refreshNodes()
{
    if (m_isEnabled)
        m_controller.fetchNodes(this, [this](const std::vector<lab::NodeSpec>& nodes) { m_editor->setNodes(nodes); });
}

bool ClusterEditing::requireLive()
{
    if (!m_panes.rewind()->isLive())
        Q_EMIT statusMessage(tr("You cannot change the cluster in the past. Go back to live first."));
    return m_panes.rewind()->isLive();
}

void ClusterEditing::preview(const lab::DesignEdit& edit)
{
    const auto link = lab::linkOfEdit(edit);
    if (const auto after = link ? lab::withLinkAdded(m_editor->nodes(), *link) : m_editor->nodes())
        m_changes->showPreview(
            {.heading = tr("Preview: %1").arg(describeDesignEdit(edit)), .before = m_editor->nodes(), .after = *after});
}

void ClusterEditing::request(const lab::DesignEdit& edit)
{
    if (!requireLive())
        return;
    const auto link = lab::linkOfEdit(edit);
    if (link && edit.verb == lab::DesignEdit::unlink) {
        if (const auto after = lab::withLinkRemoved(m_editor->nodes(), *link); !after && after.error().line > 0) {
            const Error& error = after.error();
            Q_EMIT statusMessage(sanitizeText(error.message));
            Q_EMIT lineRequested(QString::fromStdString(link->from), QString::fromStdString(error.file), error.line);
            return;
        }
    } else if (link && link->layer == lab::LinkLayer::Notification) {
        return askForReceiverAlerts(
            m_changes->window(), QString::fromStdString(link->to), [this, edit](const std::string& matchers) {
                auto completed = edit;
                completed.matchers = matchers;
                apply(completed);
            });
    }
    apply(edit);
}

void ClusterEditing::apply(const lab::DesignEdit& edit)
{
    const auto name = describeDesignEdit(edit);
    send(edit, tr("Done: %1").arg(name), [this, name] {
        const auto replay = [this](const char* verb, const QString& heading) {
            return [this, verb, heading](const std::function<void()>& done) { send({.verb = verb}, heading, done); };
        };
        m_history.record(name, replay(lab::DesignEdit::undo, tr("Undone: %1").arg(name)),
            replay(lab::DesignEdit::redo, tr("Done: %1").arg(name)));
    });
}

void ClusterEditing::send(const lab::DesignEdit& edit, const QString& heading, const std::function<void()>& done)
{
    m_controller.redesign(edit, this, [this, edit, heading, done](const LabController::RedesignResult& result) {
        m_reconfiguredNode.clear();
        m_editor->setNodes(result.after);
        if (std::ranges::count(result.after, m_panes.inspector()->node().toStdString(), &lab::NodeSpec::name) == 0)
            m_panes.selectNode({});
        if (const auto link = lab::linkOfEdit(edit); link && link->layer == lab::LinkLayer::Scrape)
            m_panes.selectNode(QString::fromStdString(link->to)); // scrapes of a server are drawn only then
        m_panes.topology()->setSelectedNode(m_panes.inspector()->node()); // deselects a deleted link or frame
        const auto note = nextStepAfterEdit(edit, result.name, result.after);
        m_changes->setContent({.heading = heading, .note = note, .before = result.before, .after = result.after});
        if (!m_panes.panes()->isTabbed() && !m_panes.bottomPane()->isCollapsed()) // it must not hide the picture
            m_panes.bottomPane()->showPage(changesPage);
        Q_EMIT announced((heading + QStringLiteral(". ") + note).trimmed());
        done();
    });
}

void ClusterEditing::stepHistory(int direction)
{
    // An edit that the engine is still working on must enter the history first.
    if (requireLive())
        m_controller.afterPendingCommands(this, [this, direction] { m_history.requestStep(direction); });
}

DesignHistory::Operation ClusterEditing::operationFor(std::vector<lab::LabCommand> commands, const QString& heading)
{
    return [this, commands = std::move(commands), heading](const std::function<void()>& done) {
        m_controller.perform(commands.front(), this, [this, commands, heading, done] {
            const auto snapshot = m_controller.snapshot();
            for (std::size_t i = 1; i < commands.size(); ++i) // a stopped node needs no reload
                if (snapshot && lab::isOffered(*lab::faultNamed(commands[i].fault), *snapshot, commands[i]))
                    m_controller.perform(commands[i], this, [] {});
            m_changes->setContent({.heading = heading});
            Q_EMIT announced(heading);
            done();
        });
    };
}

void ClusterEditing::recordCommand(const lab::LabCommand& command)
{
    const auto* fault = lab::faultNamed(command.fault);
    if (!m_isEnabled || !fault)
        return;
    if (lab::changesConfiguration(command))
        return recordConfigurationChange(command);
    using enum lab::FaultDefinition::Loads;
    const bool isRestart = fault->isBasic && fault->loads == FilesAndFlags && !fault->startsStoppedNode();
    const bool loadsEdit = std::exchange(m_reconfiguredNode, {}) == command.node && isRestart;
    if (loadsEdit || fault->loads == Files)
        return;
    const auto name = describeFaultCommand(*fault, command);
    auto inverse = command;
    inverse.fault = inverseFaultOf(*fault);
    if (!inverse.fault.empty())
        return m_history.record(name, operationFor({inverse}, tr("Undone: %1").arg(name)),
            operationFor({command}, tr("Done: %1").arg(name)));
    const auto skip = [this, name](const std::function<void()>& done) {
        Q_EMIT statusMessage(tr("“%1” cannot be undone. Undo again to take back what came before it.").arg(name));
        done();
    };
    m_history.record(name, skip, {});
}

/// Records a typed edit or a repair. The editor's nodes are still those from before `command`.
void ClusterEditing::recordConfigurationChange(const lab::LabCommand& command)
{
    const auto before = std::ranges::find(m_editor->nodes(), command.node, &lab::NodeSpec::name);
    if (before == m_editor->nodes().end())
        return;
    auto after = *before;
    if (!command.file.empty())
        after.files[command.file] = command.text;
    after.arguments = lab::withFlags(std::move(after.arguments), command.flags);
    const auto forward = changesBetween(std::vector{*before}, std::vector{after}),
               backward = changesBetween(std::vector{after}, std::vector{*before});
    if (forward.empty() || backward.empty())
        return;
    m_reconfiguredNode = command.node;
    const auto node = sanitizeLine(command.node), file = sanitizeLine(command.file.substr(command.file.rfind('/') + 1));
    const auto name = file.isEmpty() ? tr("Change the flags of %1").arg(node) : tr("Change %1 of %2").arg(file, node);
    m_changes->setContent({.heading = tr("Done: %1").arg(name), .before = {*before}, .after = {after}});
    m_history.record(name, operationFor(commandsFor(backward.front()), tr("Undone: %1").arg(name)),
        operationFor(commandsFor(forward.front()), tr("Done: %1").arg(name)));
}

} // namespace halab::app
