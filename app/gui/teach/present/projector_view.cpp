#include "gui/teach/present/projector_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/node_comparison_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_question_view.h"
#include "gui/teach/present/sentence_view.h"
#include "gui/teach/present/step_row.h"
#include "gui/views/sequence/step_story_panel.h"
#include "gui/views/sequence/step_story_view.h"
#include "gui/views/topology/state_history.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/evidence_pane.h"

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
constexpr qreal referenceWidth = 1440, referenceHeight = 900;
constexpr qreal backRowFontSize = 30; ///< Pixel size of text that must be legible from the back row.
constexpr int cursorHideDelayMs = 2000;

} // namespace

ProjectorView::ProjectorView(LabController& controller, Presenter& presenter, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_presenter(presenter)
    , m_content(new QWidget(this))
    , m_header(new QWidget(m_content))
    , m_title(new QLabel(m_header))
    , m_waitingLabel(new QLabel(m_header))
    , m_clock(new QLabel(m_header))
    , m_stack(new QStackedWidget(m_content))
    , m_topologyView(new TopologyView(m_stack))
    , m_pairView(new NodeComparisonView(controller, m_stack))
    , m_question(new ProjectorQuestionView(m_stack))
    , m_story(new StepStoryView(m_storyReader, m_stack))
    , m_sentence(new SentenceView(m_content))
    , m_steps(new StepRow(m_content))
{
    setObjectName(QStringLiteral("projector"));
    setWindowTitle(tr("HA Lab: projector"));
    setFocusPolicy(Qt::StrongFocus);
    m_stack->setMinimumSize(1, 1);
    for (auto* page : std::initializer_list<QWidget*>{m_topologyView, m_pairView, m_question, m_story}) {
        page->setMinimumSize(1, 1);
        page->setFocusPolicy(Qt::NoFocus); // key presses control the lesson
        m_stack->addWidget(page);
    }
    m_topologyView->setProjectorMode(true);
    m_waitingLabel->setObjectName(QStringLiteral("waiting"));
    m_waitingLabel->setAlignment(Qt::AlignCenter);
    m_clock->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_story->setAttribute(Qt::WA_TransparentForMouseEvents); // a click on it advances the lesson
    connectTopology();
    m_story->setFrameShape(QFrame::NoFrame);
    m_story->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_story->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&controller, &LabController::eventsArrived, this, &ProjectorView::addEvents);
    m_hideCursorTimer.setSingleShot(true);
    m_hideCursorTimer.setInterval(cursorHideDelayMs);
    connect(&m_hideCursorTimer, &QTimer::timeout, this, [this] {
        setCursor(Qt::BlankCursor);
        m_topologyView->unsetCursor();
    });
    connect(&presenter, &Presenter::momentChanged, this, &ProjectorView::showMoment);
    connect(&presenter, &Presenter::snapshotChanged, this, &ProjectorView::showSnapshot);
    connect(&presenter, &Presenter::messagesChanged, this,
        [this] { m_topologyView->showMessages(m_presenter.messages()); });
    connect(&Theme::instance(), &Theme::changed, this, &ProjectorView::updateLayout);
    showSnapshot();
    showMoment();
    showCursorBriefly();
}

void ProjectorView::connectTopology()
{
    connect(m_topologyView, &TopologyView::clusterSelected, &m_presenter, &Presenter::next);
    connect(
        m_topologyView, &TopologyView::whyRequested, &m_presenter, &Presenter::comparisonToggleRequested); // the story
    connect(m_topologyView, &TopologyView::nodePressed, this, [this](const QString& node) {
        Q_EMIT m_topologyView->nodeMenuRequested(
            node, m_topologyView->mapToGlobal(m_topologyView->cardRect(node).center().toPoint()));
    });
    // A fault happens in the present, so its menu must not open over an earlier moment.
    const auto showPresent = [this] { m_presenter.goTo(int(m_presenter.moments().all().size()) - 1); };
    connect(m_topologyView, &TopologyView::nodeMenuRequested, this, showPresent);
    connect(m_topologyView, &TopologyView::linkMenuRequested, this, showPresent);
    connect(m_topologyView, &TopologyView::frameMenuRequested, this, showPresent);
    for (auto* widget : findChildren<QWidget*>() + QWidgetList{this}) {
        widget->setMouseTracking(true);
        widget->installEventFilter(this);
    }
}

void ProjectorView::setHistory(const StateHistory& history, const lab::EventBatch& events)
{
    m_history = &history;
    m_evidence = new EvidencePane(m_controller, history, m_content);
    m_evidence->setAttribute(Qt::WA_TransparentForMouseEvents);
    connect(m_evidence, &EvidencePane::titleChanged, this, &ProjectorView::updateLayout);
    for (const auto signal : {&LabController::opened, &LabController::restarting})
        connect(&m_controller, signal, m_evidence, &EvidencePane::clear);
    addEvents(events);
    showSnapshot();
}

void ProjectorView::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events)
        m_storyReader.onEvent(event);
    if (m_evidence)
        m_evidence->addEvents(events);
}

void ProjectorView::setPair(const std::optional<ProjectorContent>& pair)
{
    m_pair = pair;
    if (!pair || pair->overview != ProjectorContent::Overview::None)
        m_pairView->showComparison({}, nullptr); // forces a reload next time, as the files may have changed
    updateLayout();
    showSnapshot();
}

QWidget* ProjectorView::pageToShow() const
{
    const auto* moment = m_presenter.moments().shown();
    if (m_pair)
        return m_pair->overview == ProjectorContent::Overview::None ? static_cast<QWidget*>(m_pairView)
            : m_pair->overview == ProjectorContent::Overview::Story ? static_cast<QWidget*>(m_story)
                                                                    : m_topologyView;
    return moment && !moment->question.id.isEmpty() ? static_cast<QWidget*>(m_question) : m_topologyView;
}

void ProjectorView::showSnapshot()
{
    const auto snapshot = m_presenter.snapshot();
    if (!snapshot) {
        m_topologyView->clear();
        return m_clock->clear();
    }
    const auto* moment = m_presenter.moments().shown();
    auto state =
        m_history ? m_history->forStep(*snapshot, snapshot->guide, moment ? moment->step : -1) : TopologyState();
    for (auto& [name, card] : state.cards)
        if (state.parts.evidence == lab::StepEvidence::Samples) // it shows the same, and the cards get a larger font
            card.strip.reset();
    m_topologyView->showSnapshot(snapshot, std::move(state));
    if (m_evidence)
        m_evidence->showSnapshot(snapshot, m_topologyView->state());
    if (!moment && snapshot->guide.isCluster)
        m_sentence->setTexts(tr("Click a node or a link to cause a fault."), tr("Space runs to the next event."));
    m_topologyView->showMessages(m_presenter.messages());
    if (m_pair && m_pair->overview == ProjectorContent::Overview::None)
        m_pairView->showComparison(*m_pair, snapshot);
    showStory(*snapshot);
    m_clock->setText(labTime(snapshot->now, snapshot->startedAt));
}

/// Shows the timeline of the step's events as it was at the time of `snapshot`.
void ProjectorView::showStory(const lab::Snapshot& snapshot)
{
    const auto second = std::chrono::floor<std::chrono::seconds>(snapshot.now);
    if (m_shownStoryRevision == m_storyReader.revision() && m_shownStoryTime == second)
        return;
    m_shownStoryRevision = m_storyReader.revision();
    m_shownStoryTime = second;
    m_story->showPart(findStoryPart(m_storyReader, snapshot, snapshot.now), snapshot);
}

void ProjectorView::showMoment()
{
    m_title->setText(m_presenter.lesson().title);
    const auto* moment = m_presenter.moments().shown();
    m_sentence->setTexts(moment ? moment->text : tr("The cluster is starting…"), moment ? moment->details : QString());
    m_question->showQuestion(moment ? moment->question : PresentedQuestion());
    m_waitingLabel->setText(m_presenter.waitingText());
    StepRow::Progress progress;
    if (const auto live = m_presenter.liveSnapshot())
        for (const auto& step : live->guide.steps)
            progress.stepTitles << sanitizeLine(step.title);
    if (moment) {
        const auto& moments = m_presenter.moments();
        const bool isInLatestStep = moment->step == moments.all().last().step;
        progress.currentStep = moment->kind == LessonMoment::Kind::End ? int(progress.stepTitles.size()) : moment->step;
        progress.momentNumber = moments.numberInStep();
        progress.momentCount = moments.countInStep();
        progress.expectsMoreMoments = isInLatestStep && moment->kind != LessonMoment::Kind::End;
    }
    m_steps->setProgress(progress);
    m_content->setVisible(!m_presenter.isBlack());
    updateLayout();
}

void ProjectorView::updateLayout()
{
    const qreal scale = std::min(width() / referenceWidth, height() / referenceHeight);
    const qreal textScale = scale * m_presenter.textScale();
    constexpr qreal margin = 70, headerHeight = 60, sentenceHeight = 168, stepsHeight = 66, evidenceHeight = 190,
                    evidenceFontSize = 23;
    auto* page = pageToShow();
    // The question view already displays the question text.
    const auto* moment = m_presenter.moments().shown();
    const bool hasSentence = page != m_question || (moment && moment->kind == LessonMoment::Kind::Answer);
    const int left = int(margin * scale), contentWidth = width() - 2 * left, top = int(14 * scale);
    const int headerPixels = int(headerHeight * scale), stepsPixels = int(stepsHeight * scale);
    const int sentencePixels = hasSentence ? int(sentenceHeight * textScale) : 0;
    m_content->setGeometry(rect());
    m_header->setGeometry(left, 0, contentWidth, headerPixels);
    m_title->setGeometry(0, top, contentWidth / 3, headerPixels - top);
    m_waitingLabel->setGeometry(contentWidth / 3, top, contentWidth / 2, headerPixels - top);
    m_clock->setGeometry(contentWidth * 5 / 6, top, contentWidth / 6, headerPixels - top);
    auto titleFont = Theme::font(1, QFont::DemiBold), clockFont = Theme::mono();
    titleFont.setPixelSize(std::max(8, int(22 * scale)));
    clockFont.setPixelSize(std::max(8, int(24 * scale)));
    m_title->setFont(titleFont);
    m_waitingLabel->setFont(titleFont);
    m_clock->setFont(clockFont);
    const int padding = int(14 * scale);
    m_bottomPanelTop = height() - stepsPixels - sentencePixels;
    const int inset = page == m_topologyView ? int(margin * scale / 3) : left;
    const bool hasEvidence = page == m_topologyView && m_evidence && !m_evidence->title().isEmpty();
    const int evidencePixels = hasEvidence ? int(evidenceHeight * scale) : 0;
    m_stack->setGeometry(inset, headerPixels, width() - 2 * inset,
        m_bottomPanelTop - headerPixels - (page == m_topologyView ? evidencePixels : padding));
    if (m_evidence) {
        m_evidence->setVisible(hasEvidence);
        m_evidence->setGeometry(inset, m_bottomPanelTop - evidencePixels, width() - 2 * inset, evidencePixels);
        m_evidence->setTextScale(evidenceFontSize * textScale / Theme::letter());
    }
    m_stack->setCurrentWidget(page);
    m_story->setTextScale(backRowFontSize * textScale / Theme::letter());
    m_topologyView->setScale(backRowFontSize * textScale / Theme::letter());
    m_pairView->setFontPixels(int(std::ceil(backRowFontSize * textScale)));
    m_question->setFontPixelSize(int(std::ceil(backRowFontSize * textScale)));
    m_sentence->setVisible(hasSentence);
    m_sentence->setGeometry(left, m_bottomPanelTop + padding, contentWidth, sentencePixels - 2 * padding);
    m_sentence->setFontPixelSize(int(40 * textScale));
    m_steps->setGeometry(left, height() - stepsPixels + 2, contentWidth, stepsPixels - 2);
    m_steps->setFontPixelSize(int(19 * scale));
    update();
}

void ProjectorView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    if (m_presenter.isBlack())
        return painter.fillRect(rect(), Qt::black);
    const auto& colors = Theme::instance().colors();
    painter.fillRect(rect(), colors.canvas);
    painter.fillRect(QRect(0, m_bottomPanelTop, width(), height() - m_bottomPanelTop), colors.panel);
    painter.fillRect(QRect(0, m_bottomPanelTop, width(), 1), colors.hairline);
    painter.fillRect(QRect(0, m_steps->y() - 2, width(), 1), colors.hairline);
}

void ProjectorView::resizeEvent(QResizeEvent* /*event*/) { updateLayout(); }

void ProjectorView::keyPressEvent(QKeyEvent* event)
{
    if (!m_presenter.handleKey(*event))
        QWidget::keyPressEvent(event);
}

/// Closing the window through the window manager ends the lesson, as Esc does.
void ProjectorView::closeEvent(QCloseEvent* event)
{
    event->ignore();
    Q_EMIT m_presenter.endRequested();
}

void ProjectorView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        m_presenter.next();
    else if (event->button() == Qt::RightButton)
        m_presenter.back();
}

bool ProjectorView::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (event->type() == QEvent::MouseMove)
        showCursorBriefly();
    return false;
}

void ProjectorView::showCursorBriefly()
{
    setCursor(Qt::ArrowCursor);
    m_hideCursorTimer.start();
}

} // namespace halab::app
