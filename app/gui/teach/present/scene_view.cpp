#include "gui/teach/present/scene_view.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/teach/present/caption_panel.h"
#include "gui/teach/present/scene_chart.h"
#include "gui/teach/present/scene_pointer.h"
#include "gui/teach/present/scene_text.h"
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
    , m_pointer(new ScenePointer(m_topology))
    , m_text(new SceneText(this))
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
    m_text->showScene(frame);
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

QWidget* SceneView::subjectWidget() const
{
    using enum lab::SceneSubject;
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

void SceneView::updateLayout()
{
    const qreal em = fontPixels();
    const int captionHeight = m_caption->layOut(width(), em, int(sceneCaptionShareMax * height()));
    m_caption->setGeometry(0, height() - captionHeight, width(), captionHeight);
    m_caption->raise();
    const QRect above(0, 0, width(), height() - captionHeight);
    const int side = int(1.5 * em / m_zoom), top = int(0.6 * em / m_zoom);
    const QRect subjectArea = above.adjusted(side, top, -side, -top);
    QWidget* shown = m_replacement ? m_replacement : subjectWidget();
    m_topology->setScale(em * scenePictureFontPixels / sceneFontPixels / Theme::letter());
    m_lanes->setFontPixels(qRound(em));
    m_chart->setFontPixels(em);
    m_text->setFontPixels(em);
    for (auto* part : std::initializer_list<QWidget*>{m_topology, m_lanes, m_chart, m_text})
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
}

} // namespace halab::app
