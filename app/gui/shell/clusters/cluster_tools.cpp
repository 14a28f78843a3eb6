#include "gui/shell/clusters/cluster_tools.h"

#include "cluster/design/workshop.h"
#include "common/labs/cluster_folder.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/design_palette.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/operate/editor/settings_form.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/alert_following.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/design_bars.h"
#include "gui/shell/clusters/file_patching.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/clusters/way_bar.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QShortcut>
#include <QStackedWidget>
#include <QToolButton>

#include <utility>

namespace halab::app {

ClusterTools::ClusterTools(LabController& controller, RunPanes& panes, QWidget* left)
    : QObject(left)
    , m_controller(controller)
    , m_panes(panes)
    , m_panel(new ClusterPanel(controller, left))
    , m_firePanel(
          new FirePanel(controller, panes.rewind()->stateHistory().alerting().notifications(), panes.bottomPane()))
    , m_editing(new ClusterEditing(controller, panes, this))
    , m_sidePanel(new SidePanel(panes, *m_editing, m_panel, left))
    , m_palette(new DesignPalette(panes.canvas()->parentWidget()))
    , m_commandBar(new DesignCommandBar(left))
    , m_following(new AlertFollowing(controller, panes, *m_editing, left))
{
    constexpr double formHeightEm = 18;
    panes.bottomPane()->addPage({.id = QStringLiteral("fire"),
        .title = tr("Fire an alert"),
        .page = m_firePanel,
        .visibility = BottomPane::Visibility::Hidden,
        .heightEm = formHeightEm});
    connect(m_panel, &ClusterPanel::patchRequested, this, [this] {
        m_panes.inspector()->configurationPage()->sendAllEdits();
        openPatchDialog(m_controller, *this);
    });
    connectBars();
    connect(m_editing, &ClusterEditing::hintGiven, this, &ClusterTools::hintGiven);
    connect(m_editing, &ClusterEditing::statusMessage, this, &ClusterTools::statusMessage);
    connect(m_panel, &ClusterPanel::openFilesRequested, this, &ClusterTools::openFilesRequested);
    connect(m_panel, &ClusterPanel::statusMessage, this, &ClusterTools::statusMessage);
    connect(m_panel, &ClusterPanel::marksRequested, this,
        [this](const NodeMarks& nodes, const std::vector<lab::LinkView>& missing) {
            m_panes.topology()->setMarks(nodes);
            m_panes.topology()->setMissingLinks(missing);
        });
    connect(panes.bottomPane()->tabs(), &TabStrip::currentChanged, this,
        [this](const QString& page) { m_commandBar->fireButton()->setChecked(page == u"fire"); });
    connect(&controller, &LabController::labModified, this, [this] {
        m_isChanged = m_isUnsaved = true;
        m_isDiscardConfirmed = false;
    });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        m_isFinished = snapshot->guide.finished;
        if (std::exchange(m_step, snapshot->guide.currentStep) != snapshot->guide.currentStep && !m_isCluster)
            m_isUnsaved = false;
    });
    connect(m_firePanel, &FirePanel::closeRequested, this, [this] {
        setFirePanelVisible(false);
        // Don't focus the topology view: if the user keeps typing after Esc, a key could stop a node there.
        const auto* tabs = m_panes.panes()->isTabbed() ? m_panes.panes()->tabs() : m_panes.bottomPane()->tabs();
        if (auto* tab = tabs->button(tabs->current()))
            tab->setFocus(Qt::OtherFocusReason);
    });
    addShortcuts();
}

void ClusterTools::connectBars()
{
    connect(m_palette, &DesignPalette::editRequested, m_editing, &ClusterEditing::request);
    connect(m_palette, &DesignPalette::newPartRequested, this,
        [this](lab::PartKind kind) { m_sidePanel->showPart({.kind = kind}); });
    connect(m_commandBar, &DesignCommandBar::historyStepRequested, m_editing, &ClusterEditing::stepHistory);
    connect(m_commandBar->fireButton(), &QToolButton::clicked, this, &ClusterTools::setFirePanelVisible);
    connect(m_editing, &ClusterEditing::stateChanged, this, [this] {
        m_commandBar->setHistory(m_editing->undoText(), m_editing->redoText());
        m_panel->setRunsFaster(m_editing->state().runsFaster);
    });
    connect(m_following->bar(), &WayBar::verdictRequested, m_sidePanel, &SidePanel::showOverview);
    connect(m_following, &AlertFollowing::partRequested, m_sidePanel, &SidePanel::showPart);
    connect(m_editing, &ClusterEditing::waysChanged, this, [this] { m_firePanel->setWays(m_editing->ways()); });
    m_panel->addFixedSection(m_following->listSection());
}

bool ClusterTools::hasUnappliedEdits() const
{
    return !m_panes.inspector()->configurationPage()->unsentCommands().empty() ||
        !m_sidePanel->form().listUnappliedParts().empty();
}

bool ClusterTools::hasUnsavedWork() const
{
    if (!m_controller.isOpen() || m_isDiscardConfirmed || (m_isFinished && !m_isCluster))
        return false;
    return m_isUnsaved || hasUnappliedEdits();
}

void ClusterTools::addShortcuts()
{
    const auto addShortcut = [this](const QKeySequence& keys, auto action) {
        for (QWidget* pane : std::initializer_list<QWidget*>{m_sidePanel, m_panes.canvas()->parentWidget()})
            connect(new QShortcut(keys, pane, nullptr, nullptr, Qt::WidgetWithChildrenShortcut), &QShortcut::activated,
                this, [this, action] {
                    if (m_isCluster)
                        action();
                });
    };
    addShortcut(Qt::Key_Insert, [this] {
        m_panes.panes()->showPage(QStringLiteral("picture"));
        m_palette->focusFirstTile();
    });
    for (const int direction : {1, -1})
        addShortcut(direction > 0 ? QKeySequence(Qt::Key_F8) : QKeySequence(Qt::SHIFT | Qt::Key_F8), [this, direction] {
            m_sidePanel->showOverview();
            m_panel->goToFinding(direction);
        });
}

void ClusterTools::begin(const ClusterStart& cluster)
{
    setCluster(true);
    m_panel->setCluster(cluster);
    m_savedFolder = cluster.savedFolder;
    m_project = cluster.project;
    // A restored draft is older than what the folder now has.
    m_savedDigests = cluster.isUnsaved ? cluster.savedDigests : digestClusterFolder(m_savedFolder.toStdString());
    m_isChanged = m_isUnsaved = cluster.isUnsaved;
    if (cluster.initialAlertLabels.empty())
        return;
    setFirePanelVisible(true);
    m_firePanel->fireWhenReady(cluster.initialAlertLabels);
}

void ClusterTools::restart()
{
    setCluster(true);
    m_panel->resetToOriginal();
    m_isChanged = m_isUnsaved = m_panel->start().isUnsaved;
}

void ClusterTools::deactivate() { setCluster(false); }

void ClusterTools::setCluster(bool isCluster)
{
    m_isCluster = isCluster;
    m_isChanged = m_isUnsaved = m_isFinished = m_isDiscardConfirmed = false;
    m_step = -1;
    m_title.clear();
    m_sidePanel->setActive(isCluster);
    m_editing->reset(isCluster);
    for (auto* bar : std::initializer_list<QWidget*>{m_palette, m_following->bar(), m_commandBar})
        bar->setVisible(isCluster);
    Q_EMIT kindChanged(isCluster);
    m_panes.panes()->setGuideTitle(isCluster ? tr("Settings") : tr("Guide"));
    m_firePanel->clear();
    setFirePanelVisible(false);
}

void ClusterTools::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    if (const auto before = std::exchange(m_title, snapshot->guide.title);
        before != m_title && !(before.empty() && m_title == lab::workshopTitle))
        Q_EMIT renamed(sanitizeLine(m_title));
    m_panel->showSnapshot(snapshot);
    m_palette->setSnapshot(snapshot);
    m_following->showSnapshot(snapshot);
    m_firePanel->showSnapshot(snapshot);
}

void ClusterTools::setFirePanelVisible(bool on)
{
    const bool isShown = on && m_isCluster;
    m_commandBar->fireButton()->setChecked(isShown);
    using enum BottomPane::Visibility;
    const auto page = QStringLiteral("fire");
    if (!isShown && m_panes.bottomPane()->currentPage() == page)
        m_panes.showOverview();
    m_panes.bottomPane()->setPageVisibility(page, isShown ? Always : Hidden);
    if (m_panes.panes()->showPage(page))
        m_firePanel->activate();
}

void ClusterTools::markSaved(const QString& folder)
{
    m_isUnsaved = false;
    m_savedFolder = folder;
    m_savedDigests = digestClusterFolder(folder.toStdString());
    Q_EMIT unsavedWorkResolved();
}

void ClusterTools::confirmDiscard()
{
    m_isDiscardConfirmed = true;
    Q_EMIT unsavedWorkResolved();
}

} // namespace halab::app
