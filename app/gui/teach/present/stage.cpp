#include "gui/teach/present/stage.h"

#include "gui/kit/widgets/screens.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"

#include <QScreen>
#include <QWidget>

#include <utility>

namespace halab::app {

Stage::Stage(LabController& controller, QWidget& window)
    : m_presenter(std::make_unique<Presenter>(controller))
    , m_projector(std::make_unique<ProjectorView>(controller, *m_presenter))
    , m_notes(std::make_unique<NotesView>(*m_presenter))
    , m_chosen(Theme::instance().mode())
    , m_shown(m_chosen)
{
    showIn(Theme::Mode::Projector);
    connect(&Theme::instance(), &Theme::changed, this, &Stage::noteChoice);
    connect(m_presenter.get(), &Presenter::notesWanted, this, &Stage::showNotes);
    connect(m_presenter.get(), &Presenter::endWanted, this, &Stage::end);
    connect(m_presenter.get(), &Presenter::pairWanted, this, &Stage::showNextPair);
    connect(m_presenter.get(), &Presenter::coloursWanted, this, &Stage::changeColours);
    connect(m_presenter.get(), &Presenter::themeWanted, this, &Stage::themeWanted);
    connect(m_presenter.get(), &Presenter::momentChanged, this, &Stage::showQuestion);
    connect(m_notes.get(), &NotesView::pairChosen, this, &Stage::setPair);
    connect(m_notes.get(), &NotesView::stepWanted, this, &Stage::stepWanted);
    const auto* own = window.screen();
    const auto* other = otherScreen(own);
    m_hasTwoScreens = other != nullptr;
    m_notes->setCovering(!m_hasTwoScreens);
    fillScreen(*m_projector, m_hasTwoScreens ? other : own);
    if (m_hasTwoScreens)
        fillScreen(*m_notes, own);
    raise();
}

Stage::~Stage() { leave(); }

/// Detaches from the lab and hides the windows immediately. If a key press ends the lesson, this object is deleted only
/// after that event has been handled, and the lab may be gone by then.
void Stage::leave()
{
    if (m_hasLeft)
        return;
    m_hasLeft = true;
    m_notes->keepEdited();
    m_presenter->finish();
    m_notes->hide();
    m_projector->hide();
    showIn(m_chosen);
}

void Stage::raise()
{
    auto& front = m_hasTwoScreens ? static_cast<QWidget&>(*m_notes) : *m_projector;
    front.raise();
    front.activateWindow();
    if (!m_hasTwoScreens)
        m_projector->setFocus(); // otherwise the first key press is lost
}

/// With two screens the notes are always visible, so they are only raised.
void Stage::showNotes()
{
    if (m_hasTwoScreens)
        return raise();
    if (m_notes->isVisible()) {
        m_notes->hide();
        return raise();
    }
    fillScreen(*m_notes, m_projector->screen());
    m_notes->raise();
    m_notes->activateWindow();
}

void Stage::end()
{
    if (!m_hasTwoScreens && m_notes->isVisible())
        return showNotes();
    leave();
    Q_EMIT ended();
}

void Stage::setPair(const std::optional<Pair>& pair)
{
    m_projector->setPair(pair);
    m_notes->setPair(pair);
}

/// Closes the view that the teacher selected when a new question comes up, so that the question is visible.
void Stage::showQuestion()
{
    const auto* shown = m_presenter->moments().shown();
    const auto question = shown ? shown->question.id : QString();
    if (std::exchange(m_question, question) != question && !question.isEmpty() && m_projector->pair())
        setPair(std::nullopt);
}

/// Cycles from the current moment's own content through all alternative views and back.
void Stage::showNextPair()
{
    const auto live = m_presenter->live();
    auto pairs = live ? pairsOf(*live) : QList<Pair>();
    if (m_question.isEmpty())
        pairs.removeOne(Pair{.whole = Pair::Whole::Picture}); // already displayed
    const auto& now = m_projector->pair();
    const auto next = now ? pairs.indexOf(*now) + 1 : 0;
    setPair(next < pairs.size() ? std::optional(pairs[next]) : std::nullopt);
}

void Stage::changeColours() { showIn(m_shown == Theme::Mode::Projector ? Theme::Mode::Dark : Theme::Mode::Projector); }

void Stage::showIn(Theme::Mode mode)
{
    m_shown = mode; // set first, so that onThemeChanged() doesn't mistake it for the user's choice
    Theme::instance().apply(mode);
}

/// Records a theme chosen by the user. Ignores changes of the text size, which emit the same signal, and the projector
/// theme, which must not persist after the lesson.
void Stage::noteChoice()
{
    const auto mode = Theme::instance().mode();
    if (mode != m_shown && mode != Theme::Mode::Projector)
        m_chosen = mode;
    m_shown = mode;
}

} // namespace halab::app
