#include "gui/shell/clusters/lab_export.h"

#include "base/i18n.h"
#include "convert/design_deployment.h"
#include "convert/imported_cluster.h"
#include "convert/routing_texts.h"
#include "convert/selection.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/learn/course/lab_info.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/operate/export/export_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/window_pages.h"
#include "host/world.h"
#include "lab/design_state.h"
#include "lab/loading/loader.h"

#include <QFileInfo>

#include <utility>

namespace halab::app {

LabExport::LabExport(LabController& controller, WindowPages& pages)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
{
    connect(pages.lab(), &LabPage::exportRequested, this, &LabExport::show);
    connect(pages.lab()->guide()->finishCard(), &FinishCard::exportRequested, this, &LabExport::show);
}

namespace {

/// Restores the settings that the nodes lack, if `lab` was opened from the user's deployment.
Result<deploy::Deployment> withImportedSettings(
    const deploy::Deployment& lab, const ClusterTools& tools, const Disk& disk, const std::string& folder)
{
    const auto& files = tools.panel()->start().files;
    if (!tools.isCluster() || !files || files->isLab())
        return convert::restoreImportedSettings(disk, folder, lab);
    const auto source = convert::selectDeployment(files->input());
    HALAB_TRY(source);
    return convert::applyClusterEdits(source->deployment, lab);
}

} // namespace

void LabExport::saveProject(const std::function<void()>& then)
{
    m_afterSave = then;
    showDesign();
}

void LabExport::show()
{
    m_afterSave.reset();
    if (m_pages.isInLab() && !m_controller.refuseDuringIncident())
        m_pages.lab()->cluster()->sidePanel()->resolveForms([this] { confirmDeliveries(); });
}

void LabExport::confirmDeliveries()
{
    ClusterEditing& editing = m_pages.lab()->cluster()->editing();
    if (!m_pages.lab()->cluster()->isCluster() || editing.state().design.origin != lab::DesignOrigin::Drawing)
        return showDesign();
    const RoutingPtr routing = editing.routing();
    const auto lost = convert::listUndeliveredAlerts(*routing);
    if (lost.empty() || routing->receivers.empty())
        return showDesign();
    askConfirmation(m_pages.window(), sanitizeLine(I18n::tr("These alerts reach nobody")),
        sanitizeText(convert::describeAlerts(*routing, lost)), sanitizeLabel(sanitizeLine(I18n::tr("Export anyway"))),
        [this] { showDesign(); });
}

void LabExport::onSaved(const QString& folder, bool isComplete)
{
    ClusterTools& tools = *m_pages.lab()->cluster();
    ClusterProject project = tools.project();
    const bool isAdopted = project.folder.empty() && tools.isCluster() && tools.savedFolder().isEmpty() &&
        tools.editing().state().design.origin == lab::DesignOrigin::Drawing;
    if (isAdopted)
        project.folder = QFileInfo(folder).absoluteFilePath().toStdString();
    if (!tools.isCluster() || !isSameFolder(project.folder, folder.toStdString()))
        return;
    if (!project.savedFiles.empty())
        project.savedFiles = m_shownFiles;
    if (isComplete || !isAdopted)
        tools.setProject(project);
    if (tools.savedFolder().isEmpty() && (isComplete || !isAdopted)) {
        // Start over returns to the files of the running lab. If they cannot be written, the export still has the work.
        (void)convert::writeCluster(
            makeMachineHost()->host().disk(), m_controller.options().labFolder, {.files = m_shownFiles, .notes = {}});
        tools.markSaved({});
        RecentClusters::rememberFolder(QString::fromStdString(project.folder));
    }
    const auto then = std::exchange(m_afterSave, std::nullopt);
    if (!then)
        return;
    Q_EMIT m_page->backRequested();
    Q_EMIT tools.hintGiven(tr("The export is saved."));
    if (*then)
        (*then)();
}

Result<ExportInput> LabExport::makeInput(const lab::ClusterDesign& design) const
{
    const ClusterTools& tools = *m_pages.lab()->cluster();
    const std::string& labFolder = m_controller.options().labFolder;
    const ClusterProject project = tools.isCluster() ? tools.project() : ClusterProject();
    const deploy::Deployment cluster = convert::makeDesignDeployment(design, labFolder);
    if (!project.savedFiles.empty())
        return makeProjectInput(project.folder, project.savedFiles, cluster);
    auto deployment = withImportedSettings(cluster, tools, makeMachineHost()->host().disk(), labFolder);
    HALAB_TRY(deployment);
    const auto files = tools.panel()->start().files;
    const QString ownFolder = tools.savedFolder().isEmpty() && files ? files->folder() : tools.savedFolder();
    return ExportInput{.deployment = std::move(*deployment),
        .name = nameOfExportInput(tools.isCluster() ? ownFolder.toStdString() : labFolder),
        .project = project.folder};
}

void LabExport::showDesign()
{
    const auto& options = m_controller.options();
    const auto title = m_pages.lab()->cluster()->isCluster()
        ? m_pages.lab()->header()->title()->text()
        : readLabInfo(QString::fromStdString(options.labFolder)).title;
    // Export the current state, including edits that have not been applied to a node yet.
    const auto unappliedEdits = m_pages.lab()->inspector()->configurationPage()->unsentCommands();
    m_controller.fetchDesign(
        this,
        [this, title, options](const lab::DesignState& state) {
            if (!m_page) {
                m_page = m_pages.addOverlay<ExportPage>();
                connect(m_page, &ExportPage::saved, this, &LabExport::onSaved);
            }
            if (!m_page->showDeployment(title, makeInput(state.design)))
                return;
            const auto loaded = lab::loadExercise(makeMachineHost()->host().disk(), options.labFolder);
            m_shownFiles = lab::generateDesignFiles(state.design, lab::TimingPreset(loaded.value_or(lab::Exercise())));
            const auto& tools = *m_pages.lab()->cluster();
            const auto ownFiles = tools.isCluster() ? tools.panel()->start().files : nullptr;
            m_page->setInputPaths(ownFiles ? ownFiles->openedPaths() : std::vector{options.labFolder});
            m_pages.showOverlay(m_page);
            m_page->focusFirst();
            if (m_afterSave)
                m_page->chooseFolder();
        },
        unappliedEdits);
}

} // namespace halab::app
