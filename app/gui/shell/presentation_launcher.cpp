#include "gui/shell/presentation_launcher.h"

#include "common/data_folder.h"
#include "gui/kit/widgets/message.h"
#include "gui/learn/course/lab_list.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_header.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/menus/node_commands.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/save_slides.h"
#include "gui/teach/present/talk_navigator.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/rewind_controller.h"

#include <QFileInfo>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

namespace {

std::optional<Talk> planTalkOf(const TalkPosition& position)
{
    const auto timing = position.timing.toStdString();
    if (!position.trackId.isEmpty())
        return planTrackTalk(labsFolder(), position.trackId.toStdString(), timing);
    std::vector<std::string> folders;
    for (const auto& folder : position.labFolders)
        folders.push_back(folder.toStdString());
    const auto talk = planTalkOfLabs(folders, timing);
    if (!talk)
        return std::nullopt;
    return folders.size() == 1 ? planLabTalk(folders.front(), timing) : *talk;
}

} // namespace

PresentationLauncher::PresentationLauncher(
    LabController& controller, WindowPages& pages, LabOpener& labs, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
{
    connect(pages.home(), &HomePage::presentLabRequested, this, &PresentationLauncher::presentLab);
    connect(pages.home(), &HomePage::presentTrackRequested, this, &PresentationLauncher::presentTrack);
    connect(pages.home(), &HomePage::trackSlidesRequested, this, &PresentationLauncher::saveTrackSlides);
    connect(pages.lab()->header(), &LabHeader::presentRequested, this, &PresentationLauncher::presentCurrentPage);
    connect(&labs, &LabOpener::demoOpening, this, &PresentationLauncher::onDemoOpening);
    connect(&pages, &WindowPages::navigated, this, &PresentationLauncher::onNavigated);
    connect(&controller, &LabController::opened, this, [this] { m_interruptedFrames.clear(); });
}

PresentationLauncher::~PresentationLauncher() { end(); }

void PresentationLauncher::end()
{
    delete std::exchange(m_stage, nullptr);
    m_talk.reset();
    m_talkLabFolder.clear();
    m_resumedPosition.reset();
    m_interruptedFrames.clear();
}

void PresentationLauncher::presentCurrentPage()
{
    if (m_stage)
        return m_stage->raise();
    if (m_pages.currentWidget() == m_pages.home()) {
        const auto selection = m_pages.home()->selection();
        return selection.trackId.isEmpty() ? presentLab(selection.labId) : presentTrack(selection.trackId, {});
    }
    if (!m_pages.isInLab() || !m_controller.isOpen())
        return showMessageBox(m_pages.window(), tr("First open the exercise that you want to present."));
    if (m_controller.refuseDuringIncident())
        return;
    if (m_talkLabFolder.isEmpty()) // the user has declined to open its first lab
        m_talk.reset();
    openStage();
    const auto frames = std::exchange(m_interruptedFrames, {});
    if (m_controller.snapshot() && m_controller.snapshot()->guide.currentStep == m_interruptedStep)
        m_stage->presenter().resumeAfter(frames);
}

void PresentationLauncher::presentLab(const QString& labId)
{
    if (const auto lab = m_labs.list().find(labId))
        present(planLabTalk(lab->folder.toStdString(), {}));
}

std::optional<Talk> PresentationLauncher::planTrack(const QString& trackId) const
{
    const auto lab = std::ranges::find_if(m_labs.labs(), &LabInfo::isInCourse);
    if (lab == m_labs.labs().end())
        return std::nullopt;
    return planTrackTalk(
        QFileInfo(lab->folder).path().toStdString(), trackId.toStdString(), m_pages.home()->timing().toStdString());
}

void PresentationLauncher::presentTrack(const QString& trackId, const QString& firstLabId)
{
    auto talk = planTrack(trackId);
    if (!talk)
        return;
    if (const auto lab = firstLabId.isEmpty() ? std::nullopt : m_labs.list().find(firstLabId)) {
        const auto first = std::ranges::find(talk->parts, lab->folder.toStdString(), &TalkPart::labFolder);
        if (first != talk->parts.end())
            talk->parts.erase(talk->parts.begin(), first);
    }
    present(*talk);
}

void PresentationLauncher::present(const Talk& talk) { startTalk(talk, std::nullopt); }

void PresentationLauncher::resume(const QCborMap& position)
{
    if (position.isEmpty())
        return;
    const auto parsed = TalkPosition::fromCbor(position);
    if (const auto talk = planTalkOf(parsed))
        return startTalk(*talk, parsed);
    showMessageBox(m_stage ? m_stage->teachersWindow() : m_pages.window(),
        tr("The talk cannot be continued, because its labs are missing."));
}

void PresentationLauncher::updatePosition()
{
    if (!m_stage)
        return;
    const auto& presenter = m_stage->presenter();
    if (presenter.isOver() || (!m_talk && m_pages.lab()->cluster()->isCluster()))
        return setPosition({});
    const auto place = m_talk ? m_talk->place() : TalkPlace();
    if (!place || (place->card == TalkPlace::demo && !presenter.isAtScriptedScene()))
        return;
    const auto& options = m_controller.options();
    const Talk openLab{.title = {}, .parts = {{.title = {}, .labFolder = options.labFolder}}, .timing = options.timing};
    const auto& talk = m_talk ? m_talk->talk() : openLab;
    TalkPosition position{.trackId = QString::fromStdString(talk.trackId),
        .timing = QString::fromStdString(talk.timing),
        .place = *place,
        .scene = presenter.shown()->scene,
        .votes = presenter.revealedVotes()};
    for (const auto& part : talk.parts)
        if (talk.trackId.empty() && !part.labFolder.empty())
            position.labFolders << QFileInfo(QString::fromStdString(part.labFolder)).absoluteFilePath();
    setPosition(position.toCbor());
}

void PresentationLauncher::setPosition(const QCborMap& position)
{
    if (std::exchange(m_position, position) != position)
        Q_EMIT positionChanged();
}

void PresentationLauncher::startTalk(const Talk& talk, const std::optional<TalkPosition>& position)
{
    end();
    setPosition(position ? position->toCbor() : QCborMap());
    if (position && position->place.card == TalkPlace::demo)
        m_resumedPosition = position;
    Q_EMIT talkBegun();
    m_talk = std::make_unique<TalkNavigator>(talk);
    connect(m_talk.get(), &TalkNavigator::labRequested, this, &PresentationLauncher::openTalkLab);
    m_talk->start(position ? std::optional(position->place) : std::nullopt);
    if (m_talk && !m_talk->labPart()) // it has only cards
        openStage();
}

void PresentationLauncher::openTalkLab()
{
    if (m_stage) // the edits are those of the previous demo
        m_pages.lab()->cluster()->confirmDiscard();
    const auto& part = *m_talk->labPart();
    m_labs.openFolder(
        QString::fromStdString(part.labFolder), {.timing = QString::fromStdString(part.timing), .isDemo = true});
}

void PresentationLauncher::onDemoOpening(const QString& folder)
{
    m_talkLabFolder = folder;
    if (m_talk)
        m_talk->onLabOpening();
    if (!m_stage)
        openStage();
    m_stage->presenter().leaveLab();
    if (const auto position = std::exchange(m_resumedPosition, std::nullopt))
        m_stage->presenter().resumeAt(*position);
}

/// Ends the talk when its lab is closed or replaced, for example by a browser's Back button.
void PresentationLauncher::onNavigated()
{
    if (!m_controller.isOpen() || (m_talk && m_controller.options().labFolder != m_talkLabFolder.toStdString())) {
        end();
        setPosition({});
    }
}

void PresentationLauncher::openStage()
{
    auto* page = m_pages.lab();
    const auto& events = page->events()->model()->events();
    m_stage = new PresentationWindows(m_controller, *m_pages.window(), page->rewind()->stateHistory(),
        {m_controller.isOpen() ? events.begin() : events.end(), events.end()});
    auto* presenter = &m_stage->presenter();
    presenter->setTalk(m_talk.get());
    auto* picture = m_stage->projector().topologyView();
    page->nodeCommands()->attach(&m_stage->projector());
    page->markPresented();
    connect(&m_controller, &LabController::snapshotChanged, m_stage, [page] { page->markPresented(); });
    connect(presenter, &Presenter::sceneChanged, this, [presenter, page, picture] {
        // A page of the talk may show a lab that has ended, whose nodes cannot get faults.
        picture->setAttribute(Qt::WA_TransparentForMouseEvents, presenter->talkPage() != nullptr);
        if (const auto* frame = presenter->shown(); frame && frame->scene.step >= 0 && !presenter->talkPage())
            page->guide()->reviewStep(frame->scene.step);
    });
    connect(presenter, &Presenter::sceneChanged, this, &PresentationLauncher::updatePosition);
    connect(m_stage, &PresentationWindows::stepRequested, page, &LabPage::startAt);
    connect(m_stage, &PresentationWindows::themeToggleRequested, this, toggleTheme);
    connect(m_stage, &PresentationWindows::ended, this, [this] {
        const auto& ended = m_stage->presenter();
        m_interruptedFrames = ended.frames().mid(0, ended.shownIndex() + 1);
        m_interruptedStep = m_controller.snapshot() ? m_controller.snapshot()->guide.currentStep : -1;
        std::exchange(m_stage, nullptr)->deleteLater();
        if (m_talk && m_talk->isAtEnd())
            m_talk.reset();
        if (!m_talk || !m_talk->hasPages()) // only a talk of several parts is still under way
            setPosition({});
        m_pages.window()->activateWindow();
        Q_EMIT endedByUser();
    });
    updatePosition();
    Q_EMIT started();
}

void PresentationLauncher::saveTrackSlides(const QString& trackId)
{
    if (const auto talk = planTrack(trackId))
        askToSaveSlides(trackId, {.talk = *talk}, m_pages.window());
}

void PresentationLauncher::saveSlides()
{
    if (m_controller.refuseDuringIncident())
        return;
    lab::SessionOptions options;
    if (m_pages.currentWidget() == m_pages.home()) {
        const auto selection = m_pages.home()->selection();
        if (!selection.trackId.isEmpty())
            return saveTrackSlides(selection.trackId);
        if (const auto lab = m_labs.list().find(selection.labId))
            options = m_labs.optionsFor(*lab, {});
    } else if (m_pages.isInLab() && m_controller.isOpen() && !m_pages.lab()->cluster()->isCluster()) {
        options = m_controller.options();
    }
    if (options.labFolder.empty())
        return showMessageBox(m_pages.window(), tr("First open the exercise that you want to save as slides."));
    askToSaveSlides(QFileInfo(QString::fromStdString(options.labFolder)).fileName(),
        {.talk = planLabTalk(options.labFolder, options.timing), .options = options}, m_pages.window());
}

} // namespace halab::app
