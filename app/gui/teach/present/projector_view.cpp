#include "gui/teach/present/projector_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/pair_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/question_view.h"
#include "gui/teach/present/sentence_view.h"
#include "gui/teach/present/step_row.h"
#include "gui/views/sequence/step_story.h"
#include "gui/views/sequence/step_story_view.h"
#include "gui/views/topology/state_history.h"
#include "gui/views/topology/topology_view.h"

#include <QKeyEvent>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QStackedWidget>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <initializer_list>
#include <utility>

namespace halab::app {

namespace {

/// All sizes are given for a screen of 1440 × 900 pixels and are scaled to the actual size.
constexpr qreal wholeWidth = 1440, wholeHeight = 900;
constexpr qreal farLetters = 30; ///< Pixel size of text that must be legible from the back row.
constexpr int pointerShownMs = 2000;

} // namespace

ProjectorView::ProjectorView(LabController& controller, Presenter& presenter, QWidget* parent)
    : QWidget(parent)
    , m_presenter(presenter)
    , m_content(new QWidget(this))
    , m_head(new QWidget(m_content))
    , m_title(new QLabel(m_head))
    , m_waiting(new QLabel(m_head))
    , m_clock(new QLabel(m_head))
    , m_stack(new QStackedWidget(m_content))
    , m_picture(new TopologyView(m_stack))
    , m_pairView(new PairView(controller, m_stack))
    , m_question(new QuestionView(m_stack))
    , m_story(new StepStoryView(m_reader, m_stack))
    , m_sentence(new SentenceView(m_content))
    , m_steps(new StepRow(m_content))
{
    setObjectName(QStringLiteral("projector"));
    setWindowTitle(tr("HA Lab: projector"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    m_stack->setMinimumSize(1, 1);
    for (auto* page : std::initializer_list<QWidget*>{m_picture, m_pairView, m_question, m_story}) {
        page->setMinimumSize(1, 1);
        page->setFocusPolicy(Qt::NoFocus); // key presses control the lesson
        m_stack->addWidget(page);
    }
    m_picture->setFar(true);
    m_waiting->setObjectName(QStringLiteral("waiting"));
    m_waiting->setAlignment(Qt::AlignCenter);
    m_clock->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_content->setAttribute(Qt::WA_TransparentForMouseEvents); // a click anywhere advances the lesson
    m_story->setFrameShape(QFrame::NoFrame);
    m_story->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_story->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&controller, &LabController::eventsArrived, this, [this](const lab::EventBatch& events) {
        for (const auto& event : *events)
            m_reader.take(event);
    });
    m_pointer.setSingleShot(true);
    m_pointer.setInterval(pointerShownMs);
    connect(&m_pointer, &QTimer::timeout, this, [this] { setCursor(Qt::BlankCursor); });
    connect(&presenter, &Presenter::momentChanged, this, &ProjectorView::showMoment);
    connect(&presenter, &Presenter::pictureChanged, this, &ProjectorView::showPicture);
    connect(&presenter, &Presenter::messagesChanged, this, [this] { m_picture->showMessages(m_presenter.messages()); });
    connect(&Theme::instance(), &Theme::changed, this, &ProjectorView::arrange);
    showPicture();
    showMoment();
    showPointer();
}

void ProjectorView::setHistory(const StateHistory* history)
{
    m_history = history;
    showPicture();
}

void ProjectorView::setPair(const std::optional<Pair>& pair)
{
    m_pair = pair;
    if (!pair || pair->whole != Pair::Whole::None)
        m_pairView->showPair({}, nullptr); // forces a reload next time, as the files may have changed
    arrange();
    showPicture();
}

QWidget* ProjectorView::wanted() const
{
    const auto* moment = m_presenter.moments().shown();
    if (m_pair)
        return m_pair->whole == Pair::Whole::None ? static_cast<QWidget*>(m_pairView)
            : m_pair->whole == Pair::Whole::Story ? static_cast<QWidget*>(m_story)
                                                  : m_picture;
    return moment && !moment->question.id.isEmpty() ? static_cast<QWidget*>(m_question) : m_picture;
}

void ProjectorView::showPicture()
{
    const auto snapshot = m_presenter.snapshot();
    if (!snapshot) {
        m_picture->clear();
        return m_clock->clear();
    }
    m_picture->showSnapshot(snapshot,
        m_history ? m_history->at(*snapshot, m_history->partsAt(snapshot->guide, snapshot->now)) : PictureState());
    m_picture->showMessages(m_presenter.messages());
    if (m_pair && m_pair->whole == Pair::Whole::None)
        m_pairView->showPair(*m_pair, snapshot);
    showStory(*snapshot);
    m_clock->setText(labTime(snapshot->now, snapshot->startedAt));
}

/// Shows the step's story as it was at the time of `snapshot`.
void ProjectorView::showStory(const lab::Snapshot& snapshot)
{
    const auto second = std::chrono::floor<std::chrono::seconds>(snapshot.now);
    if (m_told == m_reader.revision() && m_toldAt == second)
        return;
    m_told = m_reader.revision();
    m_toldAt = second;
    m_story->showPart(storyPart(m_reader, snapshot, snapshot.now), snapshot);
}

void ProjectorView::showMoment()
{
    m_title->setText(m_presenter.lesson().title);
    const auto* moment = m_presenter.moments().shown();
    m_sentence->setTexts(moment ? moment->text : tr("The cluster is starting…"), moment ? moment->more : QString());
    m_question->showQuestion(moment ? moment->question : AskedQuestion());
    m_waiting->setText(m_presenter.waiting());
    StepRow::Place place;
    if (const auto live = m_presenter.live())
        for (const auto& step : live->guide.steps)
            place.steps << shownLine(step.title);
    if (moment) {
        const auto& moments = m_presenter.moments();
        const bool isAtLast = moment->step == moments.all().last().step;
        place.step = moment->kind == Moment::Kind::End ? int(place.steps.size()) : moment->step;
        place.moment = moments.numberInStep();
        place.moments = moments.countInStep();
        place.isOpen = isAtLast && moment->kind != Moment::Kind::End;
    }
    m_steps->setPlace(place);
    m_content->setVisible(!m_presenter.isBlack());
    arrange();
}

void ProjectorView::arrange()
{
    const qreal unit = std::min(width() / wholeWidth, height() / wholeHeight);
    const qreal text = unit * m_presenter.textScale();
    constexpr qreal edge = 70, headHeight = 60, sentenceHeight = 168, stepsHeight = 66;
    auto* page = wanted();
    // The question view already displays the question text.
    const auto* moment = m_presenter.moments().shown();
    const bool hasSentence = page != m_question || (moment && moment->kind == Moment::Kind::Answer);
    const int left = int(edge * unit), wide = width() - 2 * left, top = int(14 * unit);
    const int head = int(headHeight * unit), steps = int(stepsHeight * unit);
    const int sentence = hasSentence ? int(sentenceHeight * text) : 0;
    m_content->setGeometry(rect());
    m_head->setGeometry(left, 0, wide, head);
    m_title->setGeometry(0, top, wide / 3, head - top);
    m_waiting->setGeometry(wide / 3, top, wide / 2, head - top);
    m_clock->setGeometry(wide * 5 / 6, top, wide / 6, head - top);
    auto titleFont = Theme::font(1, QFont::DemiBold), clockFont = Theme::mono(), storyFont = Theme::font();
    titleFont.setPixelSize(std::max(8, int(22 * unit)));
    clockFont.setPixelSize(std::max(8, int(24 * unit)));
    storyFont.setPixelSize(std::max(8, int(farLetters * text)));
    m_title->setFont(titleFont);
    m_waiting->setFont(titleFont);
    m_clock->setFont(clockFont);
    const int air = int(14 * unit);
    m_low = height() - steps - sentence;
    const int inset = page == m_picture ? int(edge * unit / 3) : left;
    m_stack->setGeometry(inset, head, width() - 2 * inset, m_low - head - (page == m_picture ? 0 : air));
    m_stack->setCurrentWidget(page);
    m_story->setFontOf(storyFont);
    m_picture->setScale(farLetters * text / Theme::letter());
    m_pairView->setLetters(int(std::ceil(farLetters * text)));
    m_question->setLetters(int(std::ceil(farLetters * text)));
    m_sentence->setVisible(hasSentence);
    m_sentence->setGeometry(left, m_low + air, wide, sentence - 2 * air);
    m_sentence->setLetters(int(40 * text));
    m_steps->setGeometry(left, height() - steps + 2, wide, steps - 2);
    m_steps->setLetters(int(19 * unit));
    update();
}

void ProjectorView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    if (m_presenter.isBlack())
        return painter.fillRect(rect(), Qt::black);
    const auto& colors = Theme::instance().colors();
    painter.fillRect(rect(), colors.canvas);
    painter.fillRect(QRect(0, m_low, width(), height() - m_low), colors.panel);
    painter.fillRect(QRect(0, m_low, width(), 1), colors.hairline);
    painter.fillRect(QRect(0, m_steps->y() - 2, width(), 1), colors.hairline);
}

void ProjectorView::resizeEvent(QResizeEvent* /*event*/) { arrange(); }

void ProjectorView::keyPressEvent(QKeyEvent* event)
{
    if (!m_presenter.take(*event))
        QWidget::keyPressEvent(event);
}

/// Closing the window through the window manager ends the lesson, as Esc does.
void ProjectorView::closeEvent(QCloseEvent* event)
{
    event->ignore();
    Q_EMIT m_presenter.endWanted();
}

void ProjectorView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        m_presenter.next();
    else if (event->button() == Qt::RightButton)
        m_presenter.back();
}

void ProjectorView::mouseMoveEvent(QMouseEvent* /*event*/) { showPointer(); }

void ProjectorView::showPointer()
{
    setCursor(Qt::ArrowCursor);
    m_pointer.start();
}

} // namespace halab::app
