#include "gui/teach/present/scene_view.h"

#include "common/lab_time.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/teach/present/caption_panel.h"
#include "gui/teach/present/scene_chart.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/topology/topology_view.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

/// At SceneView::referenceSize. The picture's text shrinks from its own size if the cards do not fit.
constexpr qreal sceneFontPixels = 24, scenePictureFontPixels = 28;
constexpr qreal sceneCaptionShareMax = 0.62;

} // namespace

SceneView::SceneView(QWidget* parent)
    : QWidget(parent)
    , m_topology(new TopologyView(this))
    , m_lanes(new LaneView(this))
    , m_chart(new SceneChart(this))
    , m_caption(new CaptionPanel(this))
{
    setObjectName(QStringLiteral("scene"));
    m_topology->setProjectorMode(true);
    m_lanes->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_lanes->setFrameShape(QFrame::NoFrame);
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
    m_caption->setTexts(sceneTextsOf(frame));
    m_lessons.clear();
    for (const auto& lesson : scene.lessons)
        m_lessons << keepFlagsAndUnitsIntact(labTextAsLine(lesson));
    if (const auto& snapshot = frame.snapshot) {
        m_topology->showSnapshot(snapshot, frame.state);
        m_topology->showMessages(frame.messages);
        m_caption->setProgress(scene.step, int(snapshot->guide.steps.size()));
        setCornerText(labTime(snapshot->now, snapshot->startedAt).section(u'.', 0, 0));
    } else {
        m_topology->clear();
        setCornerText({});
    }
    m_lanes->setLanes(frame.lanes);
    if (m_subject == lab::SceneSubject::Chart)
        m_chart->showScene(frame);
    updateLayout();
}

void SceneView::setCornerText(const QString& text) { m_caption->setCornerText(text); }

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

void SceneView::updateLayout()
{
    using enum lab::SceneSubject;
    const qreal em = fontPixels();
    const int captionHeight = m_caption->layOut(width(), em, int(sceneCaptionShareMax * height()));
    m_caption->setGeometry(0, height() - captionHeight, width(), captionHeight);
    m_caption->raise();
    const QRect above(0, 0, width(), height() - captionHeight);
    const int side = int(1.5 * em / m_zoom), top = int(0.6 * em / m_zoom);
    m_subjectArea = above.adjusted(side, top, -side, -top);
    QWidget* shown = m_replacement ? m_replacement
        : m_subject == Picture     ? static_cast<QWidget*>(m_topology)
        : m_subject == Chart       ? static_cast<QWidget*>(m_chart)
        : m_subject == Lessons     ? nullptr
                                   : m_lanes;
    m_topology->setScale(em * scenePictureFontPixels / sceneFontPixels / Theme::letter());
    m_lanes->setFontPixels(qRound(em));
    m_chart->setFontPixels(em);
    for (auto* part : std::initializer_list<QWidget*>{m_topology, m_lanes, m_chart})
        if (part != shown)
            part->hide();
    if (shown) {
        shown->setGeometry(shown == m_topology ? above : m_subjectArea);
        shown->show();
    }
    if (shown == m_lanes) { // a few rows do not fill the area
        const auto& lanes = m_lanes->laneLayout();
        const qreal used = 2 * m_lanes->sizes().axisHeight + lanes.visibleLineCount * lanes.lineHeight;
        m_lanes->move(m_lanes->x(), m_lanes->y() + std::max(0, int(m_subjectArea.height() - used) / 2));
    }
    update();
}

void SceneView::resizeEvent(QResizeEvent* /*event*/) { updateLayout(); }

void SceneView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), Theme::instance().colors().panel);
    if (m_subject == lab::SceneSubject::Lessons && !m_replacement)
        paintLessons(painter);
}

/// Paints the takeaways of all steps as a list, in the largest font at which they fit.
void SceneView::paintLessons(QPainter& painter) const
{
    constexpr int flags = int(Qt::AlignLeft | Qt::AlignTop) | Qt::TextWordWrap | Qt::TextDontClip;
    constexpr qreal largestScale = 1.34, indentEm = 1.6, gapEm = 0.4;
    auto font = Theme::font();
    QList<QRectF> boxes;
    for (int pixels = std::max(1, int(largestScale * fontPixels())); pixels > 0; --pixels) {
        font.setPixelSize(pixels);
        boxes.clear();
        QRectF area = QRectF(m_subjectArea).adjusted(indentEm * pixels, 0, 0, 0);
        for (const auto& lesson : m_lessons) {
            area.setHeight(QFontMetricsF(font).boundingRect({0, 0, area.width(), 1e6}, flags, lesson).height());
            boxes << area;
            area.moveTop(area.bottom() + gapEm * pixels);
        }
        if (boxes.isEmpty() || boxes.last().bottom() <= m_subjectArea.bottom())
            break;
    }
    if (boxes.isEmpty())
        return;
    const auto& colors = Theme::instance().colors();
    const qreal side = QFontMetricsF(font).height();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(0, (m_subjectArea.bottom() - boxes.last().bottom()) / 2);
    for (qsizetype i = 0; i < boxes.size(); ++i) {
        drawSymbol(painter, {qreal(m_subjectArea.left()), boxes[i].top(), side, side}, Symbol::Check, colors.ok);
        painter.setFont(font);
        painter.setPen(colors.text);
        painter.drawText(boxes[i], flags, m_lessons[i]);
    }
}

} // namespace halab::app
