#include "gui/views/time_controls/time_bar.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/touch_gestures.h"
#include "gui/session/playhead.h"

#include <QAccessible>
#include <QAccessibleWidget>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QTimer>
#include <QToolTip>

#include <algorithm>
#include <ranges>

namespace halab::app {

namespace {

/// The margin at each end of the time bar, in pixels. It leaves room for the slider handle.
constexpr qreal barMargin = 10;
constexpr qreal handleSize = 16;
constexpr qreal markSize = 11;
constexpr qreal snapDistance = 6;
/// The minimum distance between event markers on the time bar, in pixels. Closer markers are drawn as one.
constexpr qreal markDistance = 13;
/// How long the time bar's handle must rest before its position is announced to a screen reader. The delay prevents a
/// flood of announcements during a drag.
constexpr int announceAfterMs = 500;
constexpr auto fineSeekStep = std::chrono::milliseconds{100};

QFont barFont() { return Theme::font(0.85); }

/// Exposes TimeBar as a slider whose value is a time description instead of a number.
class TimeBarAccessible : public QAccessibleWidget {
public:
    explicit TimeBarAccessible(TimeBar* bar)
        : QAccessibleWidget(bar, QAccessible::Slider)
    {
    }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Value ? static_cast<TimeBar*>(widget())->momentText()
                                          : QAccessibleWidget::text(kind);
    }
};

QAccessibleInterface* createTimeBarInterface(const QString&, QObject* object)
{
    auto* bar = qobject_cast<TimeBar*>(object);
    return bar ? new TimeBarAccessible(bar) : nullptr;
}

} // namespace

TimeBar::TimeBar(Playhead& playhead, QWidget* parent)
    : QWidget(parent)
    , m_playhead(playhead)
    , m_announceTimer(new QTimer(this))
{
    QAccessible::installFactory(createTimeBarInterface);
    setObjectName(QStringLiteral("timeBar"));
    setFocusPolicy(Qt::StrongFocus);
    TouchGestures::disableDragScrolling(*this);
    setMouseTracking(true);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Time bar of the run"));
    m_announceTimer->setSingleShot(true);
    m_announceTimer->setInterval(announceAfterMs);
    connect(m_announceTimer, &QTimer::timeout, this, [this] {
        setAccessibleDescription(momentText());
        QAccessibleEvent changed(this, QAccessible::ValueChanged);
        QAccessible::updateAccessibility(&changed);
    });
    connect(&playhead, &Playhead::rangeChanged, this, qOverload<>(&QWidget::update));
    connect(&playhead, &Playhead::moved, this, [this] {
        update();
        m_announceTimer->start();
    });
    connect(&Theme::instance(), &Theme::changed, this, qOverload<>(&QWidget::update));
}

void TimeBar::addMark(const RunMark& mark)
{
    if (m_marks.size() >= marksMax)
        m_marks.erase(m_marks.begin(), m_marks.begin() + marksMax / 10);
    m_marks.push_back(mark);
}

void TimeBar::clear()
{
    m_marks.clear();
    m_stepTitles.clear();
    setHighlightedRange(zeroTime, zeroTime);
}

void TimeBar::setStepTitles(const QMap<QString, QString>& titles) { m_stepTitles = titles; }

void TimeBar::setHighlightedRange(Time from, Time to)
{
    m_highlightFrom = from;
    m_highlightTo = to;
    update();
}

QSize TimeBar::sizeHint() const { return {480, std::max(48, int(lineY()) + 24)}; }

QSize TimeBar::minimumSizeHint() const { return {120, sizeHint().height()}; }

qreal TimeBar::lineY() const { return QFontMetricsF(barFont()).height() + 9; }

qreal TimeBar::xOf(Time at) const
{
    const double runDuration = seconds(m_playhead.end() - m_playhead.begin());
    const double fraction = runDuration > 0 ? seconds(at - m_playhead.begin()) / runDuration : 1;
    return barMargin + std::clamp(fraction, 0.0, 1.0) * (width() - 2 * barMargin);
}

Time TimeBar::timeAt(qreal x) const
{
    const double fraction = std::clamp((x - barMargin) / std::max(1.0, width() - 2 * barMargin), 0.0, 1.0);
    const auto runDuration = m_playhead.end() - m_playhead.begin();
    return m_playhead.begin() + Duration(Duration::rep(double(runDuration.count()) * fraction));
}

void TimeBar::goToAdjacentMark(int direction, bool onlySteps)
{
    const auto now = m_playhead.moment();
    const auto isCandidate = [&](const RunMark& mark) {
        return (!onlySteps || mark.kind == RunMark::Kind::Step) && (direction > 0 ? mark.at > now : mark.at < now);
    };
    if (direction > 0) {
        const auto next = std::ranges::find_if(m_marks, isCandidate);
        return next == m_marks.end() ? m_playhead.goLive() : m_playhead.goTo(next->at, next->event);
    }
    const auto previous = std::ranges::find_if(std::views::reverse(m_marks), isCandidate);
    previous == m_marks.rend() ? m_playhead.goTo(m_playhead.begin()) : m_playhead.goTo(previous->at, previous->event);
}

void TimeBar::dragTo(qreal x)
{
    const RunMark* nearest = nullptr;
    for (const auto& mark : m_marks)
        if (std::abs(xOf(mark.at) - x) <= (nearest ? std::abs(xOf(nearest->at) - x) : snapDistance))
            nearest = &mark;
    if (x >= width() - barMargin) // the far end always goes live, even if a mark is nearby
        return m_playhead.goLive();
    nearest ? m_playhead.goTo(nearest->at, nearest->event) : m_playhead.goTo(timeAt(x));
}

QString TimeBar::momentText() const
{
    const auto at = m_playhead.moment();
    auto time = labTime(at, m_playhead.labStart());
    if (m_playhead.isLive())
        return tr("%1, live").arg(time);
    const auto after = std::ranges::upper_bound(m_marks, at, {}, &RunMark::at);
    if (after == m_marks.begin() || std::prev(after)->at != at)
        return time;
    const auto& mark = *std::prev(after);
    return QStringLiteral("%1, %2").arg(
        time, mark.kind == RunMark::Kind::Step ? m_stepTitles.value(mark.text, mark.text) : mark.text);
}

void TimeBar::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        dragTo(event->position().x());
}

void TimeBar::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons() & Qt::LeftButton)
        dragTo(event->position().x());
}

void TimeBar::wheelEvent(QWheelEvent* event)
{
    const auto wheelDelta = event->angleDelta().y() != 0 ? event->angleDelta().y() : event->angleDelta().x();
    const auto notch = (m_playhead.end() - m_playhead.begin()) / 100; // a hundred notches for the whole run
    m_playhead.goTo(m_playhead.moment() - std::max<Duration>(notch, fineSeekStep) * wheelDelta / 120);
    event->accept();
}

void TimeBar::keyPressEvent(QKeyEvent* event)
{
    const bool isFineStep = event->modifiers() & Qt::ControlModifier;
    switch (event->key()) {
    case Qt::Key_Left:
        return isFineStep ? m_playhead.goTo(m_playhead.moment() - fineSeekStep) : goToAdjacentMark(-1);
    case Qt::Key_Right:
        return isFineStep ? m_playhead.goTo(m_playhead.moment() + fineSeekStep) : goToAdjacentMark(1);
    case Qt::Key_PageUp:
        return goToAdjacentMark(-1, true);
    case Qt::Key_PageDown:
        return goToAdjacentMark(1, true);
    case Qt::Key_Home:
        return m_playhead.goTo(m_playhead.begin());
    case Qt::Key_End:
        return m_playhead.goLive();
    default:
        QWidget::keyPressEvent(event);
    }
}

bool TimeBar::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    constexpr int linesMax = 8;
    QStringList lines;
    for (const auto& mark : m_marks)
        if (mark.at >= m_playhead.begin() && std::abs(xOf(mark.at) - help->pos().x()) <= snapDistance)
            lines << QStringLiteral("%1  %2").arg(labTime(mark.at, m_playhead.labStart()),
                mark.kind == RunMark::Kind::Step ? m_stepTitles.value(mark.text, mark.text) : mark.text);
    if (lines.size() > linesMax)
        lines = lines.mid(0, linesMax) << tr("and %1 more").arg(lines.size() - linesMax);
    QToolTip::showText(help->globalPos(),
        lines.isEmpty() ? labTime(timeAt(help->pos().x()), m_playhead.labStart()) : lines.join(u'\n'), this);
    return true;
}

std::vector<TimeBar::MarkGroup> TimeBar::markGroups() const
{
    std::vector<MarkGroup> groups;
    for (const auto& mark : m_marks) {
        if (mark.kind == RunMark::Kind::Step || mark.at < m_playhead.begin())
            continue;
        const qreal x = xOf(mark.at);
        if (groups.empty() || x - groups.back().x >= markDistance + (groups.back().count > 1 ? markSize : 0)) {
            groups.push_back({&mark, x, 1});
            continue;
        }
        ++groups.back().count;
        // of equally important marks, the latest reflects the current state
        if (mark.kind >= groups.back().representative->kind)
            groups.back().representative = &mark;
    }
    return groups;
}

void TimeBar::paintSteps(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const QFontMetricsF metrics(barFont());
    painter.setFont(barFont());
    const auto begin = labTime(m_playhead.begin(), m_playhead.labStart()).section(u'.', 0, 0);
    painter.setPen(colors.muted);
    painter.drawText(QPointF(barMargin, metrics.ascent() + 1), begin);
    qreal nextFreeX = barMargin + metrics.horizontalAdvance(begin) + 10;
    std::vector<const RunMark*> steps;
    for (const auto& mark : m_marks)
        if (mark.kind == RunMark::Kind::Step && mark.at >= m_playhead.begin())
            steps.push_back(&mark);
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const qreal x = xOf(steps[i]->at);
        painter.setPen(QPen(colors.muted, 1));
        painter.drawLine(QPointF(x, lineY() - 8), QPointF(x, lineY() + 8));
        // Elide the title to fit, or show only its number.
        const auto title = m_stepTitles.value(steps[i]->text, steps[i]->text);
        const qreal from = std::max(nextFreeX, x - 2);
        const qreal availableWidth = (i + 1 < steps.size() ? xOf(steps[i + 1]->at) : width() - barMargin) - from - 8;
        auto text = metrics.elidedText(title, Qt::ElideRight, availableWidth);
        if (text.size() < 5 && text != title)
            text = title.section(u' ', 0, 0);
        if (metrics.horizontalAdvance(text) > availableWidth || from > x + 12)
            continue;
        painter.drawText(QPointF(from, metrics.ascent() + 1), text);
        nextFreeX = from + metrics.horizontalAdvance(text) + 8;
    }
}

void TimeBar::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto& colors = Theme::instance().colors();
    const qreal y = lineY(), left = barMargin, right = width() - barMargin;
    if (isZero(m_playhead.end())) {
        painter.setPen(QPen(colors.hairline, 4, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QPointF(left, y), QPointF(right, y));
        return;
    }
    if (m_highlightTo > m_highlightFrom) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.accentSoft);
        painter.drawRoundedRect(QRectF(QPointF(xOf(m_highlightFrom), y - 9),
                                    QPointF(std::max(xOf(m_highlightTo), xOf(m_highlightFrom) + 4), y + 9)),
            5, 5);
    }
    paintSteps(painter);
    const qreal x = xOf(m_playhead.moment());
    painter.setPen(QPen(colors.hairline, 4, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(QPointF(x, y), QPointF(right, y));
    painter.setPen(QPen(colors.accent, 4, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(QPointF(left, y), QPointF(x, y));
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.ok);
    painter.drawEllipse(QPointF(right, y), 4.5, 4.5);
    painter.setFont(Theme::font(0.75, QFont::DemiBold));
    for (const auto& group : markGroups()) {
        drawRunMark(painter, {group.x, y + 16}, markSize, *group.representative);
        painter.setPen(colors.muted);
        if (group.count > 1)
            painter.drawText(QPointF(group.x + markSize * 0.7, y + 20), QString::number(group.count));
    }
    painter.setPen(QPen(m_playhead.isLive() ? colors.ok : colors.accent, 2.4));
    painter.setBrush(colors.panel);
    painter.drawEllipse(QPointF(x, y), handleSize / 2 - 1, handleSize / 2 - 1);
    if (hasFocus()) {
        painter.setPen(QPen(colors.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(x, y), handleSize / 2 + 2.5, handleSize / 2 + 2.5);
    }
}

} // namespace halab::app
