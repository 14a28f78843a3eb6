#include "gui/shell/clusters/lab_drill.h"

#include "common/labs/temporary_lab_folder.h"
#include "drill/failure_effects.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/finding_highlights.h"
#include "gui/operate/cluster/node_changes.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/live_verdict.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/window_pages.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/recordings/recording_page.h"
#include "host/world.h"
#include "lab/runner/drill_action_runner.h"
#include "verdict/deployment_drill.h"

#include <algorithm>
#include <utility>

namespace halab::app {

LabDrill::LabDrill(LabController& controller, WindowPages& pages, RunFiles& runs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_runs(runs)
    , m_liveVerdict(new LiveVerdict(controller, *pages.lab(), *this))
{
    connect(pages.lab()->guide(), &GuidePanel::watchTrialRequested, this, &LabDrill::watchTrial);
}

void LabDrill::watchTrial(int step, int trial)
{
    const auto snapshot = m_controller.snapshot();
    const auto trials = snapshot && step < std::ssize(snapshot->guide.steps)
        ? snapshot->guide.steps[std::size_t(step)].trialRuns
        : nullptr;
    if (!trials || trial >= std::ssize(trials->runs))
        return;
    const auto& run = trials->runs[std::size_t(trial)];
    watch([run] { return lab::beginRecording(run); }, run.finding, std::nullopt);
}

void LabDrill::watch(const std::function<lab::RecordingSteps()>& begin, const drill::DrillFinding& finding,
    const std::optional<verdict::RootCause>& cause)
{
    delete std::exchange(m_trialRecorder, new AsyncDrillRunner(this));
    connect(m_trialRecorder, &AsyncDrillRunner::recordingFailed, &m_controller, &LabController::refused);
    connect(m_trialRecorder, &AsyncDrillRunner::recorded, this, [this, finding, cause](const QByteArray& recording) {
        if (m_pages.isInLab())
            openFindingRecording(recording, finding, cause);
    });
    Q_EMIT m_controller.notice(tr("The drill is being recorded. It opens in a few seconds."));
    m_trialRecorder->record(begin);
}

DrillPage* LabDrill::page()
{
    if (m_page)
        return m_page;
    m_page = m_pages.addOverlay<DrillPage>();
    m_pages.setStackable(m_page);
    connect(m_page, &DrillPage::recordingReady, this,
        [this](const auto& recording, const auto& finding, const auto& cause) {
            if (m_pages.currentWidget() == m_page)
                openFindingRecording(recording, finding, cause);
        });
    connect(m_page, &DrillPage::copyLinkRequested, this, &LabDrill::linkRequested);
    connect(&m_pages, &WindowPages::currentChanged, m_page, [this] {
        if (m_pages.currentWidget() == m_page)
            m_page->focusFirst();
        else if (!m_pages.isCovered(m_page))
            m_page->cancel();
    });
    return m_page;
}

bool LabDrill::isShown() const
{
    const auto* recording = m_runs.page();
    const bool showsFindingRecording =
        m_folder && m_pages.currentWidget() == recording && recording->path().startsWith(m_folder->path());
    return m_page && (m_pages.currentWidget() == m_page || showsFindingRecording);
}

void LabDrill::show()
{
    if (!m_pages.isInLab() || m_controller.refuseDuringIncident())
        return;
    const auto* tools = m_pages.lab()->cluster();
    const auto title = m_pages.lab()->header()->title()->text();
    fetchInput([this, title, isCluster = tools->isCluster()](const DrillInputMaker& makeInput) {
        if (m_pages.isInLab())
            open(title, makeInput(), isCluster); // a fix must not solve an exercise for the student
    });
}

void LabDrill::showResult(const DrillUpdate& result)
{
    open(m_pages.lab()->header()->title()->text(), *result.input, true, &result);
}

void LabDrill::fetchInput(const std::function<void(DrillInputMaker)>& done)
{
    const auto* tools = m_pages.lab()->cluster();
    const auto& start = tools->panel()->start();
    // so that findings refer to lines in the user's files
    if (tools->isCluster() && start.files && !start.files->isLab() && !tools->isChanged())
        return done([source = start.files->input()] { return verdict::makeDrillInput(source); });
    const auto notes = tools->isCluster() ? convert::textsOf(start.lab.notes) : std::vector<std::string>();
    m_controller.fetchLabFiles(this, [notes, done](const std::map<std::string, std::string>& files) {
        done([notes, files] {
            auto input = verdict::loadLabDrillInput(files);
            if (input)
                input->cluster.notes.append_range(notes);
            return input;
        });
    });
}

void LabDrill::showCopy(const QString& title, const verdict::DrillInput& input) { open(title, input, false); }

void LabDrill::open(
    const QString& title, Result<verdict::DrillInput> input, bool canApplyFixes, const DrillUpdate* known)
{
    if (!input)
        return showMessageBox(
            m_pages.window(), tr("This cluster cannot be drilled: %1").arg(sanitizeText(input.error().toString())));
    if (m_pages.isInLab())
        input->cluster.notes.push_back(tr("Each run starts the cluster again, with its current files and flags. The "
                                          "faults, alerts and silences that you made in the window are left out.")
                                           .toStdString());
    const auto applyToLab = [this](const auto& before, const auto& after) { return applyFix(before, after); };
    page()->begin(title, std::move(*input),
        canApplyFixes ? DrillPage::ClusterUpdater(applyToLab) : DrillPage::ClusterUpdater(), known);
    m_pages.showOverlay(m_page);
}

bool LabDrill::applyFix(const drill::DrillCluster& before, const drill::DrillCluster& after)
{
    const auto hasSameStructure = [](const lab::NodeSpec& a, const lab::NodeSpec& b) {
        return a.name == b.name && a.names == b.names && a.machine == b.machine && a.hasVolume == b.hasVolume &&
            a.blocked == b.blocked && a.environment == b.environment &&
            std::ranges::equal(
                a.files, b.files, [](const auto& fileA, const auto& fileB) { return fileA.first == fileB.first; });
    };
    if (!m_controller.isOpen() || !std::ranges::equal(before.nodes, after.nodes, hasSameStructure))
        return false;
    for (const auto& nodeChange : changesBetween(before.nodes, after.nodes))
        for (const auto& command : commandsFor(nodeChange))
            m_controller.perform(command);
    return true;
}

void LabDrill::openFindingRecording(
    const QByteArray& recording, const drill::DrillFinding& finding, const std::optional<verdict::RootCause>& cause)
{
    auto folder = TemporaryLabFolder::make();
    const auto path = folder ? (*folder)->path() + QStringLiteral("/finding.halab") : QString();
    const auto written = folder ? makeMachineHost()->host().disk().replace(path.toStdString(), recording.toStdString())
                                : Status(std::unexpected(folder.error()));
    if (!written)
        return showMessageBox(m_pages.window(), sanitizeText(written.error().toString()));
    m_folder = std::move(*folder);
    m_runs.open(path);
    auto* page = m_runs.page();
    if (m_pages.currentWidget() != page)
        return;
    page->showFinding(finding);
    page->goToViolation(finding);
    auto* topology = page->panes()->topology();
    if (!cause || !topology->snapshot())
        return;
    page->showCause(sanitizeText(cause->explanation.text));
    const auto highlights = highlightsForFinding(cause->keyword, cause->explanation.subjects, *topology->snapshot());
    topology->setMarks(highlights.nodes);
    topology->setMissingLinks(highlights.missingLinks);
}

} // namespace halab::app
