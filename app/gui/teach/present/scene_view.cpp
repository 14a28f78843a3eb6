#include "gui/teach/present/scene_view.h"

#include "common/lab_time.h"
#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/teach/present/caption_panel.h"
#include "gui/teach/present/join_panel.h"
#include "gui/teach/present/scene_chart.h"
#include "gui/teach/present/scene_pointer.h"
#include "gui/teach/present/scene_text.h"
#include "gui/teach/present/vote_board.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/topology/topology_view.h"

#include <QLabel>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// At SceneView::referenceSize. The picture's text shrinks from its own size if the cards do not fit.
constexpr qreal sceneFontPixels = 24, scenePictureFontPixels = 28;
constexpr qreal sceneCaptionShareMax = 0.62;

} // namespace

SceneView::SceneView(QWidget* parent)
    : QWidget(parent)
    , m_topology(new TopologyView(this))
    , m_pointer(new ScenePointer(m_topology))
    , m_text(new SceneText(this))
    , m_lanes(new LaneView(this))
    , m_chart(new SceneChart(this))
    , m_board(new VoteBoard(this))
    , m_caption(new CaptionPanel(this))
    , m_join(new JoinPanel(this))
    , m_timingMark(new QLabel(tr("times are shortened"), this))
{
    setObjectName(QStringLiteral("scene"));
    m_board->setObjectName(QStringLiteral("voteBoard"));
    m_timingMark->setObjectName(QStringLiteral("timingMark"));
    m_timingMark->setAlignment(Qt::AlignCenter);
    m_timingMark->hide();
    m_topology->setProjectorMode(true);
    m_lanes->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_lanes->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    for (auto* part : std::initializer_list<QWidget*>{m_topology, m_lanes}) {
        part->setMinimumSize(1, 1);
        part->setFocusPolicy(Qt::NoFocus); // the keys control the demo
    }
    connect(&Theme::instance(), &Theme::changed, this, &SceneView::updateLayout);
}

void SceneView::showFrame(const SceneFrame& frame)
{
    const auto& scene = frame.scene;
    m_subject = scene.subject;
    const bool isTitle = m_subject == lab::SceneSubject::Title;
    m_isVoteScene =
        frame.outcome >= 0 || (scene.kind == lab::Scene::Kind::Question && (isTitle || !frame.votes.isEmpty()));
    const bool hasLargeStatus = isTitle && !m_isVoteScene;
    auto texts = sceneTextsOf(frame);
    if (!hasLargeStatus)
        texts.details = (texts.details + u' ' + frame.room.status.join(QStringLiteral(" · "))).trimmed();
    m_caption->setTexts(texts);
    if (isTitle && frame.outcome < 0)
        texts.lead = (labTextAsLine(scene.headline) + u' ' + texts.lead).trimmed();
    m_board->setTexts(texts);
    m_text->showScene(frame, hasLargeStatus ? frame.room.status : QStringList());
    m_join->setUrl(frame.room.url);
    m_timingMark->setVisible(frame.snapshot && frame.snapshot->timing == "classroom");
    m_pointer->pointAt(scene.focus);
    if (const auto& snapshot = frame.snapshot) {
        m_topology->showSnapshot(snapshot, frame.state);
        m_topology->showMessages(frame.messages);
        m_caption->setProgress(scene.step, int(snapshot->guide.steps.size()));
        setCornerText(std::ranges::all_of(snapshot->nodes, &lab::NodeView::isPlanOnly)
                ? QString()
                : labTime(snapshot->now, snapshot->startedAt).section(u'.', 0, 0));
    } else {
        m_topology->clear();
        setCornerText({});
    }
    m_lanes->setLanes(frame.lanes);
    if (m_subject == lab::SceneSubject::Chart)
        m_chart->showScene(frame);
    updateLayout();
}

void SceneView::setCornerText(const QString& text)
{
    m_cornerText = text;
    m_caption->setCornerText(text);
    if (showsBoard())
        update();
}

void SceneView::setZoom(qreal zoom)
{
    m_zoom = zoom;
    updateLayout();
}

void SceneView::setReplacement(QWidget* widget)
{
    if (auto* previous = std::exchange(m_replacement, widget))
        previous->hide();
    updateLayout();
}

qreal SceneView::fontPixels() const
{
    return sceneFontPixels * m_zoom *
        std::min(qreal(width()) / referenceSize.width(), qreal(height()) / referenceSize.height());
}

QWidget* SceneView::subjectWidget() const
{
    using enum lab::SceneSubject;
    if (m_isVoteScene)
        return m_board;
    switch (m_subject) {
    case Picture:
        return m_topology;
    case Chart:
        return m_chart;
    case Story:
    case Samples:
    case Pods:
        return m_lanes;
    default:
        return m_text;
    }
}

/// Places the caption and the address, and returns the area that is left for the subject.
QRect SceneView::placeCaption(qreal em)
{
    constexpr qreal joinWidthEm = 10.5, largeJoinWidthEm = 17, joinAspect = 1.12;
    const bool isJoinLarge = m_subject == lab::SceneSubject::Title && !m_isVoteScene;
    const bool isJoinInCaption = !m_join->isHidden() && !isJoinLarge && !showsBoard();
    const int margin = int(em / m_zoom);
    const int joinWidth = m_join->isHidden() ? 0 : int((isJoinLarge ? largeJoinWidthEm : joinWidthEm) * em / m_zoom);
    const int captionWidth = width() - (isJoinInCaption ? joinWidth : 0);
    int captionHeight = showsBoard() ? 0 : m_caption->layOut(captionWidth, em, int(sceneCaptionShareMax * height()));
    if (isJoinInCaption)
        captionHeight = std::max(captionHeight, joinWidth);
    const QRect above(0, 0, width(), height() - captionHeight);
    m_caption->setGeometry(0, above.height(), captionWidth, captionHeight);
    m_caption->raise();
    m_board->setSizes(em, joinWidth);
    QRect join(0, 0, joinWidth, int(joinAspect * joinWidth));
    join.moveBottomRight(above.bottomRight() - QPoint(margin, margin));
    m_join->setGeometry(isJoinInCaption ? QRect(captionWidth, above.height(), joinWidth, captionHeight) : join);
    return isJoinLarge ? above.adjusted(0, 0, -joinWidth, 0) : above;
}

/// Puts the mark on the caption's upper edge, where it covers no text.
void SceneView::placeTimingMark(qreal em, int captionTop)
{
    const auto& colors = Theme::instance().colors();
    auto font = Theme::font();
    font.setPixelSize(std::max(1, qRound(em)));
    m_timingMark->setFont(font);
    const auto style = QStringLiteral("background: %1; color: %2").arg(colors.accentSoft.name(), colors.text.name());
    if (m_timingMark->styleSheet() != style)
        m_timingMark->setStyleSheet(style);
    const QSize size(QFontMetrics(font).horizontalAdvance(m_timingMark->text()) + int(em), int(1.3 * em));
    const int top = showsBoard() ? 0 : captionTop - int(0.6 * em);
    m_timingMark->setGeometry({QPoint(m_caption->width() - size.width(), top), size});
    m_timingMark->raise();
}

void SceneView::updateLayout()
{
    const qreal em = fontPixels();
    const QRect above = placeCaption(em);
    placeTimingMark(em, above.height());
    const int side = int((showsBoard() ? 2.5 : 1.5) * em / m_zoom), top = int((showsBoard() ? 1.3 : 0.6) * em / m_zoom);
    const QRect subjectArea = above.adjusted(side, top, -side, -top);
    QWidget* shown = m_replacement ? m_replacement : subjectWidget();
    m_topology->setScale(em * scenePictureFontPixels / sceneFontPixels / Theme::letter());
    m_lanes->setFontPixels(qRound(em));
    m_chart->setFontPixels(em);
    m_text->setFontPixels(em);
    for (auto* part : std::initializer_list<QWidget*>{m_topology, m_lanes, m_chart, m_text, m_board})
        if (part != shown)
            part->hide();
    shown->setGeometry(shown == m_topology ? above : subjectArea);
    shown->show();
    m_pointer->setGeometry(m_topology->rect());
    if (shown == m_lanes) { // a few rows do not fill the area
        const auto& lanes = m_lanes->laneLayout();
        const qreal used = 2 * m_lanes->sizes().axisHeight + lanes.visibleLineCount * lanes.lineHeight;
        m_lanes->move(m_lanes->x(), m_lanes->y() + std::max(0, int(subjectArea.height() - used) / 2));
    }
    update();
}

void SceneView::resizeEvent(QResizeEvent* /*event*/) { updateLayout(); }

void SceneView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), Theme::instance().colors().panel);
    if (!showsBoard())
        return;
    auto font = Theme::font();
    font.setPixelSize(std::max(1, qRound(fontPixels())));
    painter.setFont(font);
    painter.setPen(Theme::instance().colors().muted);
    painter.drawText(QRect(m_board->x(), 0, m_board->width(), height()), Qt::AlignLeft | Qt::AlignTop, m_cornerText);
}

} // namespace halab::app
