#include "gui/teach/present/presentation_windows.h"

#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/screens.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"

#include <QScreen>
#include <QWidget>

#include <utility>

namespace halab::app {

PresentationWindows::PresentationWindows(
    LabController& controller, QWidget& window, const StateHistory& history, const std::vector<Event>& events)
    : m_presenter(std::make_unique<Presenter>(controller, history, events))
    , m_projector(std::make_unique<ProjectorView>(controller, *m_presenter))
    , m_notes(std::make_unique<NotesView>(*m_presenter))
    , m_userTheme(Theme::instance().mode())
    , m_activeTheme(m_userTheme)
{
    applyTemporaryTheme(Theme::Mode::Projector);
    connect(&Theme::instance(), &Theme::changed, this, &PresentationWindows::onThemeChanged);
    connect(m_presenter.get(), &Presenter::notesToggleRequested, this, &PresentationWindows::toggleNotes);
    connect(m_presenter.get(), &Presenter::endRequested, this, &PresentationWindows::onEndRequested);
    connect(m_presenter.get(), &Presenter::comparisonToggleRequested, this, &PresentationWindows::showNextPair);
    connect(m_presenter.get(), &Presenter::projectorColorsToggleRequested, this,
        &PresentationWindows::toggleProjectorTheme);
    connect(m_presenter.get(), &Presenter::themeToggleRequested, this, &PresentationWindows::themeToggleRequested);
    connect(m_presenter.get(), &Presenter::sceneChanged, this, &PresentationWindows::revealNewScene);
    connect(m_notes.get(), &NotesView::projectorContentSelected, this, &PresentationWindows::setPair);
    connect(m_notes.get(), &NotesView::stepRequested, this, &PresentationWindows::stepRequested);
    if (!hasCapability(Capability::Windows)) { // both fill the browser's tab
        m_projector->setWindowFlag(Qt::FramelessWindowHint);
        m_notes->setWindowFlag(Qt::FramelessWindowHint);
    }
    const auto* teacherScreen = window.screen();
    const auto* secondScreen = otherScreen(teacherScreen);
    m_hasTwoScreens = secondScreen != nullptr;
    m_notes->setCovering(!m_hasTwoScreens);
    showFullScreenOn(*m_projector, m_hasTwoScreens ? secondScreen : teacherScreen);
    if (m_hasTwoScreens)
        showFullScreenOn(*m_notes, teacherScreen);
    raise();
}

PresentationWindows::~PresentationWindows() { shutDown(); }

/// Detaches from the lab, hides the windows and restores the user's theme. This cannot wait for the destructor: after a
/// key press ends the lesson, this object is deleted later, and the lab may be gone by then.
void PresentationWindows::shutDown()
{
    if (m_isShutDown)
        return;
    m_isShutDown = true;
    m_notes->finishEditing();
    m_presenter->finish();
    m_notes->hide();
    m_projector->hide();
    applyTemporaryTheme(m_userTheme);
}

void PresentationWindows::raise()
{
    auto& front = m_hasTwoScreens ? static_cast<QWidget&>(*m_notes) : *m_projector;
    front.raise();
    front.activateWindow();
    if (!m_hasTwoScreens)
        m_projector->setFocus(); // otherwise the first key press is lost
}

QWidget* PresentationWindows::teachersWindow() const
{
    return m_notes->isVisible() ? static_cast<QWidget*>(m_notes.get()) : m_projector.get();
}

/// Shows or hides the notes window. With two screens it is always visible, so it is only raised.
void PresentationWindows::toggleNotes()
{
    if (m_hasTwoScreens)
        return raise();
    if (m_notes->isVisible()) {
        m_notes->hide();
        return raise();
    }
    showFullScreenOn(*m_notes, m_projector->screen());
    m_notes->raise();
    m_notes->activateWindow();
}

void PresentationWindows::onEndRequested()
{
    if (!m_hasTwoScreens && m_notes->isVisible())
        return toggleNotes();
    shutDown();
    Q_EMIT ended();
}

void PresentationWindows::setPair(const std::optional<ProjectorContent>& pair)
{
    m_projector->setPair(pair);
    m_notes->setProjectorContent(pair);
}

/// Closes the overview or node comparison when another scene is shown, because its caption is about its own picture.
void PresentationWindows::revealNewScene()
{
    const int index = m_presenter->talkPage() ? -1 : m_presenter->shownIndex();
    if (std::exchange(m_shownIndex, index) != index && m_projector->pair())
        setPair(std::nullopt);
}

/// Shows the next alternative view on the projector: an overview or a comparison of two nodes. After the last one,
/// returns to the scene's own subject.
void PresentationWindows::showNextPair()
{
    const auto live = m_presenter->talkPage() ? nullptr : m_presenter->liveSnapshot();
    auto pairs = live ? projectorContentChoices(*live) : QList<ProjectorContent>();
    if (const auto* shown = m_presenter->shown(); !shown || shown->scene.subject == lab::SceneSubject::Picture)
        pairs.removeOne(ProjectorContent{.overview = ProjectorContent::Overview::Topology}); // already displayed
    const auto& current = m_projector->pair();
    const auto next = current ? pairs.indexOf(*current) + 1 : 0;
    setPair(next < pairs.size() ? std::optional(pairs[next]) : std::nullopt);
}

void PresentationWindows::toggleProjectorTheme()
{
    applyTemporaryTheme(m_activeTheme == Theme::Mode::Projector ? Theme::Mode::Dark : Theme::Mode::Projector);
}

void PresentationWindows::applyTemporaryTheme(Theme::Mode mode)
{
    m_activeTheme = mode; // set first, so that onThemeChanged() doesn't mistake it for the user's choice
    Theme::instance().apply(mode);
}

/// Records a theme chosen by the user. Ignores changes of the text size, which emit the same signal. Also ignores the
/// projector theme, which must not persist after the lesson.
void PresentationWindows::onThemeChanged()
{
    const auto mode = Theme::instance().mode();
    if (mode != m_activeTheme && mode != Theme::Mode::Projector)
        m_userTheme = mode;
    m_activeTheme = mode;
}

} // namespace halab::app
