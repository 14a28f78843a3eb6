#include "gui/shell/lab_page.h"

#include "base/durations.h"
#include "common/progress/card_store.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/inspector/query/query_page.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/design_palette.h"
#include "gui/operate/editor/edit_commands.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/calm_view.h"
#include "gui/shell/clusters/alert_following.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/design_bars.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/clusters/way_bar.h"
#include "gui/shell/failure_page.h"
#include "gui/shell/incident_controls.h"
#include "gui/shell/lab_ending.h"
#include "gui/shell/lab_status.h"
#include "gui/shell/layer_actions.h"
#include "gui/shell/menus/node_commands.h"
#include "gui/shell/message_bar.h"
#include "gui/shell/pane_navigator.h"
#include "gui/shell/pause_bar.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "gui/views/topology/topology_legend.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/caption_strip.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/moment_hold.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/step_director.h"
#include "gui/workspace/runs/branch_controller.h"
#include "gui/workspace/runs/variations.h"
#include "gui/workspace/runs/worlds.h"
#include "lab/pilot/rehearsal.h"
#include "lab/prepared_run.h"
#include "lab/words/event_captions.h"
#include "share/link_lab.h"

#include <QSettings>
#include <QStackedWidget>

#include <utility>

namespace halab::app {

namespace {

const QString detailsKey = QStringLiteral("details");

bool loadDetailsSetting() { return QSettings().value(detailsKey, false).toBool(); }

} // namespace

LabPage::LabPage(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_progressRecorder([this](const std::string& text) {
        if (hasCapability(Capability::Folders)) // a browser has StorageStrip
            m_message->showMessage(sanitizeText(text));
    })
    , m_hasDetails(loadDetailsSetting())
    , m_left(new QStackedWidget(this))
    , m_guide(new GuidePanel(m_left))
    , m_run(new RunPanes(controller, m_left, this))
    , m_director(new StepDirector(*m_run))
    , m_momentHold(new MomentHold(controller, this))
    , m_branching(new BranchController(controller, *rewind(), bottomPane()))
    , m_variations(new Variations(controller, *m_guide, *panes()))
    , m_header(new LabHeader(controller, *rewind(), this))
    , m_cluster(new ClusterTools(controller, *m_run, m_left))
    , m_message(new MessageBar(m_run->canvas()->parentWidget()))
    , m_timeline(new StepTimelinePanel(this))
    , m_failure(new FailurePage(m_run->canvas()))
    , m_status(new LabStatus(this))
    , m_announcer(new Announcer(this))
    , m_keys(std::make_unique<PaneNavigator>(*m_run, *m_header, *m_left))
    , m_calmView(new CalmView(controller, *this))
    , m_ending(new LabEnding(*panes()))
{
    m_left->addWidget(m_guide);
    m_left->addWidget(m_cluster->sidePanel());
    m_header->setLayers(makeLayerActions(*topology()));
    m_header->setCommandBar(m_cluster->commandBar());
    m_header->setSteps(m_guide->stepBar());
    buildLayout();
    connectLab();
    connectGuide();
    connectParts();
    connectTimeline();
    connectIncidents();
    controller.setWaitsForReader(true);
    connect(&Theme::instance(), &Theme::changed, this, &LabPage::updateLayout);
    updateLayout();
}

LabPage::~LabPage() = default;

void LabPage::buildLayout()
{
    auto* canvas = m_run->canvasColumn();
    m_run->canvasRow()->insertWidget(0, m_cluster->designPalette());
    canvas->addWidget(m_cluster->following().bar());
    m_cluster->designPalette()->hide();
    m_cluster->following().bar()->hide();
    m_message->placeIn(*canvas, 0);
    auto* caption = new CaptionStrip(m_controller, m_run->canvas()->parentWidget());
    canvas->insertWidget(1, caption);
    m_run->canvas()->addWidget(m_failure);
    connect(rewind(), &RewindController::moved, caption, [this, caption] { caption->setLive(rewind()->isLive()); });
    connect(caption, &CaptionStrip::presentRequested, m_momentHold, &MomentHold::release);
    connect(m_momentHold, &MomentHold::changed, caption,
        [this, caption](
            const std::shared_ptr<const lab::StepOutcome>& moment, const std::shared_ptr<const TrialPicture>& copy) {
            rewind()->hold(moment, copy);
            m_timeline->setHeldTime(moment ? moment->snapshot->now : zeroTime);
            m_timeline->showCopy(copy.get());
            caption->setBanner(moment ? lab::describeOutcome(*moment) : copy ? copy->banner : std::string());
        });
    connect(caption, &CaptionStrip::pauseAnnounced, m_announcer, &Announcer::announce);
    connect(caption, &CaptionStrip::focusedButtonRemoved, m_run, &RunPanes::focusCanvas);
    auto* column = makeTightColumn(this);
    column->addWidget(m_header);
    column->addWidget(panes(), 1);
    column->addWidget(new PauseBar(m_controller, *m_run, this));
    bottomPane()->setStatusBar(m_status);
    const auto placeMessages = [this, canvas, column] { // they must be visible on every tab
        if (!panes()->showsTopology())
            m_message->placeIn(*column, column->indexOf(panes()) + 1);
        else if (m_cluster->isCluster())
            m_message->placeOver(*m_run->canvas());
        else
            m_message->placeIn(*canvas, 0);
    };
    connect(panes(), &LabPanes::arranged, this, placeMessages);
    connect(m_cluster, &ClusterTools::kindChanged, this, placeMessages);
}

/// Connects the LabController's signals. Snapshots, events and messages reach the panes through the RewindController.
void LabPage::connectLab()
{
    connect(&m_controller, &LabController::snapshotChanged, m_announcer, &Announcer::showSnapshot);
    connect(&m_controller, &LabController::eventsArrived, m_announcer, &Announcer::addEvents);
    connect(&m_controller, &LabController::snapshotChanged, this, &LabPage::showSnapshot);
    connect(&m_controller, &LabController::rawSnapshotReceived, rewind(), &RewindController::recordSnapshot);
    connect(&m_controller, &LabController::rawEventsReceived, rewind(), &RewindController::recordEvents);
    connect(&m_controller, &LabController::eventsArrived, rewind(), &RewindController::addEvents);
    connect(&m_controller, &LabController::eventsArrived, m_director, &StepDirector::addEvents);
    connect(&m_controller, &LabController::rawEventsReceived, m_director, &StepDirector::noteActions);
    const auto showPause = [this] {
        if (m_controller.pauseReason().byLab)
            m_director->showPause();
    };
    // Queued, because the action that has led to the pause may be among the events that follow the signal.
    connect(&m_controller, &LabController::pauseChanged, m_director, showPause, Qt::QueuedConnection);
    connect(&m_controller, &LabController::messagesMoved, rewind(), &RewindController::showMessages);
    connect(&m_controller, &LabController::refused, m_message, &MessageBar::showMessage);
    connect(&m_controller, &LabController::notice, m_message, &MessageBar::showMessage);
    connect(&m_controller, &LabController::restarting, this, &LabPage::resetRunState);
    connect(&m_controller, &LabController::failed, this, &LabPage::showFailure);
    connect(&m_controller, &LabController::replayProgress, this,
        [this](double progress) { m_status->showMessage(tr("replaying the run: %1 %").arg(qRound(progress * 100))); });
}

void LabPage::connectGuide()
{
    connect(m_guide, &GuidePanel::showEventRequested, this, [this](EventId event) {
        rewind()->goToEvent(event);
        if (!inspector()->node().isEmpty())
            bottomPane()->showPage(QStringLiteral("node"));
    });
    connect(m_guide->finishCard(), &FinishCard::forkRequested, m_variations, &Variations::playFork);
    connect(m_variations, &Variations::outcomeShown, m_announcer, &Announcer::announce);
    connect(m_variations, &Variations::failed, m_message, &MessageBar::showMessage);
    connect(m_guide, &GuidePanel::stepShown, &m_controller, &LabController::onStepShown);
    const auto updateWaitHint = [this] { // the guide learns of the step only after the last message arrives
        m_guide->setPausedNoteVisible(m_controller.waitsBeforeStep() && m_snapshot &&
            m_snapshot->guide.currentStep >= m_controller.pauseReason().beforeStep);
    };
    connect(&m_controller, &LabController::pauseChanged, m_guide, updateWaitHint);
    connect(&m_controller, &LabController::snapshotChanged, m_guide, updateWaitHint);
    connect(m_guide->finishCard(), &FinishCard::homeRequested, this, &LabPage::backRequested);
    connect(m_guide, &GuidePanel::topologyFocusRequested, m_run, &RunPanes::focusCanvas);
    connect(m_guide, &GuidePanel::hintRequested, &m_controller, &LabController::showHint);
    connect(m_guide, &GuidePanel::undoRequested, &m_controller, &LabController::undoMove);
    connect(m_guide, &GuidePanel::retryStepRequested, &m_controller, &LabController::tryStepAgain);
    connect(&m_controller, &LabController::retryWouldDiscardEdits, this, [this] {
        askConfirmation(this, tr("Try this step again?"), QString::fromStdString(lab::editsReplacedWarning()),
            tr("Replay the steps"), [this] { m_controller.replayFinishedSteps(); });
    });
    connect(m_guide, &GuidePanel::solveRequested, &m_controller, &LabController::solveStep);
    connect(m_guide, &GuidePanel::playRequested, &m_controller, &LabController::play);
    connect(m_guide->finishCard(), &FinishCard::resetRequested, this, &LabPage::confirmRestart);
    connect(m_guide, &GuidePanel::answered, &m_controller, &LabController::answerQuestion);
    connect(m_guide, &GuidePanel::chartRequested, this, &LabPage::showChart);
    connect(m_guide, &GuidePanel::configLocationRequested, this, &LabPage::showLine);
    connect(inspector()->configurationPage(), &ConfigurationPage::draftFindingsChanged, m_guide,
        &GuidePanel::showDraftFindings);
    connect(m_guide, &GuidePanel::repairRequested, &m_controller,
        [this](const lab::LabCommand& command) { inspector()->configurationPage()->performWithEdits(command); });
}

void LabPage::connectParts()
{
    m_nodeCommands = new NodeCommands(m_controller, *m_run, this);
    connect(m_nodeCommands, &NodeCommands::rejected, m_message, &MessageBar::showMessage);
    connectEditing();
    connect(m_branching, &BranchController::restarting, this, &LabPage::resetRunState);
    connect(m_branching, &BranchController::branchRejected, m_message, &MessageBar::showMessage);
    connect(m_branching, &BranchController::simulatedWorldRequested, m_header->worlds(), &Worlds::confirmToggle);
    connect(m_header->worlds(), &Worlds::switchRequested, this, &LabPage::changeWorld);
    connect(m_header, &LabHeader::backRequested, this, &LabPage::backRequested);
    connect(m_header, &LabHeader::resetRequested, this, &LabPage::confirmRestart);
    connect(m_header, &LabHeader::tableToggleRequested, m_run, &RunPanes::toggleTable);
    connect(m_header, &LabHeader::detailsRequested, this, &LabPage::setDetails);
    connect(panes(), &LabPanes::detailsRequested, this, [this] { showDetails(true); });
    connect(m_header, &LabHeader::exportRequested, this, &LabPage::exportRequested);
    connect(m_header, &LabHeader::themeToggleRequested, this, &LabPage::themeToggleRequested);
    connect(m_cluster, &ClusterTools::kindChanged, this, [this](bool isCluster) {
        m_left->setCurrentWidget(isCluster ? static_cast<QWidget*>(m_cluster->sidePanel()) : m_guide);
        updateLayout();
        m_run->showOverview();
        Q_EMIT modeChanged();
    });
    connect(m_cluster, &ClusterTools::openFilesRequested, this, &LabPage::openFilesRequested);
    connect(m_cluster, &ClusterTools::hintGiven, m_message, &MessageBar::showHint);
    connect(m_cluster, &ClusterTools::statusMessage, m_message, &MessageBar::showMessage);
    connect(
        m_cluster, &ClusterTools::renamed, this, [this](const QString& title) { m_header->title()->setText(title); });
    connect(m_cluster->commandBar(), &DesignCommandBar::exportRequested, this, &LabPage::exportRequested);
    connect(m_message, &MessageBar::messageShown, m_announcer, &Announcer::announce);
    connect(m_failure, &FailurePage::retryRequested, this,
        [this] { m_cluster->isCluster() && m_cluster->hasUnsavedWork() ? confirmRestart() : restart(); });
    connect(m_failure, &FailurePage::homeRequested, this, &LabPage::backRequested);
}

void LabPage::connectEditing()
{
    auto* editing = &m_cluster->editing();
    auto* commands = &editing->commands();
    connect(editing, &ClusterEditing::announced, m_announcer, &Announcer::announce);
    connect(&m_controller, &LabController::redesigned, m_message, &QWidget::hide); // an earlier refusal is outdated
    connect(editing, &ClusterEditing::lineRequested, this, &LabPage::showLine);
    connect(
        m_nodeCommands, &NodeCommands::nodeMenuAboutToShow, this, [this, commands](QMenu* menu, const QString& node) {
            if (m_cluster->isCluster())
                commands->fillNodeMenu(*menu, node.toStdString());
        });
    connect(m_nodeCommands, &NodeCommands::linkMenuAboutToShow, this,
        [this, commands](QMenu* menu, const QString& nodeA, const QString& nodeB) {
            if (m_cluster->isCluster())
                commands->fillLinkMenu(*menu, nodeA.toStdString(), nodeB.toStdString());
        });
    connect(
        m_nodeCommands, &NodeCommands::placeMenuAboutToShow, this, [this, commands](QMenu* menu, const QString& name) {
            if (m_cluster->isCluster())
                commands->fillPlaceMenu(*menu, name.toStdString());
        });
}

/// Connects the step timeline (the diagram of what happened during a step) to the same updates as the guide. Clicking
/// an event in it jumps to that event's time and node.
void LabPage::connectTimeline()
{
    // Behind a design's routes and a step's evidence.
    bottomPane()->addPage({.id = QStringLiteral("story"),
                              .title = tr("Timeline"),
                              .page = m_timeline,
                              .tools = m_timeline->tools(),
                              .isOverview = true},
        2);
    connect(&m_controller, &LabController::eventsArrived, m_timeline, &StepTimelinePanel::addEvents);
    connect(m_guide, &GuidePanel::finishedStepShown, m_timeline, &StepTimelinePanel::setReviewedStep);
    connect(m_guide, &GuidePanel::finishedStepShown, rewind(), &RewindController::setReviewedStep);
    connect(m_guide, &GuidePanel::finishedStepShown, m_momentHold, &MomentHold::setShownStep);
    // A node's buttons and pages are those of the present.
    connect(topology(), &TopologyView::nodePressed, m_momentHold, &MomentHold::release);
    connect(m_guide, &GuidePanel::stepShown, m_director, [this](int step) { // after the panes know the step's evidence
        if (m_snapshot)
            m_director->showStep(m_snapshot->guide, step);
        m_calmView->showStep(step);
        updateEnding(step);
    });
    connect(m_timeline, &StepTimelinePanel::eventRequested, rewind(), &RewindController::goToEvent);
    connect(m_timeline, &StepTimelinePanel::nodeSelected, this, &LabPage::select);
}

void LabPage::connectIncidents()
{
    m_incident = new IncidentControls(m_controller, *this);
    m_header->setIncidentButton(m_incident);
    connect(m_incident, &IncidentControls::ended, this, &LabPage::incidentEnded);
    connect(m_incident, &IncidentControls::openRequested, this, [this](const lab::SessionOptions& options) {
        prepareForNewRun();
        m_controller.open(options);
    });
}

void LabPage::begin(const LabInfo& lab, int count, const QString& place)
{
    m_lab = lab;
    m_coursePosition = {.number = lab.number, .count = count, .isChallenge = lab.isChallenge, .chapter = place};
    if (lab.origin == LabInfo::Origin::Own || lab.origin == LabInfo::Origin::Class)
        m_coursePosition.chapter = lab.origin == LabInfo::Origin::Own ? tr("Your own lab") : tr("From your class");
    else if (share::isFromLink(m_controller.options()))
        m_coursePosition.chapter = tr("From a link");
    else if (lab.origin == LabInfo::Origin::Practice)
        m_coursePosition.chapter = tr("Practice");
    m_hasStartedOver = m_isPresented = false;
    m_cluster->deactivate();
    showDetails(loadDetailsSetting()); // opening a detail page may have enabled them temporarily
    prepareForNewRun();
}

void LabPage::begin(const ClusterStart& cluster)
{
    m_lab = {};
    m_lab.title = tr("Your own cluster");
    m_coursePosition = {.cluster = sanitizeLine(cluster.title)};
    prepareForNewRun();
    m_cluster->begin(cluster);
}

void LabPage::prepareForNewRun()
{
    m_header->begin(m_lab.title, m_coursePosition);
    m_branching->reset();
    resetRunState();
    m_run->focusCanvas();
}

/// Clears all views for another run of the same lab.
void LabPage::resetRunState()
{
    m_snapshot.reset();
    m_message->hide();
    m_ending->setCard({});
    m_variations->close();
    m_momentHold->setShownStep(-1);
    m_guide->clear();
    m_timeline->clear();
    m_run->clear();
    m_director->clear();
    m_calmView->clear();
    m_announcer->clear();
    m_status->begin();
    m_header->resetRunState();
    m_incident->clear();
    updateLayout();
}

void LabPage::confirmRestart()
{
    const auto startOver = [this] {
        m_hasStartedOver = true;
        restart();
    };
    if (m_cluster->isCluster() && m_cluster->hasUnsavedWork())
        return askConfirmation(this, tr("Start this cluster over?"),
            m_cluster->savedFolder().isEmpty() && m_cluster->project().folder.empty()
                ? tr("The cluster returns to its first state. You lose the nodes that you added and all your changes.")
                : tr("The cluster returns to its saved state. You lose the changes that you have made since."),
            tr("Start over"), startOver);
    const int score = m_snapshot && !m_snapshot->guide.finished ? m_snapshot->guide.score : 0;
    if (score <= 0 && !m_cluster->hasUnsavedWork())
        return startOver();
    askConfirmation(this, tr("Start this exercise over?"),
        tr("You lose the points of this attempt (%1) and the changes that you made in it. Your best score stays.")
            .arg(score),
        tr("Start over"), startOver);
}

void LabPage::restart()
{
    m_isPresented = false;
    if (m_cluster->isCluster())
        return restartCluster(m_controller.options());
    if (m_snapshot && m_snapshot->guide.incident)
        return m_incident->openIncident(m_snapshot->guide.incident->number);
    prepareForNewRun();
    m_controller.reset();
}

/// Starts the cluster from its saved state, or from its first state if it was never saved.
void LabPage::restartCluster(lab::SessionOptions options)
{
    if (m_cluster->hasUnsavedWork())
        m_cluster->confirmDiscard();
    if (const auto folder = m_cluster->savedFolder(); folder.isEmpty()) {
        prepareForNewRun();
        m_cluster->restart();
    } else {
        const auto saved = readLabInfo(folder);
        options.labFolder = folder.toStdString();
        if (!saved.timings.contains(QString::fromStdString(options.timing)))
            options.timing = saved.timings.value(0).toStdString();
        begin(clusterFromSavedFolder(folder, saved.title));
    }
    m_controller.open(options);
}

void LabPage::startAt(int step)
{
    if (!m_snapshot || m_cluster->isCluster())
        return;
    auto options = m_controller.options();
    options.resume = lab::preparedRun(lab::stepIdsOf(m_snapshot->guide), step, options.timing);
    prepareForNewRun();
    m_controller.open(options);
}

void LabPage::changeWorld(const std::string& runtime)
{
    auto options = m_controller.options();
    options.runtime = runtime;
    options.resume = {};
    if (m_cluster->isCluster())
        return m_cluster->hasUnsavedWork() ? Q_EMIT clusterRuntimeRequested(runtime) : restartCluster(options);
    if (m_snapshot)
        options.resume = lab::captureSavedRun(m_snapshot->guide, m_snapshot->timing, m_snapshot->seed);
    m_controller.open(options);
    prepareForNewRun();
}

void LabPage::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    if (!m_snapshot)
        events()->setStart(snapshot->startedAt);
    const bool hadOpenIncident = hasOpenIncident();
    m_snapshot = snapshot;
    if (hasOpenIncident() != hadOpenIncident)
        updateLayout();
    rewind()->showSnapshot(snapshot);
    m_header->showSnapshot(*snapshot);
    if (m_cluster->isCluster()) {
        m_cluster->showSnapshot(snapshot);
    } else {
        m_guide->show(snapshot->guide);
        m_timeline->showSnapshot(snapshot);
        saveProgress(*snapshot);
        m_incident->showGuide(snapshot->guide, m_lab.id);
    }
    m_status->showSnapshot(*snapshot);
}

/// Creates and saves the lab's card when the guide first shows the result, which counts as an extra step.
void LabPage::updateEnding(int shownStep)
{
    const bool showsResult =
        m_snapshot && m_snapshot->guide.finished && shownStep == std::ssize(m_snapshot->guide.steps);
    if (showsResult && !m_ending->hasCard() && isOwnWork()) {
        const auto card = makeTakeawayCard(m_timeline->timeline(), *m_snapshot);
        m_ending->setCard(card);
        if (card && !m_snapshot->guide.incident)
            saveCard(m_lab.id, *card, m_snapshot->guide);
    }
    m_ending->setResultShown(showsResult);
}

bool LabPage::isOwnWork() const
{
    return !share::isFromLink(m_controller.options()) && !m_isPresented && !m_branching->continuesRecording();
}

void LabPage::saveProgress(const lab::Snapshot& snapshot)
{
    if (isOwnWork() && m_progressRecorder.record(m_lab.id, snapshot, m_hasStartedOver) && snapshot.guide.score > 0)
        requestPersistentStorage();
}

void LabPage::showFailure(const QString& message)
{
    m_failure->setError(message);
    m_run->canvas()->setCurrentWidget(m_failure);
    panes()->showPage(QStringLiteral("picture"));
    m_guide->showNotRunning();
    if (!m_snapshot)
        inspector()->showNoLab();
    m_header->showEnded();
    m_status->showMessage(tr("no lab is running"));
    m_failure->focusFirst();
}

void LabPage::showPage(const QString& id)
{
    if (!panes()->showPage(id))
        return;
    if (id != u"guide")
        m_variations->close(); // it covers the other panes
    if (id == u"picture")
        m_keys->focusPane(m_run->canvas()->parentWidget());
    else if ((id == u"node" || id == u"guide") && m_cluster->isCluster())
        m_keys->focusPane(m_cluster->sidePanel());
    else if (id != u"node" || !m_keys->focusPane(inspector()->tabs()))
        m_keys->focusPane(bottomPane());
}

void LabPage::select(const QString& node)
{
    m_run->selectNode(node);
    panes()->showPage(QStringLiteral("node"));
}

void LabPage::showExpression()
{
    if (!m_snapshot)
        return;
    QString prometheus;
    for (const auto& node : m_snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        if (node.kind == lab::NodeKind::Prometheus && (prometheus.isEmpty() || name == inspector()->node()))
            prometheus = name;
    }
    if (prometheus.isEmpty())
        return;
    select(prometheus);
    inspector()->tabs()->setCurrent(QStringLiteral("expression"));
    m_keys->focusPane(inspector()->queryPage());
}

void LabPage::showLine(const QString& node, const QString& file, int line)
{
    inspector()->configurationPage()->navigateTo({.node = node, .file = file, .line = line});
    select(node);
    inspector()->tabs()->setCurrent(QStringLiteral("config"));
}

void LabPage::showChart(const QString& node, const QString& expression)
{
    const auto text = [](Duration duration) { return QString::fromStdString(formatDuration(duration)); };
    select(node);
    inspector()->tabs()->setCurrent(QStringLiteral("expression"));
    if (auto* page = inspector()->queryPage(); page->node() == node) // false while the past is shown
        page->draw(expression,
            {.range = text(lab::StepChart::queryRange), .end = {}, .step = text(lab::StepChart::queryStep)});
}

bool LabPage::hasDetails() const { return (m_hasDetails && !hasOpenIncident()) || m_cluster->isCluster(); }

void LabPage::setDetails(bool on)
{
    QSettings().setValue(detailsKey, on);
    showDetails(on);
}

void LabPage::showDetails(bool on)
{
    if (std::exchange(m_hasDetails, on) == on)
        return;
    updateLayout();
    if (const auto* focus = focusWidget(); !focus || !focus->isVisible())
        m_run->focusCanvas();
}

void LabPage::cyclePanes(int direction) { m_keys->cycle(direction); }

void LabPage::updateTabOrder() { m_keys->updateTabOrder(); }

bool LabPage::focusNextPrevChild(bool next)
{
    updateTabOrder();
    return QWidget::focusNextPrevChild(next);
}

void LabPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

void LabPage::updateLayout()
{
    using enum BottomPane::Visibility;
    const bool isCluster = m_cluster->isCluster();
    m_header->setHasDetails(hasDetails(), !isCluster);
    m_header->updateLayout();
    m_run->setHasOpenIncident(hasOpenIncident());
    m_run->legend()->setVisibleIfFits(!isCluster && !hasOpenIncident());
    bottomPane()->setPageVisibility(QStringLiteral("story"), isCluster || hasOpenIncident() ? Hidden : Always);
    bottomPane()->setHasDetails(hasDetails());
    m_calmView->refresh();
}

} // namespace halab::app
