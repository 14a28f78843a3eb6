#include "gui/shell/lab_page.h"

#include "base/durations.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/inspector/query/query_page.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/cluster_tools.h"
#include "gui/shell/failure_page.h"
#include "gui/shell/lab_status.h"
#include "gui/shell/layer_bar.h"
#include "gui/shell/message_bar.h"
#include "gui/shell/node_commands.h"
#include "gui/shell/pane_keys.h"
#include "gui/shell/pause_bar.h"
#include "gui/teach/present/prepared.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/step_story.h"
#include "gui/views/topology/sentence_banner.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/history_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/runs/branching.h"
#include "gui/workspace/runs/runs_page.h"
#include "gui/workspace/runs/variations.h"
#include "gui/workspace/runs/worlds.h"
#include "share/link_lab.h"

#include <QSettings>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

const QString detailsKey = QStringLiteral("details");

bool wantsDetails() { return QSettings().value(detailsKey, false).toBool(); }

} // namespace

LabPage::LabPage(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_hasDetails(wantsDetails())
    , m_left(new QStackedWidget(this))
    , m_guide(new GuidePanel(m_left))
    , m_run(new RunPanes(controller, m_left, this))
    , m_branching(new Branching(controller, *rewind(), history()))
    , m_variations(new Variations(controller, *m_guide, *panes()))
    , m_head(new LabHead(controller, *rewind(), this))
    , m_cluster(new ClusterTools(controller, *m_run, m_left))
    , m_layers(new LayerBar(*topology(), m_run->canvas()->parentWidget()))
    , m_message(new MessageBar(m_run->canvas()->parentWidget()))
    , m_story(new StepStory(this))
    , m_failure(new FailurePage(m_run->canvas()))
    , m_status(new LabStatus(this))
    , m_announcer(new Announcer(this))
    , m_keys(std::make_unique<PaneKeys>(*m_run, *m_head, *m_left))
{
    m_left->addWidget(m_guide);
    m_left->addWidget(m_cluster->panel());
    history()->addPage(QStringLiteral("runs"), tr("Runs"), m_branching->page(), m_branching->page()->tools());
    m_head->setLayers(m_layers->chips());
    m_head->setSteps(m_guide->steps());
    arrange();
    connectLab();
    connectGuide();
    connectParts();
    connectStory();
    controller.setWaitsForReader(!m_hasDetails);
    connect(&Theme::instance(), &Theme::changed, this, &LabPage::fit);
    fit();
}

LabPage::~LabPage() = default;

void LabPage::arrange()
{
    auto* canvas = m_run->canvasColumn();
    canvas->insertWidget(0, m_layers);
    canvas->insertWidget(1, m_message);
    auto* banner = new SentenceBanner(m_controller, *m_run->canvas(), *topology());
    m_run->canvas()->addWidget(m_failure);
    connect(rewind(), &Rewind::moved, banner, [this, banner] { banner->setLive(rewind()->isLive()); });
    connect(banner, &SentenceBanner::said, m_announcer, &Announcer::say);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_head);
    column->addWidget(panes(), 1);
    column->addWidget(new PauseBar(m_controller, *m_run, this));
    column->addWidget(m_status);
    connect(panes(), &LabPanes::arranged, this, [this, canvas, column] { // keep error messages visible on every tab
        auto* place = panes()->showsPicture() ? canvas : column;
        if (place->indexOf(m_message) >= 0)
            return;
        const bool isShown = !m_message->isHidden();
        place->insertWidget(place == canvas ? 1 : column->indexOf(panes()) + 1, m_message);
        m_message->setVisible(isShown);
    });
}

/// Connects the controller's signals. Its updates reach the panes through rewind().
void LabPage::connectLab()
{
    connect(&m_controller, &LabController::snapshotChanged, m_announcer, &Announcer::showSnapshot);
    connect(&m_controller, &LabController::eventsArrived, m_announcer, &Announcer::add);
    connect(&m_controller, &LabController::snapshotChanged, this, &LabPage::showSnapshot);
    connect(&m_controller, &LabController::snapshotMade, rewind(), &Rewind::record);
    connect(&m_controller, &LabController::eventsMade, rewind(), &Rewind::note);
    connect(&m_controller, &LabController::eventsArrived, rewind(), &Rewind::add);
    connect(&m_controller, &LabController::messagesMoved, rewind(), &Rewind::showMessages);
    connect(&m_controller, &LabController::refused, m_message, &MessageBar::say);
    connect(&m_controller, &LabController::notice, m_message, &MessageBar::say);
    connect(&m_controller, &LabController::failed, this, &LabPage::showFailure);
    connect(&m_controller, &LabController::repeating, this,
        [this](double done) { m_status->say(tr("replaying the run: %1 %").arg(qRound(done * 100))); });
}

void LabPage::connectGuide()
{
    connect(m_guide, &GuidePanel::eventWanted, rewind(), &Rewind::goToEvent);
    connect(m_guide, &GuidePanel::forkWanted, this, [this](int index) {
        if (!hasDetails())
            m_variations->playFork(index);
        else if (m_snapshot)
            m_branching->tryFork(index, m_snapshot->guide);
    });
    connect(m_variations, &Variations::said, m_announcer, &Announcer::say);
    connect(m_variations, &Variations::refused, m_message, &MessageBar::say);
    connect(m_guide, &GuidePanel::stepShown, &m_controller, &LabController::noteShown);
    const auto showWait = [this] { // the guide learns of the step only after the last message arrives
        m_guide->setTimeWaits(m_controller.waitsBeforeStep() && m_snapshot &&
            m_snapshot->guide.currentStep >= m_controller.pauseReason().beforeStep);
    };
    connect(&m_controller, &LabController::pauseChanged, m_guide, showWait);
    connect(&m_controller, &LabController::snapshotChanged, m_guide, showWait);
    connect(m_guide, &GuidePanel::homeWanted, this, &LabPage::backWanted);
    connect(m_guide, &GuidePanel::pictureWanted, m_run, &RunPanes::focusPicture);
    connect(m_guide, &GuidePanel::hintWanted, &m_controller, &LabController::showHint);
    connect(m_guide, &GuidePanel::againWanted, &m_controller, &LabController::tryStepAgain);
    connect(&m_controller, &LabController::editsAtStake, this, [this] {
        ask(this, tr("Try this step again?"),
            tr("The lab has to replay the finished steps with its own solutions. They replace the files and flags "
               "that you changed. You keep your points."),
            tr("Replay the steps"), [this] { m_controller.replayFinishedSteps(); });
    });
    connect(m_guide, &GuidePanel::solveWanted, &m_controller, &LabController::solveStep);
    connect(m_guide, &GuidePanel::playWanted, &m_controller, &LabController::play);
    connect(m_guide, &GuidePanel::resetWanted, this, &LabPage::askToStartAgain);
    connect(m_guide, &GuidePanel::answered, &m_controller, &LabController::answer);
    connect(m_guide, &GuidePanel::chartWanted, this, &LabPage::showChart);
    connect(m_guide, &GuidePanel::placeWanted, this, &LabPage::showLine);
    connect(inspector()->configuration(), &ConfigurationPage::drafted, m_guide, &GuidePanel::showDraft);
    connect(m_guide, &GuidePanel::cureWanted, &m_controller,
        [this](const lab::LabCommand& command) { inspector()->configuration()->performWithEdits(command); });
}

void LabPage::connectParts()
{
    auto* commands = new NodeCommands(m_controller, *m_run, this);
    connect(commands, &NodeCommands::refused, m_message, &MessageBar::say);
    connect(commands, &NodeCommands::menuFilled, m_cluster, &ClusterTools::fillMenu);
    connect(m_branching, &Branching::restarting, this, &LabPage::forgetRun);
    connect(m_branching, &Branching::refused, m_message, &MessageBar::say);
    connect(m_branching, &Branching::compared, this, [this] { showPage(QStringLiteral("runs")); });
    connect(m_branching, &Branching::worldWanted, m_head->worlds(), &Worlds::askForChange);
    connect(m_head->worlds(), &Worlds::changeWanted, this, &LabPage::changeWorld);
    connect(m_head, &LabHead::backWanted, this, &LabPage::backWanted);
    connect(m_head, &LabHead::resetWanted, this, &LabPage::askToStartAgain);
    connect(m_head, &LabHead::tableWanted, m_run, &RunPanes::toggleTable);
    connect(m_head, &LabHead::detailsWanted, this, &LabPage::setDetails);
    connect(panes(), &LabPanes::detailsWanted, this, [this] { showDetails(true); });
    connect(m_head, &LabHead::exportWanted, this, &LabPage::exportWanted);
    connect(m_head, &LabHead::themeWanted, this, &LabPage::themeWanted);
    connect(m_cluster, &ClusterTools::kindChanged, this, [this](bool isCluster) {
        m_left->setCurrentWidget(isCluster ? static_cast<QWidget*>(m_cluster->panel()) : m_guide);
        m_layers->setCluster(isCluster);
        fit();
        Q_EMIT kindChanged();
    });
    connect(m_cluster, &ClusterTools::filesWanted, this, &LabPage::filesWanted);
    connect(m_cluster, &ClusterTools::said, m_message, &MessageBar::say);
    connect(m_cluster, &ClusterTools::undoOffered, m_message, &MessageBar::offerUndo);
    connect(m_cluster, &ClusterTools::fireShown, m_layers->fireButton(), &QToolButton::setChecked);
    connect(m_layers->fireButton(), &QToolButton::clicked, m_cluster, &ClusterTools::showFire);
    connect(m_layers->drillButton(), &QToolButton::clicked, this, &LabPage::drillWanted);
    connect(m_layers->tableButton(), &QToolButton::clicked, m_run, &RunPanes::toggleTable);
    connect(m_run, &RunPanes::tableToggled, m_layers->tableButton(), &QToolButton::setChecked);
    connect(m_message, &MessageBar::said, m_announcer, &Announcer::say);
    connect(m_message, &MessageBar::undone, m_run, &RunPanes::focusPicture);
    connect(m_failure, &FailurePage::againWanted, this, &LabPage::startAgain);
    connect(m_failure, &FailurePage::homeWanted, this, &LabPage::backWanted);
}

/// Feeds the step story with the same updates as the guide. Clicking in it jumps to that moment and node.
void LabPage::connectStory()
{
    panes()->setStory(m_story);
    connect(&m_controller, &LabController::eventsArrived, m_story, &StepStory::add);
    connect(m_guide, &GuidePanel::stepRead, m_story, &StepStory::read);
    connect(m_guide, &GuidePanel::stepRead, rewind(), &Rewind::readStep);
    connect(m_story, &StepStory::eventWanted, rewind(), &Rewind::goToEvent);
    connect(m_story, &StepStory::nodeChosen, this, [this](const QString& node) {
        select(node);
        panes()->showPage(QStringLiteral("node"));
    });
}

void LabPage::begin(const LabInfo& lab, int count)
{
    m_lab = lab;
    m_place = {.number = lab.number, .count = count, .isChallenge = lab.isChallenge};
    if (lab.origin == LabInfo::Origin::Own || lab.origin == LabInfo::Origin::Class)
        m_place.chapter = lab.origin == LabInfo::Origin::Own ? tr("Your own lab") : tr("From your class");
    else if (links::isFromLink(m_controller.options()))
        m_place.chapter = tr("From a link");
    m_hasStartedOver = m_isPresented = false;
    m_cluster->leave();
    showDetails(wantsDetails()); // opening a detail page may have enabled them temporarily
    start();
}

void LabPage::begin(const ClusterStart& cluster)
{
    m_lab = {};
    m_lab.title = tr("Your own cluster");
    m_place = {.cluster = shownLine(cluster.title)};
    start();
    m_cluster->begin(cluster);
}

void LabPage::start()
{
    m_head->begin(m_lab.title, m_place);
    m_branching->begin();
    forgetRun();
    m_run->focusPicture();
}

/// Clears all views for another run of the same lab.
void LabPage::forgetRun()
{
    m_snapshot.reset();
    m_message->hide();
    m_variations->close();
    m_guide->clear();
    m_story->clear();
    m_run->clear();
    m_announcer->clear();
    m_status->begin();
    m_head->forgetRun();
}

void LabPage::askToStartAgain()
{
    const auto startOver = [this] {
        m_hasStartedOver = true;
        startAgain();
    };
    if (m_cluster->isCluster() && m_cluster->isChanged())
        return ask(this, tr("Start this cluster over?"),
            tr("The cluster returns to its first state. You lose the nodes that you added and all your changes."),
            tr("Start over"), startOver);
    const int score = m_snapshot && !m_snapshot->guide.finished ? m_snapshot->guide.score : 0;
    if (score <= 0 && !m_cluster->hasWork())
        return startOver();
    ask(this, tr("Start this exercise over?"),
        tr("You lose the points of this attempt (%1) and the changes that you made in it. Your best score stays.")
            .arg(score),
        tr("Start over"), startOver);
}

void LabPage::startAgain()
{
    m_isPresented = false;
    start();
    if (m_cluster->isCluster())
        m_cluster->beginAgain();
    m_controller.reset();
}

void LabPage::startAt(int step)
{
    if (!m_snapshot || m_cluster->isCluster())
        return;
    auto options = m_controller.options();
    options.resume = preparedRun(stepIdsOf(m_snapshot->guide), step, options.timing);
    start();
    m_controller.open(options);
}

void LabPage::changeWorld(const std::string& runtime)
{
    auto options = m_controller.options();
    options.runtime = runtime;
    options.resume = {};
    if (m_snapshot && !m_cluster->isCluster())
        options.resume = lab::savedRunOf(m_snapshot->guide, m_snapshot->timing, m_snapshot->seed);
    m_controller.open(options);
    start();
    if (m_cluster->isCluster())
        m_cluster->beginAgain();
}

void LabPage::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    if (!m_snapshot)
        events()->setStart(snapshot->startedAt);
    m_snapshot = snapshot;
    m_branching->show(snapshot);
    rewind()->show(snapshot);
    m_head->showSnapshot(*snapshot);
    if (m_cluster->isCluster()) {
        m_cluster->showSnapshot(snapshot);
    } else {
        m_guide->show(snapshot->guide);
        m_story->show(snapshot);
        keepProgress(snapshot->guide);
    }
    m_status->showSnapshot(*snapshot);
    if (!snapshot->error.empty() && m_run->hasPicture())
        showFailure(QString::fromStdString(snapshot->error));
}

void LabPage::keepProgress(const lab::GuideView& guide)
{
    if (links::isFromLink(m_controller.options()))
        return;
    LabProgress progress{.score = guide.score, .finished = guide.finished, .step = {}};
    const int step = guide.currentStep;
    if (step >= 0 && step < int(guide.steps.size()))
        progress.step = shownText(guide.steps[std::size_t(step)].title);
    if (m_isPresented || m_branching->runs().at(m_branching->runs().current()).isTried)
        return; // not the student's own work
    const QString key = m_lab.id + progress.step + QString::number(progress.score) + (progress.finished ? u'f' : u'-');
    if (!guide.isCatchingUp() && key != m_savedProgress) {
        m_savedProgress = key;
        if (!SavedRuns::save(m_lab.id, guide, m_snapshot->timing, m_snapshot->seed, m_hasStartedOver))
            progress.step = LabProgress::load(m_lab.id).step;
        progress.save(m_lab.id);
    }
}

void LabPage::showFailure(const QString& message)
{
    m_failure->tell(message);
    m_run->canvas()->setCurrentWidget(m_failure);
    panes()->showPage(QStringLiteral("picture"));
    m_guide->showNothing();
    if (!m_snapshot)
        inspector()->showNothing();
    m_head->end();
    m_status->say(tr("no lab is running"));
    m_failure->focusFirst();
}

void LabPage::showPage(const QString& id)
{
    if (panes()->showPage(id))
        m_keys->enter(id == u"picture" ? m_run->canvas()->parentWidget()
                : id == u"node"        ? static_cast<QWidget*>(m_run->right())
                                       : history());
}

void LabPage::showExpression()
{
    if (!m_snapshot)
        return;
    QString wanted;
    for (const auto& node : m_snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        if (node.kind == lab::NodeKind::Prometheus && (wanted.isEmpty() || name == inspector()->node()))
            wanted = name;
    }
    if (wanted.isEmpty())
        return;
    select(wanted);
    panes()->showPage(QStringLiteral("node"));
    inspector()->tabs()->setCurrent(QStringLiteral("expression"));
    m_keys->enter(inspector()->expression());
}

void LabPage::showLine(const QString& node, const QString& file, int line)
{
    inspector()->configuration()->lookAt({.node = node, .file = file, .line = line});
    select(node);
    panes()->showPage(QStringLiteral("node"));
    inspector()->tabs()->setCurrent(QStringLiteral("config"));
}

void LabPage::showChart(const QString& node, const QString& expression)
{
    const auto text = [](Duration span) { return QString::fromStdString(formatDuration(span)); };
    select(node);
    panes()->showPage(QStringLiteral("node"));
    inspector()->tabs()->setCurrent(QStringLiteral("expression"));
    if (auto* page = inspector()->expression(); page->node() == node) // false while the past is shown
        page->draw(expression, {.range = text(lab::StepChart::reach), .end = {}, .step = text(lab::StepChart::step)});
}

bool LabPage::hasDetails() const { return m_hasDetails || m_cluster->isCluster(); }

void LabPage::setDetails(bool on)
{
    QSettings().setValue(detailsKey, on);
    showDetails(on);
}

void LabPage::showDetails(bool on)
{
    if (std::exchange(m_hasDetails, on) == on)
        return;
    m_variations->close();
    m_controller.setWaitsForReader(!on);
    fit();
    Q_EMIT kindChanged();
    if (const auto* focus = focusWidget(); !focus || !focus->isVisible())
        m_run->focusPicture();
}

void LabPage::cyclePanes(int by) { m_keys->cycle(by); }

void LabPage::orderStops() { m_keys->order(); }

bool LabPage::focusNextPrevChild(bool next)
{
    orderStops();
    return QWidget::focusNextPrevChild(next);
}

void LabPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fit();
}

void LabPage::fit()
{
    const bool wasSmall = m_head->isSmall(), isCalm = !hasDetails();
    m_head->setCalm(isCalm);
    m_head->setHasDetails(!isCalm, !m_cluster->isCluster());
    m_head->fit();
    const bool isSmall = m_head->isSmall();
    m_layers->setVisible(!isSmall && !isCalm);
    m_status->setSmall(isSmall && !isCalm);
    m_status->setVisible(!isSmall && !isCalm);
    m_guide->setSmall(isSmall);
    m_guide->setCalm(isCalm);
    m_run->setCalm(isCalm);
    if (isSmall != wasSmall)
        Q_EMIT kindChanged();
}

} // namespace halab::app
