#include "gui/teach/present/projector_view.h"

#include "gui/kit/platform/capabilities.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/audience_button.h"
#include "gui/teach/present/node_comparison_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/scene_view.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/topology/topology_view.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace halab::app {

ProjectorView::ProjectorView(LabController& controller, Presenter& presenter)
    : m_presenter(presenter)
    , m_scene(new SceneView(this))
    , m_pairView(new NodeComparisonView(controller, m_scene))
    , m_timeline(new LaneView(m_scene))
    , m_audienceButton(makeAudienceButton(presenter, this))
{
    constexpr int cursorHideDelayMs = 2000;
    setObjectName(QStringLiteral("projector"));
    setWindowTitle(tr("HA Lab: projector"));
    setFocusPolicy(Qt::StrongFocus);
    for (auto* page : std::initializer_list<QWidget*>{m_pairView, m_timeline}) {
        page->setMinimumSize(1, 1);
        page->setFocusPolicy(Qt::NoFocus); // key presses control the demo
        page->hide();
    }
    m_timeline->setAttribute(Qt::WA_TransparentForMouseEvents); // a click on it advances the demo
    m_timeline->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_timeline->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connectTopology();
    m_hideCursorTimer.setSingleShot(true);
    m_hideCursorTimer.setInterval(cursorHideDelayMs);
    connect(&m_hideCursorTimer, &QTimer::timeout, this, [this] {
        setCursor(Qt::BlankCursor);
        topologyView()->unsetCursor();
    });
    connect(&presenter, &Presenter::frameChanged, this, &ProjectorView::showFrame);
    connect(&presenter, &Presenter::messagesChanged, this,
        [this] { topologyView()->showMessages(m_presenter.visibleMessages()); });
    showFrame();
    showCursorBriefly();
}

TopologyView* ProjectorView::topologyView() const { return m_scene->topologyView(); }

void ProjectorView::connectTopology()
{
    auto* topology = topologyView();
    connect(topology, &TopologyView::clusterSelected, &m_presenter, &Presenter::next);
    connect(topology, &TopologyView::nodePressed, this, [topology](const QString& node) {
        Q_EMIT topology->nodeMenuRequested(node, topology->mapToGlobal(topology->cardRect(node).center().toPoint()));
    });
    connect(topology, &TopologyView::nodeMenuRequested, this, [this](const QString& node, const QPoint& at) {
        m_presenter.prepareForFault([=, this] { Q_EMIT nodeMenuRequested(node, at); });
    });
    connect(topology, &TopologyView::linkMenuRequested, this,
        [this](const QString& from, const QString& to, const QPoint& at) {
            m_presenter.prepareForFault([=, this] { Q_EMIT linkMenuRequested(from, to, at); });
        });
    connect(
        topology, &TopologyView::frameMenuRequested, this, [this](const QString& name, bool isZone, const QPoint& at) {
            m_presenter.prepareForFault([=, this] { Q_EMIT frameMenuRequested(name, isZone, at); });
        });
    for (auto* widget : findChildren<QWidget*>() + QWidgetList{this}) {
        widget->setMouseTracking(true);
        widget->installEventFilter(this);
    }
}

void ProjectorView::setPair(const std::optional<ProjectorContent>& pair)
{
    using enum ProjectorContent::Overview;
    m_pair = pair;
    if (!pair || pair->overview != None)
        m_pairView->showComparison({}, nullptr); // forces a reload next time, as the files may have changed
    m_scene->setReplacement(!pair     ? nullptr
            : pair->overview == None  ? static_cast<QWidget*>(m_pairView)
            : pair->overview == Story ? static_cast<QWidget*>(m_timeline)
                                      : topologyView());
    showFrame();
}

void ProjectorView::showFrame()
{
    const auto frame = m_presenter.visibleFrame();
    m_scene->setVisible(!m_presenter.isBlack());
    m_scene->setZoom(m_presenter.zoomFactor());
    m_scene->showFrame(frame);
    placeAudienceButton(frame);
    if (!m_pair || !frame.snapshot)
        return;
    m_pairView->setFontPixels(qRound(m_scene->fontPixels()));
    m_timeline->setFontPixels(qRound(m_scene->fontPixels()));
    if (m_pair->overview == ProjectorContent::Overview::None)
        m_pairView->showComparison(*m_pair, frame.snapshot);
    if (m_pair->overview == ProjectorContent::Overview::Story)
        m_timeline->setLanes(makeSceneTimelineLanes(
            selectSceneTimeline({.step = frame.scene.step}, *frame.snapshot, m_presenter.timeline()), *frame.snapshot));
}

/// Offers the button on the first pages, unless the address is shown already.
void ProjectorView::placeAudienceButton(const SceneFrame& frame)
{
    const int em = std::max(1, qRound(m_scene->fontPixels()));
    m_audienceButton->setVisible(frame.invitesAudience && frame.room.url.isEmpty() && !m_presenter.isBlack() &&
        hasCapability(Capability::Sockets));
    auto font = Theme::font();
    font.setPixelSize(em);
    m_audienceButton->setFont(font);
    m_audienceButton->adjustSize();
    m_audienceButton->move(width() - m_audienceButton->width() - em / 2, em / 2);
}

void ProjectorView::paintEvent(QPaintEvent* /*event*/) { QPainter(this).fillRect(rect(), Qt::black); }

void ProjectorView::resizeEvent(QResizeEvent* /*event*/)
{
    m_scene->setGeometry(rect());
    showFrame();
}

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
